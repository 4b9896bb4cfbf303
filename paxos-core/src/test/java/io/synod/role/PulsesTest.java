// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import org.junit.jupiter.api.Test;

import io.synod.protocol.Heartbeat;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Pulse;
import io.synod.quorum.CurrentMembership;
import io.synod.quorum.Membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

/** How long a node takes to give up a silent peer. The simulator checks what that means for the logs. */
class PulsesTest implements Pulses.Owner
{
    private static final long MS = 1_000_000;

    private final Pulses pulses = new Pulses(0, Timing.defaults(), 1, this);
    private long nowMs;

    @Test
    void waitsLongerForAPeerThatWasOnlyLate()
    {
        pulses.logCount(600);

        assertEquals(300, silenceUntilLostMs());
        assertEquals(800, (double)silenceUntilLostMs(), 10);
        assertEquals(2140, (double)silenceUntilLostMs(), 10);
        assertEquals(2940, (double)silenceUntilLostMs(), 10);
        assertEquals(2940, (double)silenceUntilLostMs(), 10);
    }

    @Test
    void doesNotWaitLongerForAPeerThatWasDown()
    {
        pulses.logCount(600);
        silenceUntilLostMs();
        while (nowMs < 4_000)
        {
            step(1);
        }

        assertEquals(300, silenceUntilLostMs());
    }

    @Test
    void neverWaitsLongerWithFewLogs()
    {
        pulses.logCount(59);
        silenceUntilLostMs();
        step(2_000);

        assertEquals(300, silenceUntilLostMs());
    }

    @Test
    void aNodeThatReturnsDoesNotReviveItsLostReplica()
    {
        final CurrentMembership membership = new CurrentMembership(Membership.ofVoters(2));
        final Links links = new Links(0, membership, Timing.defaults().leaderTimeoutNs());
        final StandingLinks standing = new StandingLinks(pulses, new CampaignLimit(1), 2);
        final Heartbeat heartbeat = new Heartbeat();
        silenceUntilLostMs();
        standing.stamp(1, heartbeat);
        standing.onHeartbeat(1, heartbeat.standing(1, heartbeat.serial(), false));
        links.onHeartbeat(1, heartbeat, 0);
        standing.repeat(links);

        pulses.onPulse(1, new Pulse().linkId(8));
        standing.repeat(links);

        assertFalse(links.isHeard(1, nowMs * MS));
    }

    private long silenceUntilLostMs()
    {
        step(1);
        pulses.onPulse(1, new Pulse().linkId(7));
        final long heardMs = nowMs;
        while (pulses.isLinked(1))
        {
            step(1);
        }
        return nowMs - heardMs;
    }

    private void step(final long ms)
    {
        nowMs += ms;
        pulses.work(MemberSet.ofFirst(2), nowMs * MS);
    }

    @Override
    public boolean sendPulse(final int to, final Pulse pulse)
    {
        return true;
    }

    @Override
    public void onLost(final int peer)
    {
    }

    @Override
    public void onRenewed(final int peer)
    {
    }

    @Override
    public void onRevoked(final int peer, final int logId)
    {
    }
}
