// SPDX-License-Identifier: Apache-2.0
package io.synod.server;

/**
 * The commands of one connection that a named log had no capacity for. The main log leaves such commands in the
 * client's stream. A named log cannot, because that would block the other logs that share its stream. So it drops the
 * commands, and asks the client to resend them when there may be capacity.
 */
final class DroppedCommands
{
    private static final long FIRST_DELAY_NS = 1_000_000L;
    private static final long MAX_DELAY_NS = 256_000_000L;
    /**
     * If the first dropped command is not resent within this time, later commands are accepted again. The timeout is
     * needed because a client never resends a command that an earlier leader has acknowledged.
     */
    private static final long RESEND_TIMEOUT_NS = 500_000_000L;

    /** The request id of the first dropped command; 0 if there is none. */
    private long first;
    private boolean wasAskedFor;
    private long decidedThrough;
    private long sinceNs;
    private long delayNs;

    /** Records a dropped command. Later commands are dropped too, because a session has no gaps. */
    void begin(final long requestId, final long presentDecidedThrough, final long nowNs)
    {
        first = requestId;
        wasAskedFor = false;
        decidedThrough = presentDecidedThrough;
        sinceNs = nowNs;
        delayNs = Math.min(Math.max(FIRST_DELAY_NS, 2 * delayNs), MAX_DELAY_NS);
    }

    /** Whether a command that has arrived follows a dropped one, and must be dropped without a response. */
    boolean drops(final long requestId, final long nowNs)
    {
        if (first == 0 || requestId < first)
        {
            return false;
        }
        if (requestId == first || wasAskedFor && nowNs - sinceNs >= RESEND_TIMEOUT_NS)
        {
            first = 0;
        }
        return first != 0;
    }

    /** Called when a new command was accepted, or the session or the leader has changed. */
    void clear()
    {
        first = 0;
        delayNs = 0;
    }

    /** Whether the client has yet to be asked to resend the dropped commands. */
    boolean isPending()
    {
        return first != 0 && !wasAskedFor;
    }

    /** Asks the client to resend after a delay, or as soon as a decided slot frees space in the leader's window. */
    int askIfDue(final Connection connection, final long presentDecidedThrough, final long nowNs)
    {
        final boolean isDue = presentDecidedThrough != decidedThrough || nowNs - sinceNs >= delayNs;
        if (!isDue || !connection.answers.sendExpected(connection.sessionId, first))
        {
            return 0;
        }
        wasAskedFor = true;
        sinceNs = nowNs;
        return 1;
    }
}
