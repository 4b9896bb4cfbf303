// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

import io.synod.OrderedLog;
import io.synod.ProducerOptions;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.kafka.protocol.KafkaErrors;
import io.synod.simulator.mutant.TestScript;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Where a writer starts a producer whose batch has the sequence number 5. */
public final class UnknownProducersTest
{
    private static final Batch LATER =
        new Batch(7, (short)0, 5, List.of(List.of(new byte[1])), List.of(), 1, -1, true, false);

    /** The numbers after which the writer has asked the log to start the producer. */
    private final List<Long> starts = new ArrayList<>();

    /** Runs these tests against a mutant. */
    public static TestScript.Result run(final long seed) throws IOException, ReflectiveOperationException
    {
        return TestScript.run(UnknownProducersTest.class);
    }

    private CompletableFuture<Long> write(final Reason ofLookup, final boolean isOldest)
    {
        final OrderedLog log = (OrderedLog)Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[]{OrderedLog.class}, (proxy, method, arguments) ->
            {
                final ProducerOptions options = (ProducerOptions)arguments[1];
                if (!options.isLookup())
                {
                    starts.add(options.startAfter());
                }
                return CompletableFuture.failedFuture(
                    new SynodException(options.isLookup() ? ofLookup : Reason.CLOSED, "a fake"));
            });
        final BatchWriter writer = new BatchWriter((short)0, 5, isOldest, 1, null);
        writer.open(log, 0, LATER, Duration.ofHours(1), () -> true);
        return writer.write(LATER, LongBatches.ANY_LENGTH);
    }

    @Test
    void aBatchThatMayHaveOvertakenAnotherStartsNoProducer()
    {
        assertEquals(Errors.NOT_ENOUGH_REPLICAS,
            write(Reason.PRODUCER_EXPIRED, false).handle((offset, ex) -> KafkaErrors.of(ex)).join());
        assertEquals(List.of(), starts);
    }

    @Test
    void itContinuesAKnownProducerButSetsNoStartInCaseThatExpiresMeanwhile()
    {
        assertTrue(write(Reason.PRODUCER_FENCED, false).isDone());
        assertEquals(List.of(0L), starts);
    }

    @Test
    void theOldestBatchStartsAnUnknownProducer()
    {
        assertTrue(write(Reason.PRODUCER_EXPIRED, true).isDone());
        assertEquals(List.of((1L << 44) + 5), starts);
    }
}
