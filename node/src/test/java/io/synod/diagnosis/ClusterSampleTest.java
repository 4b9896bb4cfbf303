// SPDX-License-Identifier: Apache-2.0
package io.synod.diagnosis;

import java.util.List;

import org.junit.jupiter.api.Test;

import io.synod.transport.aeron.MemberAddress;
import io.synod.transport.client.MemberStatus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What happened between two looks at a member. */
final class ClusterSampleTest
{
    private record Answer(MemberAddress address, MemberStatus status) implements MemberAnswer
    {
        @Override
        public boolean isThere()
        {
            return true;
        }
    }

    private static MemberStatus status(final long commands, final long slow)
    {
        final MemberStatus status = new MemberStatus();
        status.commands = commands;
        // Up to 50 us, and up to 1 s.
        status.commandTimes[0] = commands - slow & 0xFFFF_FFFFL;
        status.commandTimes[13] = slow;
        return status;
    }

    private static ClusterSample.Pace pace(final MemberStatus before, final MemberStatus now)
    {
        final MemberAddress address = new MemberAddress(0, "127.0.0.1", 20110);
        return ClusterSample.of(
            2, List.of(new Answer(address, before)), List.of(new Answer(address, now)), Probes.NONE).pace(0);
    }

    @Test
    void onlyWhatCameBetweenThemCounts()
    {
        // The counts of the member begin again behind 2^32.
        final ClusterSample.Pace pace = pace(status((1L << 32) - 50, 7), status((1L << 32) + 50, 9));

        assertEquals(50, pace.commandsPerSecond());
        assertTrue(pace.commands().p50() > 0 && pace.commands().p50() < 0.05, pace::toString);
        assertTrue(pace.commands().p99() > 500 && pace.commands().p99() < 1000, pace::toString);
        assertTrue(pace.forces().p50() < 0, pace::toString);
    }

    @Test
    void ofAMemberThatWasStartedAgainNothingIsKnown()
    {
        assertTrue(pace(status(100, 1), status(20, 1)).commandsPerSecond() < 0);
    }
}
