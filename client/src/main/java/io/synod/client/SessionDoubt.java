// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import java.util.concurrent.TimeUnit;

import io.synod.transport.client.MemberState;

/**
 * Holds commands back after a long silence, until the leader has shown whether their session still exists. A command
 * that is sent in an expired session gets an unknown outcome, whereas an unsent one moves to the next session.
 * <p>
 * The silence is measured on the wall clock, because the monotonic clock may stand still while the machine sleeps. If
 * the clock is merely set, commands wait for one keep-alive interval.
 */
final class SessionDoubt
{
    private static final long NEVER = Long.MIN_VALUE / 2;

    private final Members members;
    private final RequestSender sender;
    private final long intervalNs;
    private long maxSilenceMs = Long.MAX_VALUE;
    private long heardMs;
    private long askedNs = NEVER;
    private long firstAnswerNs = NEVER;

    SessionDoubt(final Members members, final RequestSender sender, final ClientTimes times)
    {
        this.members = members;
        this.sender = sender;
        intervalNs = times.keepAliveIntervalNs();
    }

    void check(final long timeMs)
    {
        if (sender.sessionId() != 0 && timeMs - heardMs >= maxSilenceMs)
        {
            heardMs = timeMs;
            sender.hold();
            askAgain();
        }
    }

    void onHeard(final long timeMs)
    {
        check(timeMs);
        heardMs = timeMs;
    }

    /** Discards the answers so far, as when the leader or the connection to it is new. */
    void askAgain()
    {
        askedNs = NEVER;
        firstAnswerNs = NEVER;
    }

    /** Call this only while there is a leader. */
    void work(final long nowNs)
    {
        if (sender.isHeld() && nowNs - askedNs >= intervalNs &&
            members.sendKeepAlive(members.leader(), sender.sessionId(), sender.ackedThrough()))
        {
            askedNs = nowNs;
        }
    }

    /** A leader answers a keep-alive with its state, and only then reports an expiry. So a later answer is needed. */
    void onMemberState(final int memberId, final MemberState state, final long nowNs)
    {
        maxSilenceMs = TimeUnit.NANOSECONDS.toMillis(Math.max(state.sessionTimeoutNs() / 4 * 3, 2 * intervalNs));
        if (sender.isHeld() && memberId == members.leader() && askedNs != NEVER)
        {
            firstAnswerNs = firstAnswerNs == NEVER ? nowNs : firstAnswerNs;
            if (nowNs - firstAnswerNs >= intervalNs / 2)
            {
                sender.resume();
            }
        }
    }
}
