// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import io.synod.transport.client.StartFound;

/** Asks the members where a subscription starts. Single-threaded, with no sockets and no clock. */
public final class StartFinder
{
    private final ClientCore core;
    private StartFound found;
    private long firstResultNs;

    /** Creates a finder. Its requests replace any other request of {@link ClientCore#admin}. */
    public StartFinder(final ClientCore core)
    {
        this.core = core;
    }

    /**
     * Asks a member, or {@link AdminRequests#LEADER}, for the end of the log. Unless {@code name} is empty, also asks
     * for the saved position of the subscription with that name. Only a leader returns a result.
     */
    public void findEnd(final int memberId, final String name)
    {
        ask(memberId, StartFound.END_OF_LOG, name);
    }

    /**
     * Asks a member, or {@link AdminRequests#ALL}, for a sequence below which all commands are older than {@code
     * timeNs}, which must not be negative. The highest answer is used. Every answer is valid, but a member whose log is
     * truncated or lags may return a lower sequence than necessary.
     */
    public void findTime(final int memberId, final long timeNs)
    {
        ask(memberId, timeNs, "");
    }

    private void ask(final int memberId, final long timeNs, final String name)
    {
        found = null;
        core.admin().ask(memberId, core.times.retryIntervalNs(),
            (outbox, nonce) -> outbox.sendAskStart(nonce, timeNs, name),
            StartFound.class, (member, answer) -> answer.sequence() != 0 && onResult(answer));
    }

    private boolean onResult(final StartFound answer)
    {
        if (found == null)
        {
            firstResultNs = core.nowNs;
        }
        if (found == null || answer.sequence() > found.sequence())
        {
            found = answer;
        }
        return true;
    }

    /** Whether the lookup is over. After the first result, the other members have one member timeout to reply. */
    public boolean isDone()
    {
        if (found != null && core.nowNs - firstResultNs >= core.times.memberTimeoutNs())
        {
            return true;
        }
        return !core.admin().isWaiting();
    }

    /** The result, once the lookup {@link #isDone}. */
    public StartFound result()
    {
        return found;
    }
}
