// SPDX-License-Identifier: Apache-2.0
package io.synod.scripts;

import java.io.IOException;

import org.junit.jupiter.api.Test;

import io.synod.codecs.peer.AcceptDecoder;
import io.synod.codecs.peer.FillDecoder;
import io.synod.simulator.mutant.TestScript;
import io.synod.transport.BulkPacer;

import static org.junit.jupiter.api.Assertions.assertEquals;

public final class BulkPacerTest
{
    private static final int FRAME_LENGTH = 1000;
    private static final long LONG_BACKLOG = 1 << 20;
    private static final double BYTES_PER_SECOND = 250_000;

    private final BulkPacer pacer = new BulkPacer();

    /** Runs these tests against a mutant. */
    public static TestScript.Result run(final long seed) throws IOException, ReflectiveOperationException
    {
        return TestScript.run(BulkPacerTest.class);
    }

    @Test
    void waitingFillsGetAsManyBytesAsTheAcceptsThatPassThem()
    {
        assertEquals(0, sendFills());

        sendAccepts(3);

        assertEquals(3, sendFills());
    }

    @Test
    void acceptsEarnNothingForFillsThatComeLater()
    {
        sendAccepts(100);

        assertEquals(0, sendFills());
    }

    private void sendAccepts(final int count)
    {
        for (int i = 0; i < count; i++)
        {
            pacer.onOffered(AcceptDecoder.TEMPLATE_ID, FRAME_LENGTH);
        }
    }

    /** Returns how many fills enter a full stream before one has to wait. */
    private int sendFills()
    {
        int count = 0;
        for (; pacer.allows(LONG_BACKLOG, BYTES_PER_SECOND); count++)
        {
            pacer.onOffered(FillDecoder.TEMPLATE_ID, FRAME_LENGTH);
        }
        return count;
    }
}
