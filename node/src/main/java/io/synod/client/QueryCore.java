// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.AnswerHandler;
import io.synod.Appender;
import io.synod.annotation.Internal;
import io.synod.protocol.MemberSet;
import io.synod.transport.client.MachineReplies;

/**
 * The queries of a client to the state machine. Asks the leader, or any member if that will do, and again until there
 * is an answer: a query changes nothing. One thread; no sockets and no clock.
 */
@Internal
public final class QueryCore
{
    private static final int MAX_WAITING = 1 << PendingQuery.PLACE_BITS;

    private static final long ALL = -1;

    /** So many retry intervals after it was sent, a query is asked again though the member sends long answers. */
    private static final int MAX_INTERVALS = 20;

    private final Members members;
    private final MemberLinks links;
    private final int nearest;
    private final long retryIntervalNs;
    /** By their places. It grows to what was needed at once so far. */
    private final List<PendingQuery> queries = new ArrayList<>();
    private int waiting;
    /** Queries that members have: for any of them, and for the leader. Those that wait for news hold up no reads. */
    private final int[] underWay = new int[2];
    /** To be sent to the leader, and to any member: those for one do not wait for the other. */
    private final ArrayDeque<PendingQuery> forLeader = new ArrayDeque<>();
    private final ArrayDeque<PendingQuery> forReader = new ArrayDeque<>();
    private final ArrayDeque<PendingQuery> spare = new ArrayDeque<>();
    private final ReplyLengths lengths = ReplyLengths.ofQueries();
    private long lastId;
    private long knownChanges;
    private long sweptNs;
    /** Members that serve this client again: they may have forgotten its queries. */
    private long returned = MemberSet.EMPTY;
    private int reader = Members.NOBODY;
    private long nowNs;
    /** What the handler gets: ends where the answer does, and is empty after the call. */
    private final UnsafeBuffer answer = new UnsafeBuffer(0, 0);
    private AnswerHandler handler;

    /**
     * Starts without queries.
     *
     * @param nearest the member to ask if any will do; {@link Members#NOBODY} if all are alike.
     */
    QueryCore(final Members members, final MemberLinks links, final ClientTimes times, final int nearest)
    {
        this.members = members;
        this.links = links;
        this.nearest = nearest;
        retryIntervalNs = times.retryIntervalNs();
    }

    public int waiting()
    {
        return waiting;
    }

    /** As {@link io.synod.Querier#obstacle}. A full journal takes no commands, but queries. */
    public long obstacle()
    {
        return members.leader() == Members.NOBODY ? members.obstacle() : 0;
    }

    /**
     * Takes a query, and sends it unless others wait.
     *
     * @param leastSequence as {@link io.synod.Consistency#leastSequence}.
     * @param buffer        with the text; copied.
     * @return its number, or a code of {@link Appender}.
     */
    public long ask(final long leastSequence, final DirectBuffer buffer, final int offset, final int length)
    {
        if (spare.isEmpty() && queries.size() == MAX_WAITING)
        {
            return Appender.BACK_PRESSURED;
        }
        final PendingQuery query = spare.isEmpty() ? newQuery() : spare.removeLast();
        query.take(buffer, offset, length);
        lastId++;
        query.id = lastId;
        query.leastSequence = leastSequence;
        query.sentTo = Members.NOBODY;
        query.isWaiting = true;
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
        underWay(query, false);
        (query.isForLeader() ? forLeader : forReader).add(query);
    }

    private void underWay(final PendingQuery query, final boolean isUnderWay)
    {
        underWay[query.isForLeader() ? 1 : 0] += (isUnderWay ? 1 : 0) - (query.isUnderWay ? 1 : 0);
        query.isUnderWay = isUnderWay;
    }

    private void onAnswered(final PendingQuery query)
    {
        underWay(query, false);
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

    void onTime(final long now, final AnswerHandler answerHandler)
    {
        nowNs = now;
        handler = answerHandler;
    }

    /** Sends what is due. */
    int work()
    {
        if (members.changes() != knownChanges || returned != MemberSet.EMPTY || nowNs - sweptNs >= retryIntervalNs)
        {
            askAgain();
        }
        return send(forLeader) + send(forReader);
    }

    /** Another leader answers at once; others may have lost the query, or the answer. */
    private void askAgain()
    {
        final boolean isLeaderNew = members.changes() != knownChanges;
        knownChanges = members.changes();
        sweptNs = nowNs;
        for (final PendingQuery query : queries)
        {
            if (query.isWaiting && !query.isDue && checkOverdue(query, isLeaderNew))
            {
                due(query);
            }
        }
        returned = MemberSet.EMPTY;
    }

    private boolean checkOverdue(final PendingQuery query, final boolean isLeaderNew)
    {
        if (query.isForLeader() && isLeaderNew ||
            MemberSet.contains(returned, query.sentTo) || !members.isServing(query.sentTo))
        {
            return true;
        }
        if (isAhead(query))
        {
            // The member keeps the query until then.
            query.sentNs = nowNs;
        }
        // While a member sends parts of long answers, the other answers wait behind them.
        final long waitedNs = nowNs - query.sentNs;
        return waitedNs >= retryIntervalNs &&
            (!members.hasSentPart(query.sentTo, retryIntervalNs) || waitedNs >= MAX_INTERVALS * retryIntervalNs);
    }

    /** Whether it is for a command that does not exist yet, so that nobody can answer now. */
    private boolean isAhead(final PendingQuery query)
    {
        return query.leastSequence > members.decidedSequence();
    }

    private int send(final ArrayDeque<PendingQuery> due)
    {
        int sent = 0;
        // Whoever is refused may ask again at once: that query waits for the next turn.
        for (int left = due.size(); left > 0 && !due.isEmpty() &&
            (!due.peek().isWaiting || hasRoomFor(due.peek()) && send(due.peek())); left--)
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

    private boolean hasRoomFor(final PendingQuery query)
    {
        return underWay[query.isForLeader() ? 1 : 0] < lengths.limit() || isAhead(query);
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
        underWay(query, !isAhead(query));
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

    /** A member that has not answered may lack the command that the query needs, for long: ask another one. */
    private int reader(final PendingQuery query)
    {
        final int other = query.sentTo == Members.NOBODY ? Members.NOBODY :
            members.nextServing(query.sentTo, members.behind(query.leastSequence));
        return other == Members.NOBODY ? reader() : other;
    }

    private int reader()
    {
        if (nearest != Members.NOBODY && members.isServing(nearest))
        {
            return nearest;
        }
        final long leaderless = members.leaderless();
        if (reader == Members.NOBODY || !members.isServing(reader) || MemberSet.contains(leaderless, reader))
        {
            // Whoever asks a member that is cut off from the others for news would wait as long as it is.
            final int led = members.nextServing(reader, leaderless);
            reader = led == Members.NOBODY ? members.nextServing(reader, MemberSet.EMPTY) : led;
        }
        return reader;
    }

    /** The machine has answered a query, or a member has refused it with a code of {@link MachineReplies}. */
    void onAnswer(
        final long nonce,
        final long result,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        final int place = (int)nonce & MAX_WAITING - 1;
        final PendingQuery query = place < queries.size() ? queries.get(place) : null;
        if (query == null || !query.isWaiting || query.nonce() != nonce)
        {
            // It was answered before.
            return;
        }
        if (result == MachineReplies.AGAIN)
        {
            askAgain(query);
            return;
        }
        final long id = query.id;
        onAnswered(query);
        lengths.add(length);
        if (result >= 0)
        {
            answer.wrap(buffer, 0, offset + length);
            handler.onAnswer(id, result, answer, offset, length);
            answer.wrap(answer, 0, 0);
        }
        else
        {
            handler.onRefused(id,
                result == MachineReplies.NO_MACHINE ? Appender.NO_STATE_MACHINE : Appender.QUERY_FAILED);
        }
    }

    /** Answers were suddenly long, and so many that the member had no room for this one. */
    private void askAgain(final PendingQuery query)
    {
        lengths.add(MachineReplies.MAX_LENGTH);
        if (!query.isDue)
        {
            query.sentTo = Members.NOBODY;
            due(query);
        }
    }

    /** A member serves this client again: it may have forgotten its queries. */
    void onReturned(final int memberId)
    {
        returned = MemberSet.with(returned, memberId);
    }

    /** Another cluster at the same addresses knows none of the queries. */
    void onClusterReplaced()
    {
        returned = ALL;
        refuseThoseForCommands();
    }

    /** The new cluster may never have the commands that they wait for, or others by the same sequences. */
    private void refuseThoseForCommands()
    {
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
