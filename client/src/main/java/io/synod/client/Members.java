// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import java.util.Arrays;
import java.util.function.IntFunction;

import org.agrona.collections.ArrayUtil;

import io.synod.Appender;
import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;
import io.synod.transport.client.AckMode;
import io.synod.transport.client.ClientVersions;
import io.synod.transport.client.ClusterMembers;
import io.synod.transport.client.MachineMethod;
import io.synod.transport.client.MemberState;
import io.synod.transport.client.Refusals;

/**
 * A client's view of the members: which of them serve it, and which one leads. The client stays connected to all of
 * them, so that a new leader can notify it immediately. Single-threaded, with no sockets and no clock.
 */
public final class Members
{
    public static final int NOBODY = -1;

    private final MemberLinks links;
    private final KeepAliveIntervals intervals;
    private KnownMember[] members = {};
    private int[] memberIds = {};
    private final KnownMember[] memberOf = new KnownMember[Ballot.MAX_MEMBER_ID + 1];
    private IntFunction<AckMode> ackModes = memberId -> AckMode.DIRECT;
    private long nowNs;
    private int leader = NOBODY;
    private long leaderBallot = Ballot.NONE;
    private long changes;
    private int maxCommandLength;
    private int maxInFlight;
    private int wideWindow;
    private boolean isJournalFull;
    private boolean takesSubjects;
    private boolean checksPositions;
    /** The formation id, which changes when the cluster is created again or restored; 0 until a member has answered. */
    private long formation;
    private boolean wasReplaced;
    private boolean isAdministrator;

    public Members(final MemberLinks links, final ClientTimes times)
    {
        this.links = links;
        intervals = new KeepAliveIntervals(links, times);
        rebuildTable();
    }

    /**
     * Marks this client as administrative. Such a client is polled only while it has a request, and members may drop
     * its connection in between. So it reconnects before each retry. It reconnects less often to a member that rejects
     * clients, because a member keeps only a few connections open for rejected clients.
     */
    public void asAdministrator()
    {
        isAdministrator = true;
    }

    /** Marks this as a subscription's connection, of which a process may have hundreds that are idle. */
    public void asReader()
    {
        intervals.makeSparse();
    }

    boolean isAdministrator()
    {
        return isAdministrator;
    }

    /** Sets the source of the mode that each member gets in its keep-alives. */
    void askForAcks(final IntFunction<AckMode> modes)
    {
        ackModes = modes;
    }

    private void rebuildTable()
    {
        memberIds = links.memberIds();
        members = new KnownMember[memberIds.length];
        final KnownMember[] before = memberOf.clone();
        Arrays.fill(memberOf, null);
        for (int i = 0; i < members.length; i++)
        {
            final int id = memberIds[i];
            members[i] = before[id] == null ? new KnownMember(id) : before[id];
            memberOf[id] = members[i];
        }
        if (leader != NOBODY && memberOf[leader] == null)
        {
            follow(NOBODY, leaderBallot);
        }
    }

    int size()
    {
        return members.length;
    }

    /** Null if this client does not know the member. */
    private KnownMember find(final int memberId)
    {
        return memberId >= 0 && memberId <= Ballot.MAX_MEMBER_ID ? memberOf[memberId] : null;
    }

    void onClusterMembers(final int memberId, final ClusterMembers cluster)
    {
        final KnownMember member = find(memberId);
        if (member != null)
        {
            member.cluster = cluster;
        }
        links.follow(cluster);
    }

    /** The membership that a member has reported; null if it has reported none. */
    ClusterMembers clusterOf(final int memberId)
    {
        return find(memberId) == null ? null : memberOf[memberId].cluster;
    }

    void onTime(final long now)
    {
        nowNs = now;
    }

    /**
     * Returns whether the cluster has been replaced, and if so discards what is known about the old cluster. A changed
     * formation id means that a new cluster, perhaps restored from a backup, runs at the same addresses.
     */
    boolean checkReplaced(final MemberState state)
    {
        final boolean isReplaced = formation != 0 && state.formation() != 0 && state.formation() != formation;
        if (state.formation() != 0)
        {
            formation = state.formation();
            links.onFormation(formation);
        }
        if (isReplaced)
        {
            wasReplaced = true;
            links.replaced(formation);
            follow(NOBODY, Ballot.NONE);
            for (final KnownMember member : members)
            {
                member.decidedSequence = 0;
                member.leaderBallot = Ballot.NONE;
            }
        }
        return isReplaced;
    }

    /** The formation id that members have last reported; 0 if there is none. */
    public long formation()
    {
        return formation;
    }

    /** Makes a cluster with another formation id count as a replacement. Call this before any member has answered. */
    public void expectFormation(final long expected)
    {
        formation = expected;
    }

    /** Whether the first cluster that this client saw was ever replaced. The new log may diverge from the old one. */
    public boolean wasReplaced()
    {
        return wasReplaced;
    }

    /**
     * Sends the Connect and keep-alive messages that are due. A keep-alive renews the session, unless {@code sessionId}
     * is 0. It also reports that all requests through {@code ackedThrough} are acknowledged.
     */
    int work(final long sessionId, final long ackedThrough)
    {
        if (links.memberIds() != memberIds)
        {
            rebuildTable();
        }
        int sent = 0;
        for (final KnownMember member : members)
        {
            if (!links.isUp(member.memberId))
            {
                member.refusal = Refusals.NONE;
                member.isRefusing = false;
                member.isOutdated = false;
                markDisconnected(member);
            }
            else
            {
                sent += sendDue(member, sessionId, ackedThrough);
            }
        }
        return sent;
    }

    private int sendDue(final KnownMember member, final long sessionId, final long ackedThrough)
    {
        if (member.isServing && nowNs - member.heardNs >= intervals.memberTimeoutNs(member.memberId))
        {
            markDisconnected(member);
        }
        if (!member.isServing)
        {
            if (nowNs - member.connectSentNs >= connectIntervalNs(member) && links.sendConnect(member.memberId))
            {
                member.connectingSinceNs = member.connectingSinceNs == KnownMember.LONG_AGO ? nowNs :
                    member.connectingSinceNs;
                member.connectSentNs = nowNs;
                return 1;
            }
            return 0;
        }
        // Send the first keep-alive right after connecting, because the session may be about to expire. If it has
        // already expired, the response reports that.
        final boolean isDue = sessionId != 0 && !member.isSessionReported || isAckModeDue(member) ||
            intervals.isKeepAliveDue(member.memberId, member.keepAliveSentNs, nowNs);
        if (isDue && sendKeepAlive(member.memberId, sessionId, ackedThrough))
        {
            member.keepAliveSentNs = intervals.keepAliveSentNs(nowNs);
            member.isSessionReported |= sessionId != 0;
            return 1;
        }
        return 0;
    }

    /** A request to stop acknowledging waits for the next keep-alive, so that a close race causes no traffic. */
    private boolean isAckModeDue(final KnownMember member)
    {
        final AckMode mode = ackModes.apply(member.memberId);
        return mode != member.ackMode && mode != AckMode.NONE;
    }

    boolean sendKeepAlive(final int memberId, final long sessionId, final long ackedThrough)
    {
        final AckMode mode = ackModes.apply(memberId);
        final boolean isSent = links.outbox(memberId).sendKeepAlive(sessionId, ackedThrough, mode);
        if (isSent)
        {
            memberOf[memberId].ackMode = mode;
        }
        return isSent;
    }

    private long connectIntervalNs(final KnownMember member)
    {
        if (isAdministrator && member.isRefusing)
        {
            return intervals.memberTimeoutNs(member.memberId);
        }
        return links.isNamedLog() && member.connectingSinceNs != KnownMember.LONG_AGO ?
            intervals.searchIntervalNs(member.memberId, nowNs - member.connectingSinceNs, leader != NOBODY) :
            intervals.connectIntervalNs(member.memberId);
    }

    void onMemberState(final int memberId, final MemberState state)
    {
        final KnownMember member = find(memberId);
        if (member == null)
        {
            return;
        }
        member.heardNs = nowNs;
        member.stuckMethod = member.nextStuckMethod;
        member.nextStuckMethod = MachineMethod.NONE;
        intervals.sessionTimeoutNs(state.sessionTimeoutNs());
        member.refusal = state.isLeader() ? state.refusal() : Refusals.NONE;
        member.isRefusing = state.refusal() != Refusals.NONE;
        member.isOutdated = false;
        member.version = state.version();
        links.onVersion(memberId, state.version());
        member.leaderBallot = state.leaderBallot();
        member.durability = state.durability();
        if (member.isRefusing)
        {
            markDisconnected(member);
            return;
        }
        if (!member.isServing)
        {
            member.isServing = true;
            member.connectingSinceNs = KnownMember.LONG_AGO;
            member.keepAliveSentNs = nowNs;
            member.isSessionReported = false;
            changes += memberId == leader ? 1 : 0;
        }
        member.decidedSequence = state.decidedSequence();
        if (state.isLeader() && state.leaderBallot() >= leaderBallot)
        {
            follow(memberId, state.leaderBallot());
            isJournalFull = state.isJournalFull();
            maxCommandLength = state.maxCommandLength();
            maxInFlight = state.maxInFlight();
            wideWindow = state.wideWindow();
            takesSubjects = state.takesSubjects();
            checksPositions = state.checksPositions();
        }
        else if (memberId == leader && !state.isLeader())
        {
            follow(NOBODY, leaderBallot);
        }
    }

    void onOutdated(final int memberId)
    {
        final KnownMember member = find(memberId);
        if (member != null)
        {
            member.isOutdated = true;
            markDisconnected(member);
        }
    }

    /** Whether a member runs a release that is too old for this client. */
    public boolean isOutdated(final int memberId)
    {
        return find(memberId) != null && memberOf[memberId].isOutdated;
    }

    /** Whether the leader or a majority {@link #isOutdated}. A single outdated follower is no obstacle. */
    public boolean areOutdated()
    {
        if (leader != NOBODY)
        {
            return false;
        }
        int count = 0;
        for (final KnownMember member : members)
        {
            count += member.isOutdated ? 1 : 0;
        }
        return 2 * count > members.length || isOutdated(newestLeader());
    }

    private void follow(final int memberId, final long ballot)
    {
        if (memberId != leader || ballot != leaderBallot)
        {
            leader = memberId;
            leaderBallot = ballot;
            isJournalFull = false;
            changes++;
        }
    }

    /** Called when a member is unreachable or rejects this client, which must then connect again. */
    private void markDisconnected(final KnownMember member)
    {
        member.isServing = false;
        if (member.memberId == leader)
        {
            follow(NOBODY, leaderBallot);
        }
    }

    public void disconnect()
    {
        for (final KnownMember member : members)
        {
            if (links.isUp(member.memberId))
            {
                links.outbox(member.memberId).sendDisconnect();
            }
        }
    }

    /** The member that leads and serves this client; {@link #NOBODY} if none is known. */
    public int leader()
    {
        return leader;
    }

    /** The ballot of {@link #leader}; {@link Ballot#NONE} if none is known. */
    public long leaderBallot()
    {
        return leader == NOBODY ? Ballot.NONE : leaderBallot;
    }

    /**
     * The leader of the highest ballot that any member has reported; {@link #NOBODY} if there is none. That leader
     * might reject this client, or be missing from the client's member table.
     */
    public int newestLeader()
    {
        long newest = Ballot.NONE;
        for (final KnownMember member : members)
        {
            newest = Math.max(newest, member.leaderBallot);
        }
        return newest == Ballot.NONE ? NOBODY : Ballot.memberId(newest);
    }

    /** Whether a member serves this client, follows its leader, and acknowledges at the leader's durability. */
    boolean followsLeader(final int memberId)
    {
        return leader != NOBODY && memberId != leader && isServing(memberId) &&
            memberOf[memberId].leaderBallot == leaderBallot &&
            memberOf[memberId].durability == memberOf[leader].durability;
    }

    /** Whether messages reach a member's node. The member might not reply even so. */
    public boolean isUp(final int memberId)
    {
        return find(memberId) != null && links.isUp(memberId);
    }

    /** Whether a member has reported that it accepts no more clients. */
    public boolean isRefusing(final int memberId)
    {
        return find(memberId) != null && memberOf[memberId].isRefusing;
    }

    /** A member's version of the client schema, as last reported. */
    int versionOf(final int memberId)
    {
        return find(memberId) == null ? ClientVersions.CURRENT : memberOf[memberId].version;
    }

    /** Whether the leader takes subjects and conditions, as last reported. */
    boolean takesSubjects()
    {
        return takesSubjects;
    }

    /** The leader's {@link MemberState#checksPositions}, as last reported. */
    boolean checksPositions()
    {
        return checksPositions;
    }

    /** Why no request can be sent to the leader now: a code of {@link Appender}, or 0 if there is no obstacle. */
    public long obstacle()
    {
        if (leader != NOBODY)
        {
            return isJournalFull ? Appender.JOURNAL_FULL : 0;
        }
        return areOutdated() ? Appender.UNSUPPORTED : hasLeader() ? Appender.CONNECTION_LIMIT : Appender.NOT_CONNECTED;
    }

    /** Whether a member reports that it leads, even if it has no connection left for this client. */
    public boolean hasLeader()
    {
        return leader != NOBODY || Arrays.stream(members).anyMatch(one -> one.refusal == Refusals.CONNECTION_LIMIT);
    }

    /** A counter that increases whenever requests may have to be resent. */
    public long changes()
    {
        return changes;
    }

    /** Whether a member has accepted this client, and has responded within the member timeout. */
    public boolean isServing(final int memberId)
    {
        return find(memberId) != null && memberOf[memberId].isServing;
    }

    void onMachineStuck(final int memberId, final MachineMethod method)
    {
        final KnownMember member = find(memberId);
        if (member != null)
        {
            member.nextStuckMethod = method;
        }
    }

    /** The {@link MemberSet} of serving members whose state machines were stuck at their last report. */
    public long stuck()
    {
        long stuck = MemberSet.EMPTY;
        for (final KnownMember member : members)
        {
            if (member.isServing && member.stuckMethod != MachineMethod.NONE)
            {
                stuck = MemberSet.with(stuck, member.memberId);
            }
        }
        return stuck;
    }

    /** The method in which a member of {@link #stuck} is stuck. */
    public MachineMethod stuckMethodOf(final int memberId)
    {
        return memberOf[memberId].stuckMethod;
    }

    /** Commands show that a member is running, although they may delay its responses to keep-alives. */
    void onCommands(final int memberId)
    {
        final KnownMember member = find(memberId);
        if (member != null)
        {
            member.heardNs = nowNs;
        }
    }

    void onAnswerPart(final int memberId)
    {
        final KnownMember member = find(memberId);
        if (member != null)
        {
            member.partNs = nowNs;
        }
    }

    boolean hasSentPart(final int memberId, final long withinNs)
    {
        return nowNs - memberOf[memberId].partNs < withinNs;
    }

    /** The {@link MemberSet} of serving members that, by their last report, have not decided {@code sequence}. */
    long behind(final long sequence)
    {
        long behind = MemberSet.EMPTY;
        for (final KnownMember member : members)
        {
            if (member.isServing && member.decidedSequence < sequence)
            {
                behind = MemberSet.with(behind, member.memberId);
            }
        }
        return behind;
    }

    /** The {@link MemberSet} of members that last reported no leader. They might miss new decisions. */
    long leaderless()
    {
        long leaderless = MemberSet.EMPTY;
        for (final KnownMember member : members)
        {
            if (member.leaderBallot == Ballot.NONE)
            {
                leaderless = MemberSet.with(leaderless, member.memberId);
            }
        }
        return leaderless;
    }

    /**
     * Returns the next serving member after {@code afterMemberId} in round-robin order, or {@link #NOBODY}. Members in
     * the {@link MemberSet} {@code except} are skipped.
     */
    public int nextServing(final int afterMemberId, final long except)
    {
        final int start = indexOf(afterMemberId) + 1;
        for (int i = 0; i < members.length; i++)
        {
            final KnownMember member = members[(start + i) % members.length];
            if (member.isServing && !MemberSet.contains(except, member.memberId))
            {
                return member.memberId;
            }
        }
        return NOBODY;
    }

    private int indexOf(final int memberId)
    {
        for (int i = 0; i < members.length; i++)
        {
            if (members[i].memberId == memberId)
            {
                return i;
            }
        }
        return ArrayUtil.UNKNOWN_INDEX;
    }

    /** The highest decided sequence that any member has reported; 0 if there is none. */
    public long decidedSequence()
    {
        long greatest = 0;
        for (final KnownMember member : members)
        {
            greatest = Math.max(greatest, member.decidedSequence);
        }
        return greatest;
    }

    /** The longest command that the leader accepts, in bytes, as last reported; 0 before the first report. */
    public int maxCommandLength()
    {
        return maxCommandLength;
    }

    /** The leader's limit on unacknowledged requests, as last reported; 0 before the first report. */
    public int maxInFlight()
    {
        return maxInFlight;
    }

    /** The leader's {@link MemberState#wideWindow}. */
    int wideWindow()
    {
        return wideWindow;
    }

    public boolean isJournalFull()
    {
        return isJournalFull;
    }
}
