// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongToIntFunction;

import io.synod.Consistency;

/**
 * Checks clients' results against the log: each command appears once, its result is the state machine's, and it is
 * ordered after every command that had completed before it was sent. Each request is identified by a {@link Name}.
 */
final class Clients
{
    private static final class Request
    {
        private final ByteBuffer bytes;
        /** Null for a command. */
        private final Consistency consistency;
        /**
         * For a command, the highest sequence known to any client when the command was sent. For a query, the highest
         * sequence that any member knew to be decided when the query was sent. That bound is stricter than necessary,
         * because clients may not know the sequence yet, and so it finds bugs sooner.
         */
        private long knownBefore;
        private long sequence;
        private boolean isAnswered;
        /** Whether a restore has discarded the command, because it was appended after the backup was taken. */
        private boolean isLost;

        private Request(final byte[] bytes, final Consistency consistency, final long knownBefore)
        {
            this.bytes = ByteBuffer.wrap(bytes);
            this.consistency = consistency;
            this.knownBefore = knownBefore;
        }

        private boolean isQuery()
        {
            return consistency != null;
        }

        /** The lowest sequence that the state machine must have applied before it answers this query. */
        private long leastSequence()
        {
            return consistency == Consistency.LINEARIZABLE ? knownBefore : consistency.leastSequence();
        }
    }

    /** A session, and how many of its commands are in the log. */
    private static final class Session
    {
        private final int client;
        private final LongToIntFunction numbers;
        private long commands;

        private Session(final int client, final LongToIntFunction numbers)
        {
            this.client = client;
            this.numbers = numbers;
        }
    }

    private record Answered(ByteBuffer query, long sequence, ByteBuffer answer)
    {
    }

    private final Workload workload;
    private final Map<Name, Request> requests = new HashMap<>();
    private final Map<Long, Session> sessions = new HashMap<>();
    /** The names of the commands, in log order. */
    private final List<Name> order = new ArrayList<>();
    /** The session of each command in {@link #order}. */
    private final List<Session> sessionOf = new ArrayList<>();
    private final List<ByteBuffer> answers = new ArrayList<>();
    /** The sequence of each command in {@link #order}. */
    private final Map<Name, Integer> inOrder = new HashMap<>();
    private final Set<Answered> answered = new HashSet<>();
    /** The markers that replace commands in the log when the state machine's limit refuses them. */
    private final Set<ByteBuffer> refusals = new HashSet<>();
    private long known;

    Clients(final Workload workload)
    {
        this.workload = workload;
    }

    void onSession(final int client, final long sessionId, final LongToIntFunction numbers)
    {
        sessions.put(sessionId, new Session(client, numbers));
    }

    /** Records a marker that a leader writes instead of a command that exceeds the state machine's limit. */
    void onRefusal(final ByteBuffer refusal)
    {
        refusals.add(refusal);
    }

    Name place(final Event command)
    {
        final Session session = sessions.get(command.sessionId());
        check(session != null, "a command is in the log that no client has sent", null);
        session.commands++;
        final Name name = new Name(session.client, session.numbers.applyAsInt(session.commands));
        check(inOrder.put(name, order.size() + 1) == null, "a command is applied twice", name);
        final ByteBuffer bytes = ByteBuffer.wrap(command.bytes().byteArray());
        check(requests.get(name).bytes.equals(bytes) || refusals.contains(bytes),
            "a command in the log differs from what its client sent", name);
        order.add(name);
        sessionOf.add(session);
        return name;
    }

    void onApplied(final ByteBuffer answer)
    {
        answers.add(answer == null ? ByteBuffer.allocate(0) : answer);
    }

    /** Returns the name of the command at a sequence; null if no such command is known yet. */
    Name at(final long sequence)
    {
        return sequence > order.size() ? null : order.get((int)sequence - 1);
    }

    /** Records a query's answer, which is null if the state machine has thrown an exception or deferred the query. */
    void onQueryAnswered(final ByteBuffer query, final long sequence, final ByteBuffer answer)
    {
        answered.add(new Answered(query, sequence, answer));
    }

    /** Handles a restore from a backup: forgets the commands after {@code throughSequence}, even acknowledged ones. */
    void restore(final long throughSequence)
    {
        while (order.size() > throughSequence)
        {
            final Name last = order.remove(order.size() - 1);
            sessionOf.remove(order.size()).commands--;
            answers.remove(order.size());
            inOrder.remove(last);
            requests.get(last).isLost = true;
        }
        known = Math.min(known, throughSequence);
        requests.values().forEach(each ->
        {
            each.knownBefore = Math.min(each.knownBefore, throughSequence);
            each.isLost |= each.sequence > throughSequence;
        });
    }

    long lastKnown()
    {
        return known;
    }

    void onCommand(final Name name, final byte[] command)
    {
        requests.put(name, new Request(command, null, known));
    }

    void onQuery(final Name name, final byte[] query, final Consistency consistency)
    {
        requests.put(name, new Request(query, consistency, Math.max(known, order.size())));
    }

    void onAcknowledged(final Name name, final long sequence)
    {
        final Request command = requests.get(name);
        if (command.isLost)
        {
            return;
        }
        check(command.sequence == 0 || command.sequence == sequence,
            "a client received two different sequences for one command",
            name);
        check(sequence > command.knownBefore,
            "a command is ordered before one that had completed when it was sent", name);
        command.sequence = sequence;
        known = Math.max(known, sequence);
    }

    /** Finds the sequence that a command's future does not report, or else one that {@link #onAnswer} rejects. */
    long sequenceOf(final Name name)
    {
        return inOrder.getOrDefault(name, order.size() + 1);
    }

    void onAnswer(final Name name, final long sequence, final byte[] answer)
    {
        final Request query = requests.get(name);
        check(!query.isAnswered, "a client received two results", name);
        query.isAnswered = true;
        if (query.isLost)
        {
            return;
        }
        if (query.isQuery())
        {
            check(sequence >= query.leastSequence(), "a query was served from a stale state", name);
            check(answered.contains(new Answered(query.bytes, sequence, ByteBuffer.wrap(answer))),
                "a client received a result that differs from the state machine's", name);
            // An answer from before a restore may still have been in flight.
            known = Math.max(known, Math.min(sequence, order.size()));
        }
        else
        {
            onAcknowledged(name, sequence);
            check(sequence <= answers.size() && name.equals(at(sequence)) &&
                answers.get((int)sequence - 1).equals(ByteBuffer.wrap(answer)),
                "a client received a result that differs from the state machine's", name);
        }
    }

    void checkEnd()
    {
        requests.forEach((name, command) -> check(
            command.sequence == 0 || command.isQuery() || command.isLost ||
                command.sequence <= order.size() && name.equals(at(command.sequence)),
            "an acknowledged command is not at its acknowledged sequence", name));
    }

    String describe(final Name name)
    {
        return (requests.get(name).isQuery() ? "query " : "command ") + name.number() + " of " +
            workload.who(name.client()) + " (" + textOf(name) + ")";
    }

    String textOf(final Name name)
    {
        final Request what = requests.get(name);
        return what.isQuery() ? Texts.ofBytes(what.bytes.array()) : workload.text().apply(what.bytes.array());
    }

    private void check(final boolean holds, final String what, final Name name)
    {
        if (!holds)
        {
            throw new Failure("bug in Synod: " + what, name == null ? "" : ": " + describe(name), null);
        }
    }
}
