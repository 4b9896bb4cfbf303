// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

import org.agrona.DirectBuffer;

import io.synod.AnswerHandler;
import io.synod.Appender;
import io.synod.protocol.MemberSet;
import io.synod.transport.client.AnswerLimits;

/**
 * Sends a client's queries to the state machine. A query goes to the leader, or to any member if its consistency level
 * allows. It is retried until it is answered, which is safe because queries are read-only. Single-threaded, with no
 * sockets and no clock.
 */
public final class QueryCore
{
    private static final int MAX_WAITING = 1 << PendingQuery.INDEX_BITS;

    private static final int KEPT_QUERIES = 16;
    private static final long ALL = -1;

    /** After this many retry intervals a query is resent, even if the member is busy sending long answers. */
    private static final int MAX_INTERVALS = 20;
    /** A query that has run for this long is never sent again, because it would block the next member too. */
    private static final long BLOCKING_NS = 2_000_000_000L;

    private final Members members;
    private final MemberLinks links;
    private final int nearest;
    private final long retryIntervalNs;
    /** Indexed by {@link PendingQuery#index}. Grows to the peak number of concurrent queries. */
    private final List<PendingQuery> queries = new ArrayList<>();
    private int waiting;
    /**
     * The number of queries in flight: index 0 for those that any member may answer, index 1 for those that need the
     * leader. They are counted separately, so that long polls, which any member may answer, do not delay the leader's
     * queries.
     */
    private final int[] inFlight = new int[2];
    /** Unsent queries for the leader and for any member. Separate queues, so that neither blocks the other. */
    private final ArrayDeque<PendingQuery> forLeader = new ArrayDeque<>();
    private final ArrayDeque<PendingQuery> forReader = new ArrayDeque<>();
    private final ArrayDeque<PendingQuery> spare = new ArrayDeque<>();
    private final AnswerLengths lengths = AnswerLengths.ofQueries();
    private boolean isPaused;
    private long lastId;
    private long knownChanges;
    private long sweptNs;
    /** Members that have reconnected, and may have lost this client's queries. */
    private long reconnected = MemberSet.EMPTY;
    private int reader = Members.NOBODY;
    private long nowNs;
    private AnswerHandler handler;

    /** {@code nearest} is the preferred member when any will do, or {@link Members#NOBODY}. */
    QueryCore(final Members members, final MemberLinks links, final ClientTimes times, final int nearest)
    {
        this.members = members;
        this.links = links;
        this.nearest = nearest;
        retryIntervalNs = times.retryIntervalNs();
    }

    /** No query is sent while this is paused. */
    void pause(final boolean isPausedNow)
    {
        isPaused = isPausedNow;
    }

    public int waiting()
    {
        return waiting;
    }

    /** As {@link io.synod.Querier#obstacle}. A full journal blocks commands, but not queries. */
    public long obstacle()
    {
        return members.leader() == Members.NOBODY ? members.obstacle() : 0;
    }

    /**
     * Adds a query, and sends it unless others are queued before it.
     *
     * @param leastSequence as {@link io.synod.Consistency#leastSequence}.
     * @param buffer contains the query, which is copied.
     * @return the query id, or a code of {@link Appender}.
     */
    public long ask(final long leastSequence, final DirectBuffer buffer, final int offset, final int length)
    {
        if (spare.isEmpty() && queries.size() == MAX_WAITING)
        {
            return Appender.BACK_PRESSURED;
        }
        final PendingQuery query = spare.isEmpty() ? newQuery() : spare.removeLast();
        query.copyFrom(buffer, offset, length);
        lastId++;
        query.id = lastId;
        query.rank = leastSequence < AnswerLimits.LATEST ? AnswerLimits.LATEST - 1 - leastSequence : -1;
        query.leastSequence = query.rank < 0 ? leastSequence : 0;
        query.sentTo = Members.NOBODY;
        query.isWaiting = true;
        query.isRunning = false;
        waiting++;
        due(query);
        if (members.leader() != Members.NOBODY)
        {
            send(query.isForLeader() ? forLeader : forReader);
        }
        return lastId;
    }

    private PendingQuery newQuery()
    {
        final PendingQuery query = new PendingQuery(queries.size());
        queries.add(query);
        return query;
    }

    private void due(final PendingQuery query)
    {
        query.isDue = true;
        inFlight(query, false);
        (query.isForLeader() ? forLeader : forReader).add(query);
    }

    private void inFlight(final PendingQuery query, final boolean isInFlight)
    {
        inFlight[query.isForLeader() ? 1 : 0] += (isInFlight ? 1 : 0) - (query.isInFlight ? 1 : 0);
        query.isInFlight = isInFlight;
    }

    private void onAnswered(final PendingQuery query)
    {
        inFlight(query, false);
        query.isWaiting = false;
        waiting--;
        if (!query.isDue)
        {
            free(query);
        }
    }

    private void free(final PendingQuery query)
    {
        query.trim();
        spare.add(query);
    }

    /** The number of queries that were ever asked. */
    long askedCount()
    {
        return lastId;
    }

    /** Frees the objects that a burst of queries has left, if none is in use. */
    void trim()
    {
        if (spare.size() == queries.size() && queries.size() > KEPT_QUERIES)
        {
            queries.clear();
            spare.clear();
        }
    }

    void onTime(final long now, final AnswerHandler answerHandler)
    {
        nowNs = now;
        handler = answerHandler;
    }

    int work()
    {
        if (members.changes() != knownChanges || reconnected != MemberSet.EMPTY || nowNs - sweptNs >= retryIntervalNs)
        {
            askAgain();
        }
        return send(forLeader) + send(forReader);
    }

    /** Queues the queries that must be resent: after a leader change, a reconnect or a timeout. */
    private void askAgain()
    {
        final boolean isLeaderNew = members.changes() != knownChanges;
        knownChanges = members.changes();
        sweptNs = nowNs;
        // The handler of a failed query may add another one.
        for (int i = 0; i < queries.size(); i++)
        {
            final PendingQuery query = queries.get(i);
            if (query.isWaiting && !query.isDue && checkOverdue(query, isLeaderNew))
            {
                onOverdue(query);
            }
        }
        reconnected = MemberSet.EMPTY;
    }

    private void onOverdue(final PendingQuery query)
    {
        if (query.isRunning && query.lastRunningNs - query.firstRunningNs >= BLOCKING_NS)
        {
            final long id = query.id;
            onAnswered(query);
            handler.onRefused(id, Appender.QUERY_FAILED);
        }
        else
        {
            query.isRunning = false;
            due(query);
        }
    }

    private boolean checkOverdue(final PendingQuery query, final boolean isLeaderNew)
    {
        if (query.isRunning)
        {
            return nowNs - query.lastRunningNs >= BLOCKING_NS;
        }
        if (query.isForLeader() && isLeaderNew ||
            MemberSet.contains(reconnected, query.sentTo) || !members.isServing(query.sentTo))
        {
            return true;
        }
        if (isAhead(query))
        {
            // The member defers the query until it has the required command, so do not time out.
            query.sentNs = nowNs;
        }
        // While a member sends the parts of long answers, other answers are queued after them, so wait longer.
        final long waitedNs = nowNs - query.sentNs;
        return waitedNs >= retryIntervalNs &&
            (!members.hasSentPart(query.sentTo, retryIntervalNs) || waitedNs >= MAX_INTERVALS * retryIntervalNs);
    }

    /** Whether the query needs a command that is not decided yet, so that no member can answer it now. */
    private boolean isAhead(final PendingQuery query)
    {
        return query.leastSequence > members.decidedSequence();
    }

    private int send(final ArrayDeque<PendingQuery> due)
    {
        int sent = 0;
        // The loop is bounded, because the handler of a rejected query may queue another query immediately.
        for (int left = due.size(); left > 0 && !due.isEmpty() &&
            (!due.peek().isWaiting || hasCapacityFor(due.peek()) && send(due.peek())); left--)
        {
            final PendingQuery query = due.remove();
            query.isDue = false;
            if (!query.isWaiting)
            {
                free(query);
            }
            sent++;
        }
        return sent;
    }

    private boolean hasCapacityFor(final PendingQuery query)
    {
        return !isPaused && (inFlight[query.isForLeader() ? 1 : 0] < lengths.limit() || isAhead(query));
    }

    private boolean send(final PendingQuery query)
    {
        final int to = query.isForLeader() ? members.leader() : reader(query);
        if (to == Members.NOBODY)
        {
            return query.isForLeader() && refuseIfFull(query);
        }
        if (!links.outbox(to).sendAskMachine(
            query.nonce(), query.leastSequence, query.text, 0, query.text.capacity()))
        {
            return false;
        }
        query.sentNs = nowNs;
        query.sentTo = to;
        inFlight(query, !isAhead(query));
        return true;
    }

    private boolean refuseIfFull(final PendingQuery query)
    {
        if (members.obstacle() != Appender.CONNECTION_LIMIT)
        {
            return false;
        }
        onAnswered(query);
        handler.onRefused(query.id, Appender.CONNECTION_LIMIT);
        return true;
    }

    /**
     * Chooses the member for a query. A retry goes to another member, because one that has not answered may lack the
     * required command for a long time.
     */
    private int reader(final PendingQuery query)
    {
        if (query.rank >= 0 && query.sentTo == Members.NOBODY)
        {
            return servingAt(query.rank);
        }
        final int other = query.sentTo == Members.NOBODY ? Members.NOBODY :
            members.nextServing(query.sentTo, members.behind(query.leastSequence) | members.stuck());
        return other == Members.NOBODY ? reader() : other;
    }

    private int servingAt(final long rank)
    {
        int member = members.nextServing(Members.NOBODY, MemberSet.EMPTY);
        for (long i = 0; i < rank; i++)
        {
            member = members.nextServing(member, MemberSet.EMPTY);
        }
        return member;
    }

    private int reader()
    {
        final long stuck = members.stuck();
        if (nearest != Members.NOBODY && members.isServing(nearest) && !MemberSet.contains(stuck, nearest))
        {
            return nearest;
        }
        final long avoided = members.leaderless() | stuck;
        if (reader == Members.NOBODY || !members.isServing(reader) || MemberSet.contains(avoided, reader))
        {
            // Prefer a member with a leader: a long poll on a partitioned member waits until the partition heals.
            final int withLeader = members.nextServing(reader, avoided);
            reader = withLeader == Members.NOBODY ? members.nextServing(reader, MemberSet.EMPTY) : withLeader;
        }
        return reader;
    }

    /** Handles the answer to a query, or its rejection with a code of {@link AnswerLimits}. */
    void onAnswer(
        final long nonce,
        final long result,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        final int index = (int)nonce & MAX_WAITING - 1;
        final PendingQuery query = index < queries.size() ? queries.get(index) : null;
        if (query == null || !query.isWaiting || query.nonce() != nonce)
        {
            // Already answered.
            return;
        }
        if (result == AnswerLimits.RUNNING)
        {
            onRunning(query);
            return;
        }
        if (result == AnswerLimits.AGAIN)
        {
            askAgain(query);
            return;
        }
        final long id = query.id;
        onAnswered(query);
        lengths.add(length);
        if (result >= 0)
        {
            handler.onAnswer(id, result, buffer, offset, length);
        }
        else
        {
            handler.onRefused(id,
                result == AnswerLimits.NO_MACHINE ? Appender.NO_STATE_MACHINE : Appender.QUERY_FAILED);
        }
    }

    private void onRunning(final PendingQuery query)
    {
        query.firstRunningNs = query.isRunning ? query.firstRunningNs : nowNs;
        query.lastRunningNs = nowNs;
        query.isRunning = true;
        // It may never end, and must not keep other queries waiting.
        inFlight(query, false);
    }

    /** Resends a query whose answer the member dropped, because unexpectedly long answers filled its buffer. */
    private void askAgain(final PendingQuery query)
    {
        lengths.add(AnswerLimits.MAX_LENGTH);
        if (!query.isDue)
        {
            query.sentTo = Members.NOBODY;
            due(query);
        }
    }

    /** Moves the queries that any member can answer away from a member that reads its whole state. */
    void onPaused(final int memberId)
    {
        for (final PendingQuery query : queries)
        {
            if (query.isWaiting && !query.isDue && !query.isForLeader() && query.sentTo == memberId)
            {
                due(query);
            }
        }
    }

    void onReconnected(final int memberId)
    {
        reconnected = MemberSet.with(reconnected, memberId);
    }

    /** Called when a new cluster, which knows none of the queries, has replaced the old one. */
    void onClusterReplaced()
    {
        reconnected = ALL;
        // Fail the queries that wait for a sequence, which the new cluster may lack or use for another command.
        for (final PendingQuery query : List.copyOf(queries))
        {
            if (query.isWaiting && query.leastSequence > 0)
            {
                final long id = query.id;
                onAnswered(query);
                handler.onRefused(id, Appender.REPLACED);
            }
        }
    }
}
