// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.cluster;

import java.util.List;
import java.util.OptionalLong;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import io.synod.CommandHandler;
import io.synod.LogTruncatedException;
import io.synod.simulator.mutant.TestScript;
import io.synod.spi.UnnamedSubscription;
import io.synod.topics.format.LargeRecord;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A partition that retention has cut inside a large record. */
public final class LeadingPartsTest
{
    private static final int FIRST_KEPT = 10;
    private static final LargeRecord CUT = new LargeRecord(FIRST_KEPT - 1, 0, 100, OptionalLong.empty());
    private static final byte[] FRAGMENT = CUT.fragment(new byte[100], 50, 100);
    private static final byte[] RECORD = new byte[600];
    private static final int LOOKAHEAD_BYTES = 1000;

    private static final class Reader implements UnnamedSubscription
    {
        private final List<byte[]> commands;
        private final CommandHandler handler;
        private long next;

        Reader(final List<byte[]> commands, final long next, final CommandHandler handler)
        {
            this.commands = commands;
            this.next = next;
            this.handler = handler;
        }

        @Override
        public int poll(final int limit)
        {
            if (next < FIRST_KEPT)
            {
                throw new LogTruncatedException(next, FIRST_KEPT);
            }
            final byte[] command = commands.get((int)next - FIRST_KEPT);
            handler.onCommand(next++, 0, 0, new UnsafeBuffer(command), 0, command.length);
            return 1;
        }

        @Override
        public long nextSequence()
        {
            return next;
        }

        @Override
        public void close()
        {
            // It holds nothing.
        }
    }

    public static TestScript.Result run(final long seed) throws Exception
    {
        return TestScript.run(LeadingPartsTest.class);
    }

    private static void assertStart(final long start, final boolean isFinal, final List<byte[]> commands)
    {
        final LeadingParts parts = LeadingParts.read(
            (from, handler) -> new Reader(commands, from, handler), 1, FIRST_KEPT + commands.size(), LOOKAHEAD_BYTES);
        assertEquals(start, parts.start());
        assertEquals(isFinal, parts.isFinal());
    }

    @Test
    void theStartFollowsAllStubsOfTheRun()
    {
        assertStart(13, true, List.of(FRAGMENT, CUT.stub(), CUT.stub()));
        assertStart(11, true, List.of(CUT.stub(), RECORD));
    }

    @Test
    void theStartPassesIntactRecordsBetweenThePartsOfACutOne()
    {
        assertStart(12, true, List.of(RECORD, CUT.stub(), RECORD));
        assertStart(14, true, List.of(RECORD, FRAGMENT, RECORD, CUT.stub()));
    }

    @Test
    void theStartStaysUnlessTheStubOfACutRecordIsNear()
    {
        assertStart(10, true, List.of(RECORD, RECORD, CUT.stub()));
        assertStart(10, true, List.of(FRAGMENT, RECORD));
        assertStart(10, true,
            List.of(CUT.startingAt(0).fragment(new byte[100], 0, 200), CUT.startingAt(FIRST_KEPT).stub()));
    }

    @Test
    void theStartMayMoveWhileTheStubIsMissing()
    {
        assertStart(10, false, List.of(FRAGMENT));
    }
}
