// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

import io.synod.client.aeron.ClientConnection;
import io.synod.node.ClusterAdmin.Answer;
import io.synod.node.ClusterAdmin.Reach;
import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Proposal;
import io.synod.protocol.Role;
import io.synod.transport.aeron.MemberAddress;
import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.client.Alarm;
import io.synod.transport.client.ClusterMembers;
import io.synod.transport.client.LogStatus;
import io.synod.transport.client.MemberState;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.client.ReplyInbox;
import io.synod.transport.client.RequestOutbox;
import io.synod.transport.client.SavedPosition;
import io.synod.transport.client.SnapshotAnswer;
import io.synod.transport.client.SnapshotOutcome;

/**
 * The connection of an administrator to all members. Each request is sent again until its reply has come. Members say
 * by themselves when the leader changes.
 */
final class AdminConnection implements AutoCloseable
{
    private static final long REPEAT_NS = 100_000_000L;

    /** How often a member that is not asked for anything is told that this client is there. */
    private static final long KEEP_ALIVE_NS = 1_000_000_000L;

    /** How long the known members may be without a leader before others are looked for. */
    private static final long SEARCH_NS = 700_000_000L;
    private static final long LONG_AGO = Long.MIN_VALUE / 2;
    private static final long MIN_PARK_NS = 1_000;
    private static final long MAX_PARK_NS = 1_000_000;

    /** Sends a request. Returns false if there is no room now. */
    @FunctionalInterface
    interface Request
    {
        boolean send(RequestOutbox outbox, long nonce);
    }

    /**
     * The reply to a change of members.
     *
     * @param result slot of the change, or a code of {@link Proposal}.
     */
    record Changed(long result, boolean isDecided)
    {
    }

    /** What is known of a member, and its reply to the present request. */
    private static final class Member
    {
        private final MemberAddress address;
        private boolean isKnown;
        private long leaderBallot;
        private long sentNs = LONG_AGO;
        private Object reply;
        private long heardNs;
        /** What follows comes before a status, and belongs to it. */
        private String addresses = "";
        private LogStatus log;
        private List<Alarm> alarms = new ArrayList<>();
        private ClusterMembers cluster;

        private Member(final MemberAddress address)
        {
            this.address = address;
        }

        private void ask()
        {
            sentNs = LONG_AGO;
            reply = null;
            log = null;
            alarms = new ArrayList<>();
        }
    }

    private final IdleStrategy idle = new BackoffIdleStrategy(0, 1, MIN_PARK_NS, MAX_PARK_NS);
    private final Member[] memberOf = new Member[Ballot.MAX_MEMBER_ID + 1];
    private final List<Member> members = new ArrayList<>();
    private ClientConfig config;
    private ClientConnection connection;
    private long nonce;

    AdminConnection(final ClientConfig config)
    {
        connect(config);
    }

    private void connect(final ClientConfig newConfig)
    {
        config = newConfig;
        connection = new RemoteConnections(config).open();
        connection.hear(new Inbox(), null);
        members.forEach(member -> memberOf[member.address.memberId()] = null);
        members.clear();
        config.members().forEach(address ->
        {
            memberOf[address.memberId()] = new Member(address);
            members.add(memberOf[address.memberId()]);
        });
    }

    /** With the members that this is connected to. */
    ClientConfig config()
    {
        return config;
    }

    /** Asks all members for their status. Returns one answer for each, in the order of their ids. */
    List<Answer> askAll(final long timeoutNs) throws InterruptedException
    {
        begin();
        final long startNs = System.nanoTime();
        while (System.nanoTime() - startNs < timeoutNs && members.stream().anyMatch(member -> member.reply == null))
        {
            int workCount = poll();
            for (final Member member : members)
            {
                workCount += member.reply == null ? say(member, RequestOutbox::sendAskStatus) : 0;
            }
            idle.idle(workCount);
        }
        return members.stream()
            .map(member -> new Answer(member.address, reachOf(member), (MemberStatus)member.reply)).toList();
    }

    /** Asks the members that the cluster has now, if one of those that this is connected to tells who they are. */
    List<Answer> askPresent(final long timeoutNs) throws InterruptedException
    {
        final List<Answer> answers = askAll(timeoutNs);
        return follow(answers) ? askAll(timeoutNs) : answers;
    }

    private Reach reachOf(final Member member)
    {
        if (member.reply != null)
        {
            return Reach.ANSWERED;
        }
        return connection.links().isUp(member.address.memberId()) ? Reach.SILENT : Reach.NOBODY;
    }

    /** Asks one member. Returns null without a reply. */
    <T> T ask(final int memberId, final Class<T> type, final Request request, final long timeoutNs)
        throws InterruptedException
    {
        begin();
        final Member member = memberOf[memberId];
        final long startNs = System.nanoTime();
        while (member.reply == null && System.nanoTime() - startNs < timeoutNs)
        {
            idle.idle(poll() + say(member, request));
        }
        return type.cast(member.reply);
    }

    /** Has a member take a snapshot. Returns its last answer when it is written, or the member has fallen silent. */
    SnapshotAnswer askForSnapshot(final int memberId, final long silenceNs) throws InterruptedException
    {
        begin();
        final Member member = memberOf[memberId];
        member.heardNs = System.nanoTime();
        while (!isOver((SnapshotAnswer)member.reply) && System.nanoTime() - member.heardNs < silenceNs)
        {
            idle.idle(poll() + say(member, RequestOutbox::sendTakeSnapshot));
        }
        return (SnapshotAnswer)member.reply;
    }

    private static boolean isOver(final SnapshotAnswer answer)
    {
        return answer != null && answer.outcome() != SnapshotOutcome.UNDER_WAY;
    }

    /** Asks the member that leads, and the next one if that changes. Returns null without a reply. */
    <T> T askLeader(final Class<T> type, final Request request, final long timeoutNs) throws InterruptedException
    {
        begin();
        final long startNs = System.nanoTime();
        long ledNs = startNs;
        while (System.nanoTime() - startNs < timeoutNs)
        {
            final Member leader = leader();
            if (leader != null && leader.reply != null)
            {
                return type.cast(leader.reply);
            }
            idle.idle(poll() + sayAll(leader, request));
            if (leader != null && connection.links().isUp(leader.address.memberId()))
            {
                ledNs = System.nanoTime();
            }
            else if (System.nanoTime() - ledNs >= SEARCH_NS)
            {
                // It may be a member that this client was not told of, or be at another address now.
                follow(askAll(SEARCH_NS));
                begin();
                ledNs = System.nanoTime();
            }
        }
        return null;
    }

    /** Asks the member that leads for its status. Returns null if there was none. */
    MemberStatus askLeader(final long timeoutNs) throws InterruptedException
    {
        final long startNs = System.nanoTime();
        MemberStatus status;
        do
        {
            status = askLeader(
                MemberStatus.class, RequestOutbox::sendAskStatus, timeoutNs - (System.nanoTime() - startNs));
        }
        while (status != null && status.role != Role.LEADER.ordinal());
        return status;
    }

    /** Waits until a member leads. Returns false if it does not in time. */
    boolean awaitLeader(final int memberId, final long timeoutNs) throws InterruptedException
    {
        final long startNs = System.nanoTime();
        while (leaderId() != memberId && System.nanoTime() - startNs < timeoutNs)
        {
            idle.idle(poll() + sayAll(null, null));
        }
        return leaderId() == memberId;
    }

    /** The leader at the newest ballot of which a member has told; {@link MemberSet#NOBODY} if none has. */
    int leaderId()
    {
        final long newest = members.stream().mapToLong(member -> member.leaderBallot).max().orElse(Ballot.NONE);
        return newest == Ballot.NONE ? MemberSet.NOBODY : Ballot.memberId(newest);
    }

    /** Null if this is not connected to it. */
    private Member leader()
    {
        final int id = leaderId();
        return id == MemberSet.NOBODY ? null : memberOf[id];
    }

    private void begin()
    {
        nonce++;
        members.forEach(Member::ask);
    }

    private int poll() throws InterruptedException
    {
        if (Thread.interrupted())
        {
            throw new InterruptedException();
        }
        try
        {
            return connection.work() + connection.pollReplies();
        }
        catch (final AgentTerminationException ex)
        {
            if (Thread.interrupted())
            {
                throw new InterruptedException();
            }
            throw ex;
        }
    }

    private int sayAll(final Member asked, final Request request)
    {
        int workCount = 0;
        for (final Member member : members)
        {
            workCount += say(member, member == asked ? request : null);
        }
        return workCount;
    }

    /** Sends a request if it is due; null for none, which keeps the connection. */
    private int say(final Member member, final Request request)
    {
        final int memberId = member.address.memberId();
        final long nowNs = System.nanoTime();
        final long intervalNs = request == null && member.isKnown ? KEEP_ALIVE_NS : REPEAT_NS;
        if (nowNs - member.sentNs < intervalNs || !connection.links().isUp(memberId))
        {
            return 0;
        }
        final boolean isSent = connection.links().sendConnect(memberId) &&
            (request == null || !member.isKnown || request.send(connection.links().outbox(memberId), nonce));
        if (isSent)
        {
            member.sentNs = nowNs;
        }
        return isSent ? 1 : 0;
    }

    /** Connects to the members that the newest answer names. Returns false if this is connected to them already. */
    private boolean follow(final List<Answer> answers)
    {
        final MemberStatus newest = answers.stream().map(Answer::status)
            .filter(status -> status != null && !status.members.isEmpty())
            .max(Comparator.comparingInt(status -> status.epoch)).orElse(null);
        if (newest == null)
        {
            return false;
        }
        final List<MemberAddress> found = new ArrayList<>();
        // Members may know each other by addresses that only they can reach: whoever has answered is asked there again.
        addNew(found, answers, Reach.ANSWERED);
        MemberAddresses.parse(newest.members).forEach(address -> addNew(found, address));
        // It may wait to be admitted.
        addNew(found, answers, Reach.SILENT);
        final MemberAddresses present = MemberAddresses.of(found);
        if (present.toString().equals(config.members().toString()))
        {
            return false;
        }
        close();
        connect(new ClientConfig(present, config.clusterName(), config.responseHost(), config.times(),
            config.maxCommandLength(), config.transport()));
        return true;
    }

    private static void addNew(final List<MemberAddress> all, final List<Answer> answers, final Reach reach)
    {
        answers.stream().filter(answer -> answer.reach() == reach).forEach(answer -> addNew(all, answer.address()));
    }

    private static void addNew(final List<MemberAddress> all, final MemberAddress address)
    {
        if (all.stream().noneMatch(other -> other.memberId() == address.memberId() ||
            other.endpoint().equalsIgnoreCase(address.endpoint())))
        {
            all.add(address);
        }
    }

    /** Tells the members that this client is gone, also if this thread was interrupted. */
    @Override
    public void close()
    {
        final boolean wasInterrupted = Thread.interrupted();
        try
        {
            for (final Member member : members)
            {
                if (connection.links().isUp(member.address.memberId()))
                {
                    connection.links().outbox(member.address.memberId()).sendDisconnect();
                }
            }
            connection.workOut();
        }
        finally
        {
            connection.close();
            if (wasInterrupted)
            {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Takes replies, and who leads. */
    private final class Inbox implements ReplyInbox
    {
        private void reply(final int memberId, final long repliedNonce, final Object reply)
        {
            if (memberOf[memberId] != null && repliedNonce == nonce)
            {
                memberOf[memberId].reply = reply;
                memberOf[memberId].heardNs = System.nanoTime();
            }
        }

        @Override
        public void onMemberState(final int memberId, final MemberState state)
        {
            final Member member = memberOf[memberId];
            if (member != null)
            {
                member.leaderBallot = state.leaderBallot();
                if (!member.isKnown)
                {
                    member.isKnown = true;
                    member.sentNs = LONG_AGO;
                }
            }
        }

        @Override
        public void onStatus(final int memberId, final long repliedNonce, final MemberStatus status)
        {
            final Member member = memberOf[memberId];
            if (member != null && repliedNonce == nonce)
            {
                status.members = member.addresses;
                status.log = member.log;
                status.alarms = member.alarms;
                if (member.cluster != null)
                {
                    status.voters = member.cluster.voters();
                    status.epoch = member.cluster.epoch();
                }
                reply(memberId, repliedNonce, status);
            }
        }

        @Override
        public void onMemberList(final int memberId, final long repliedNonce, final String addresses)
        {
            if (memberOf[memberId] != null)
            {
                memberOf[memberId].addresses = addresses;
            }
        }

        @Override
        public void onLogStatus(final int memberId, final long repliedNonce, final LogStatus log)
        {
            if (memberOf[memberId] != null && repliedNonce == nonce)
            {
                memberOf[memberId].log = log;
            }
        }

        @Override
        public void onAlarm(final int memberId, final long repliedNonce, final Alarm alarm)
        {
            if (memberOf[memberId] != null && repliedNonce == nonce)
            {
                // A query that was repeated is answered twice.
                memberOf[memberId].alarms.removeIf(other -> other.cause().equals(alarm.cause()));
                memberOf[memberId].alarms.add(alarm);
            }
        }

        @Override
        public void onClusterMembers(final int memberId, final ClusterMembers cluster)
        {
            if (memberOf[memberId] != null)
            {
                memberOf[memberId].cluster = cluster;
            }
        }

        @Override
        public void onMemberChanged(
            final int memberId, final long repliedNonce, final long result, final boolean isDecided)
        {
            reply(memberId, repliedNonce, new Changed(result, isDecided));
        }

        @Override
        public void onSnapshotTaken(final int memberId, final long repliedNonce, final SnapshotAnswer answer)
        {
            reply(memberId, repliedNonce, answer);
        }

        @Override
        public void onSavedPosition(
            final int memberId, final long repliedNonce, final SavedPosition position, final long result)
        {
            // A journal that is full now may have room later: the request comes again. With a member that knows no
            // positions, there are none.
            if (result == 0 || result == Proposal.OLDER_MEMBER)
            {
                reply(memberId, repliedNonce, position);
            }
        }
    }
}
