// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;

import io.synod.client.AdminRequests;
import io.synod.client.AdminRequests.Sender;
import io.synod.client.Members;
import io.synod.client.loop.AdminCall;
import io.synod.client.loop.RemoteClient;
import io.synod.node.ClusterAdmin.Answer;
import io.synod.node.ClusterAdmin.Reach;
import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;
import io.synod.transport.aeron.MemberAddress;
import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.client.RequestOutbox;
import io.synod.transport.client.SnapshotAnswer;
import io.synod.transport.client.SnapshotOutcome;

/** Sends a {@link ClusterAdmin}'s requests to the members, and blocks until they respond. Not thread-safe. */
final class AdminCalls implements AutoCloseable
{
    private static final long REPEAT_NS = 100_000_000L;

    /** How long the known members may be without a leader before the client searches for other members. */
    private static final long SEARCH_NS = 700_000_000L;

    private final AdminPoller poller;
    /** Removed members that are still on the connection, if it is shared with a log. Calls do not wait for them. */
    private long removed = MemberSet.EMPTY;

    // Written by the loop, during a call.

    private volatile ClientConfig config;
    /** When the call began, or last made progress. */
    private long sinceNs;

    AdminCalls(final ClientConfig config, final AdminPoller poller)
    {
        this.config = config;
        this.poller = poller;
    }

    AdminCalls(final ClientConfig config)
    {
        this(config, new AdminPoller.Dedicated(config));
    }

    /** The configuration, with the members to which the client is currently connected. */
    ClientConfig config()
    {
        return config;
    }

    private void run(final Consumer<AdminRequests> begin, final Predicate<RemoteClient> isOver)
        throws InterruptedException
    {
        poller.run(new AdminCall(begin.andThen(requests -> sinceNs = System.nanoTime()), isOver));
    }

    private boolean hasWaited(final long durationNs)
    {
        return System.nanoTime() - sinceNs >= durationNs;
    }

    private static boolean hasReply(final RemoteClient client)
    {
        return !client.core().admin().isWaiting();
    }

    /** Asks all members for their status. Returns one answer for each, in the order of their ids. */
    List<Answer> askAll(final long timeoutNs) throws InterruptedException
    {
        final Map<Integer, MemberStatus> statuses = new HashMap<>();
        final List<Answer> answers = new ArrayList<>();
        run(requests -> requests.ask(AdminRequests.ALL, REPEAT_NS, RequestOutbox::sendAskStatus, MemberStatus.class,
            (memberId, status) ->
            {
                statuses.put(memberId, status);
                return true;
            }), client ->
            {
                final boolean isOver = hasWaited(timeoutNs) ||
                    (client.addresses().members() & ~removed & ~idsOf(statuses)) == MemberSet.EMPTY;
                if (isOver)
                {
                    config = config.withMembers(client.addresses());
                    config.members().forEach(address ->
                        answers.add(answerOf(address, statuses.get(address.memberId()), client.core().members())));
                }
                return isOver;
            });
        return answers;
    }

    /** Sends a request to all members. Returns the replies that have arrived in time, by member id. */
    <T> SortedMap<Integer, T> askEach(final Sender request, final Class<T> type, final long timeoutNs)
        throws InterruptedException
    {
        final SortedMap<Integer, T> replies = new TreeMap<>();
        run(requests -> requests.ask(AdminRequests.ALL, REPEAT_NS, request, type, (memberId, reply) ->
        {
            replies.put(memberId, reply);
            return true;
        }), client -> hasReply(client) || hasWaited(timeoutNs));
        return replies;
    }

    private static long idsOf(final Map<Integer, MemberStatus> statuses)
    {
        return statuses.keySet().stream().reduce(MemberSet.EMPTY, MemberSet::with, (one, other) -> one | other);
    }

    private static Answer answerOf(final MemberAddress address, final MemberStatus status, final Members members)
    {
        final Reach unanswered = members.isOutdated(address.memberId()) ? Reach.OUTDATED :
            members.isUp(address.memberId()) ? Reach.SILENT : Reach.NOBODY;
        return new Answer(address, status == null ? unanswered : Reach.ANSWERED, status);
    }

    /** Like {@link #askAll}, but follows a membership change that an answer reports, and asks the current members. */
    List<Answer> askPresent(final long timeoutNs) throws InterruptedException
    {
        final List<Answer> answers = askAll(timeoutNs);
        return follow(answers) ? askAll(timeoutNs) :
            answers.stream().filter(answer -> config.members().contains(answer.address().memberId())).toList();
    }

    /**
     * Repeats a request to one member until a reply satisfies {@code isLast}, or the member is silent for {@code
     * silenceNs}. Returns the newest reply; null if there was none.
     */
    <T> T ask(
        final int memberId, final Sender request, final Class<T> type, final Predicate<T> isLast, final long silenceNs)
        throws InterruptedException
    {
        if (memberId < 0 || memberId > Ballot.MAX_MEMBER_ID)
        {
            throw new IllegalArgumentException("memberId=" + memberId + " must be from 0 to " + Ballot.MAX_MEMBER_ID);
        }
        final AtomicReference<T> newest = new AtomicReference<>();
        run(requests -> requests.ask(memberId, REPEAT_NS, request, type, (from, reply) ->
        {
            sinceNs = System.nanoTime();
            newest.set(reply);
            return isLast.test(reply);
        }), client -> hasReply(client) || hasWaited(silenceNs));
        return newest.get();
    }

    /** Asks a member for a snapshot. Waits until it is written or the member is silent. Returns the last reply. */
    SnapshotAnswer askForSnapshot(final int memberId, final long silenceNs) throws InterruptedException
    {
        return ask(memberId, RequestOutbox::sendTakeSnapshot, SnapshotAnswer.class,
            snapshot -> snapshot.outcome() != SnapshotOutcome.UNDER_WAY, silenceNs);
    }

    /** Asks the current leader, following leader changes. Returns null if no acceptable reply arrives in time. */
    <T> T askLeader(final Sender request, final Class<T> type, final Predicate<T> isAcceptable, final long timeoutNs)
        throws InterruptedException
    {
        final long startNs = System.nanoTime();
        final AtomicReference<T> taken = new AtomicReference<>();
        while (true)
        {
            run(requests -> requests.ask(AdminRequests.LEADER, REPEAT_NS, request, type,
                (from, reply) -> isAcceptable.test(reply) && taken.compareAndSet(null, reply)),
                client -> hasReply(client) || System.nanoTime() - startNs >= timeoutNs || checkLeaderMissing(client));
            if (taken.get() != null || System.nanoTime() - startNs >= timeoutNs)
            {
                return taken.get();
            }
            // The leader may be a member that this client does not know, or may have moved.
            follow(askAll(SEARCH_NS));
        }
    }

    private boolean checkLeaderMissing(final RemoteClient client)
    {
        final Members members = client.core().members();
        if (members.isUp(members.newestLeader()))
        {
            sinceNs = System.nanoTime();
        }
        return hasWaited(SEARCH_NS);
    }

    /** Asks the leader for its status. Returns null if there was no leader. */
    MemberStatus askLeader(final long timeoutNs) throws InterruptedException
    {
        return askLeader(RequestOutbox::sendAskStatus, MemberStatus.class,
            status -> status.role() == MemberStatus.Role.LEADER, timeoutNs);
    }

    /** Waits until a member leads. Members announce a new leader without being asked. Returns false on timeout. */
    boolean awaitLeader(final int memberId, final long timeoutNs) throws InterruptedException
    {
        final AtomicBoolean leads = new AtomicBoolean();
        run(AdminRequests::cancel, client ->
        {
            leads.set(client.core().members().newestLeader() == memberId);
            return leads.get() || hasWaited(timeoutNs);
        });
        return leads.get();
    }

    /**
     * Adopts the newest membership that the answers report. Returns true if the caller must ask again, because the last
     * round did not ask or wait for every member of that membership.
     */
    private boolean follow(final List<Answer> answers)
    {
        final MemberAddresses current = currentMembers(answers);
        final boolean isNew = !current.toString().equals(config.members().toString()) && poller.tryConnect(current);
        final boolean isBack = (removed & current.members()) != MemberSet.EMPTY;
        removed = isNew ? MemberSet.EMPTY : config.members().members() & ~current.members();
        config = config.withMembers(current);
        return isNew || isBack;
    }

    private MemberAddresses currentMembers(final List<Answer> answers)
    {
        final MemberStatus newest = answers.stream().map(Answer::status)
            .filter(status -> status != null && !status.members.isEmpty())
            .max(Comparator.comparingInt(status -> status.epoch)).orElse(null);
        if (newest == null)
        {
            return config.members();
        }
        final List<MemberAddress> found = new ArrayList<>();
        // Members may use addresses that only they can reach, so keep the address at which a member answered.
        addNew(found, answers, Reach.ANSWERED);
        MemberAddresses.parse(newest.members).forEach(address -> addNew(found, address));
        // Keep silent nodes too, because they may be waiting to be admitted.
        addNew(found, answers, Reach.SILENT);
        addNew(found, answers, Reach.OUTDATED);
        return MemberAddresses.of(found);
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

    @Override
    public void close()
    {
        poller.close();
    }
}
