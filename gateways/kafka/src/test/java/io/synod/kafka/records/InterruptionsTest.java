// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.io.IOException;

import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

import io.synod.kafka.Wire;
import io.synod.simulator.mutant.TestScript;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

public final class InterruptionsTest
{
    private final Interruptions interruptions = new Interruptions();

    /** Runs these tests against a mutant. */
    public static TestScript.Result run(final long seed) throws IOException, ReflectiveOperationException
    {
        return TestScript.run(InterruptionsTest.class);
    }

    private Interruptions.Mark arrive(final int sequence)
    {
        final Interruptions.Mark batch = Interruptions.Mark.of("orders", 0, Wire.idempotent(7, 0, sequence, "v"));
        interruptions.onArrival(batch);
        return batch;
    }

    @Test
    void onlyTheFirstBatchOrTheFirstResentOneIsKnownToBeTheOldest()
    {
        assertTrue(interruptions.isOldest(arrive(0)));
        final Interruptions.Mark first = arrive(5);
        assertFalse(interruptions.isOldest(first));

        interruptions.onResult(first, Errors.NOT_ENOUGH_REPLICAS);
        assertFalse(interruptions.isOldest(arrive(6)));
        assertTrue(interruptions.isOldest(arrive(5)));
    }

    @Test
    void aBatchAfterAFailedOneWaitsForItsResend()
    {
        interruptions.onResult(arrive(5), Errors.NOT_LEADER_OR_FOLLOWER);
        final Interruptions.Mark later = arrive(6);
        assertTrue(interruptions.isBehindFailure(later));
        assertEquals(Errors.NOT_ENOUGH_REPLICAS, interruptions.onResult(later, Errors.OUT_OF_ORDER_SEQUENCE_NUMBER));

        interruptions.onResult(arrive(5), Errors.NONE);
        assertFalse(interruptions.isBehindFailure(arrive(6)));
    }
}
