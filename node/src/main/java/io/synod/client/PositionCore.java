// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import io.synod.protocol.Proposal;
import io.synod.transport.client.MemberState;
import io.synod.transport.client.SavedPosition;

/**
 * Saves positions of named subscriptions at the leader, and asks where they are. A position only moves forward, so a
 * request can be repeated until it is answered. One thread; no sockets and no clock.
 */
public final class PositionCore extends MemberCore
{
    /** In place of the next sequence: removes the name. */
    public static final long REMOVE = 0;

    private static final long LONG_AGO = Long.MIN_VALUE / 2;

    private long nonce;
    /** The request that is not answered yet; its name is null if there is none. */
    private String name;
    private long nextSequence;
    private SavedPosition answer;
    private long refusal;
    private boolean isReplaced;
    private long sentNs = LONG_AGO;
    private long knownChanges;

    /** Starts without a request. */
    public PositionCore(final MemberLinks links, final ClientTimes times, final long seed)
    {
        super(links, times);
        nonce = seed;
    }

    /**
     * Saves a position, instead of one that is not saved yet.
     *
     * @param needed the next command that the subscription needs, or {@link #REMOVE}.
     */
    public void save(final String subscription, final long needed)
    {
        if (isReplaced)
        {
            return;
        }
        nonce++;
        name = subscription;
        nextSequence = needed;
        refusal = 0;
        sentNs = LONG_AGO;
    }

    /**
     * Whether a request waits for its answer.
     *
     * @return false if there is nothing to do.
     */
    public boolean isWaiting()
    {
        return name != null;
    }

    /**
     * Whether the members at these addresses belong to another cluster now. Positions of the old one mean nothing
     * there, so none is saved any more.
     *
     * @return never becomes false again.
     */
    public boolean isReplaced()
    {
        return isReplaced;
    }

    /**
     * The last answer that was no refusal.
     *
     * @return null before the first one.
     */
    public SavedPosition answer()
    {
        return answer;
    }

    /**
     * Why the leader has not saved the position: a code of {@link Proposal}.
     *
     * @return 0 if it has not refused.
     */
    public long refusal()
    {
        return refusal;
    }

    /**
     * Sets the time. Call this before messages of members are handed to this inbox.
     *
     * @param now monotonic time in nanoseconds.
     */
    public void onTime(final long now)
    {
        nowNs = now;
        members.onTime(now);
    }

    /** Sends all messages that are due. */
    public int work()
    {
        final int workCount = members.work(0, 0);
        if (members.changes() != knownChanges)
        {
            knownChanges = members.changes();
            sentNs = LONG_AGO;
        }
        final boolean isDue = isWaiting() && nowNs - sentNs >= times.retryIntervalNs();
        if (!isDue || members.leader() == Members.NOBODY ||
            !links.outbox(members.leader()).sendSavePosition(nonce, name, nextSequence))
        {
            return workCount;
        }
        sentNs = nowNs;
        return workCount + 1;
    }

    @Override
    public void onSavedPosition(
        final int memberId, final long repliedNonce, final SavedPosition position, final long result)
    {
        if (repliedNonce != nonce || !isWaiting())
        {
            return;
        }
        refusal = result;
        if (result == 0)
        {
            answer = position;
        }
        // A journal that is full now may have room later.
        final boolean isFinal = result == Proposal.SUBSCRIPTION_LIMIT || result == Proposal.OLDER_MEMBER;
        if (result == 0 || isFinal)
        {
            name = null;
        }
    }

    @Override
    public void onMemberState(final int memberId, final MemberState state)
    {
        if (members.noteCluster(state))
        {
            isReplaced = true;
            name = null;
        }
        if (state.isLeader() && !state.knowsPositions() && isWaiting())
        {
            // It would not even answer.
            refusal = Proposal.OLDER_MEMBER;
            name = null;
        }
        members.onMemberState(memberId, state);
    }
}
