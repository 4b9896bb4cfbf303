// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import io.synod.annotation.Internal;
import io.synod.protocol.Ballot;
import io.synod.transport.upgrade.PreviousClientSchema;

/** What a member tells its clients: the leader that it knows, and the cluster's limits. Mutable and reusable. */
@Internal
public final class MemberState
{
    private long leaderBallot;
    private boolean isLeader;
    private int durability;
    private long decidedSequence;
    private long sessionTimeoutNs;
    private int maxCommandLength;
    private int maxInFlight;
    private int wideWindow;
    private boolean isJournalFull;
    private int refusal;
    private long formation;
    private int version = ClientVersions.CURRENT;

    /** Sets the ballot of the member's leader ({@link Ballot#NONE} if unknown), and whether the member leads. */
    public MemberState leader(final long newLeaderBallot, final boolean leads)
    {
        leaderBallot = newLeaderBallot;
        isLeader = leads;
        return this;
    }

    /**
     * Sets the cluster's limits: the session timeout, the maximum command length in bytes, and the maximum number of
     * requests in flight per session.
     */
    public MemberState limits(
        final long newSessionTimeoutNs, final int newMaxCommandLength, final int newMaxInFlight)
    {
        sessionTimeoutNs = newSessionTimeoutNs;
        maxCommandLength = newMaxCommandLength;
        maxInFlight = newMaxInFlight;
        return this;
    }

    /**
     * Sets the durability of acknowledgements (1 flushed, 2 written), the last sequence known to be decided, and
     * whether entries are refused because the disk is full.
     */
    public MemberState log(final int newDurability, final long newDecidedSequence, final boolean journalFull)
    {
        durability = newDurability;
        decidedSequence = newDecidedSequence;
        isJournalFull = journalFull;
        return this;
    }

    /** Sets why the member refuses the client: one of {@link Refusals}, or 0 if it serves the client. */
    public MemberState refusal(final int newRefusal)
    {
        refusal = newRefusal;
        return this;
    }

    /** Sets a number that differs for each newly created cluster, even one with the same name and addresses. */
    public MemberState formation(final long newFormation)
    {
        formation = newFormation;
        return this;
    }

    public long leaderBallot()
    {
        return leaderBallot;
    }

    public boolean isLeader()
    {
        return isLeader;
    }

    public int durability()
    {
        return durability;
    }

    public long decidedSequence()
    {
        return decidedSequence;
    }

    public long sessionTimeoutNs()
    {
        return sessionTimeoutNs;
    }

    public int maxCommandLength()
    {
        return maxCommandLength;
    }

    public int maxInFlight()
    {
        return maxInFlight;
    }

    public MemberState wideWindow(final int requests)
    {
        wideWindow = requests;
        return this;
    }

    /** The maximum number of requests in flight while they form runs; 0 if {@link #maxInFlight} is the limit. */
    public int wideWindow()
    {
        return wideWindow;
    }

    public boolean isJournalFull()
    {
        return isJournalFull;
    }

    public int refusal()
    {
        return refusal;
    }

    public long formation()
    {
        return formation;
    }

    /** Sets the member's version of the client schema, which its frames have in their header. */
    public MemberState version(final int newVersion)
    {
        version = newVersion;
        return this;
    }

    public int version()
    {
        return version;
    }

    /** Whether the member takes conditions that have the time of their command. */
    public boolean checksPositions()
    {
        return !PreviousClientSchema.is(version);
    }

    /** Whether a leader takes subjects and conditions. */
    public boolean takesSubjects()
    {
        return PreviousClientSchema.takesSubjects(version, wideWindow);
    }
}
