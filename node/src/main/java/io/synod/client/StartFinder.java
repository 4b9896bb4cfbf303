// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import java.util.Arrays;

import io.synod.annotation.Internal;
import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.client.StartFound;

/**
 * Asks the members where a subscription starts. Single-threaded, with no sockets and no clock.
 * <p>
 * A member that runs a release before 0.1.0 drops the request, and its schema version does not tell it apart from a
 * newer member. To detect such a member, each request is followed by a status request on the same stream. A member that
 * keeps answering only the status request is too old.
 */
@Internal
public final class StartFinder
{
    /**
     * How many requests a member must ignore to be considered too old. It is more than one, because a newer member also
     * drops its answer if the stream is full.
     */
    private static final int IGNORED_REQUESTS = 3;

    private final ClientCore core;
    private final int[] statuses = new int[Ballot.MAX_MEMBER_ID + 1];
    /** The members that have answered the request, and so are not too old. */
    private long capable;
    private StartFound found;
    private boolean isAnyTooOld;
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
        Arrays.fill(statuses, 0);
        capable = MemberSet.EMPTY;
        found = null;
        isAnyTooOld = false;
        core.admin().ask(memberId, core.times.retryIntervalNs(),
            (outbox, nonce) -> outbox.sendAskStart(nonce, timeNs, name) && outbox.sendAskStatus(nonce),
            Object.class, this::onReply);
    }

    private boolean onReply(final int memberId, final Object reply)
    {
        if (reply instanceof StartFound answer)
        {
            capable = MemberSet.with(capable, memberId);
            return answer.sequence() != 0 && onResult(answer);
        }
        final boolean isTooOld = reply instanceof MemberStatus && !MemberSet.contains(capable, memberId) &&
            ++statuses[memberId] >= IGNORED_REQUESTS;
        isAnyTooOld |= isTooOld;
        return isTooOld;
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
        return !core.admin().isWaiting() || isAnyTooOld && capable == MemberSet.EMPTY;
    }

    /** The result when the lookup {@link #isDone}; null if the members that were asked are too old. */
    public StartFound result()
    {
        return found;
    }
}
