// SPDX-License-Identifier: Apache-2.0
package io.synod.applier;

import java.util.ArrayList;
import java.util.List;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.ControlledMessageHandler;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.ReplicatedStateMachine;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.machine.Applier;
import io.synod.machine.MachineQuery;
import io.synod.transport.client.AnswerLimits;

/**
 * Runs queries on the applier thread, each as soon as the state machine has applied enough of the log. The machine may
 * defer a query, which is then run again when the state changes.
 */
final class MachineQueries
{
    private static final DirectBuffer EMPTY = new UnsafeBuffer(new byte[0]);

    /** How long a query may be deferred. Its client retries after half a second, perhaps on another member. */
    private static final long MAX_DEFERRAL_NS = 300_000_000L;
    /**
     * The minimum pause between two reruns of the deferred queries, however often the state changes. The thread spins
     * during the pause. This minimum does not apply to named logs, where the spinning would occupy a thread that other
     * logs share. They pause only for as long as the last rerun took.
     */
    private static final long INTERVAL_NS = 500_000L;

    /** The limit on the total size of deferred queries. Once it is reached, new queries cannot be deferred. */
    private static final long MAX_BYTES = 4 << 20;

    /** A query that is deferred until the state changes. */
    private record Waiting(long connectionId, long nonce, DirectBuffer text, long sinceNs)
    {
    }

    private final ApplierMailbox mailbox;
    private final Applier applier;
    private final MachineQuery machine;
    private final ControlledMessageHandler onQuery = this::onQuery;
    private final ReplicatedStateMachine.Reply reply = this::reply;
    private final NanoClock clock;
    private final List<Waiting> waiting = new ArrayList<>();
    private long askedThrough;
    private long nextNs;
    private long waitingBytes;
    private long connectionId;
    private long nonce;
    private boolean isAnswered;
    private boolean isAsking;

    MachineQueries(
        final ApplierMailbox mailbox, final Applier applier, final MachineQuery machine, final NanoClock clock)
    {
        this.clock = clock;
        this.mailbox = mailbox;
        this.applier = applier;
        this.machine = machine;
    }

    /**
     * Runs queries. Call this only when commands may be applied, because at other times a snapshot may be reading the
     * live state.
     */
    int work()
    {
        return mailbox.inbox().readQueries(onQuery) + (waiting.isEmpty() ? 0 : askAgain());
    }

    boolean areWaiting()
    {
        return !waiting.isEmpty();
    }

    private ControlledMessageHandler.Action onQuery(
        final int type, final MutableDirectBuffer buffer, final int index, final int length)
    {
        if (buffer.getLong(index) > applier.appliedThrough() || !mailbox.outbox().ensureSpace())
        {
            return ControlledMessageHandler.Action.ABORT;
        }
        final int offset = index + PendingQuery.HEADER_LENGTH;
        final int textLength = length - PendingQuery.HEADER_LENGTH;
        final boolean mayWait = waitingBytes < MAX_BYTES;
        if (!ask(buffer.getLong(index + 8), buffer.getLong(index + 16), buffer, offset, textLength, mayWait))
        {
            waitingBytes += textLength;
            final UnsafeBuffer text = new UnsafeBuffer(new byte[textLength]);
            text.putBytes(0, buffer, offset, textLength);
            waiting.add(new Waiting(connectionId, nonce, text, clock.nanoTime()));
        }
        return ControlledMessageHandler.Action.CONTINUE;
    }

    /** Reruns the deferred queries if the state has changed, and those that have waited long enough. */
    private int askAgain()
    {
        final long nowNs = clock.nanoTime();
        final boolean isChanged = applier.appliedThrough() != askedThrough;
        if (nowNs - nextNs < 0)
        {
            return isChanged ? 1 : 0;
        }
        askedThrough = applier.appliedThrough();
        final int before = waiting.size();
        waiting.removeIf(query -> tryAnswer(query, isChanged, nowNs));
        // Pause at least as long as this rerun took, so that many queries cannot starve the commands.
        final long endNs = clock.nanoTime();
        nextNs = endNs + Math.max(mailbox.isSmall() ? 0 : INTERVAL_NS, endNs - nowNs);
        return before - waiting.size();
    }

    private boolean tryAnswer(final Waiting query, final boolean isChanged, final long nowNs)
    {
        final boolean isLate = nowNs - query.sinceNs >= MAX_DEFERRAL_NS;
        if (!isChanged && !isLate)
        {
            return false;
        }
        if (!mailbox.outbox().ensureSpace())
        {
            // Force another rerun, because this query has not been run against the new state.
            askedThrough = Long.MIN_VALUE;
            return false;
        }
        final int length = query.text.capacity();
        final boolean hasEnded = ask(query.connectionId, query.nonce, query.text, 0, length, !isLate);
        waitingBytes -= hasEnded ? length : 0;
        return hasEnded;
    }

    /** Returns false if the query was deferred. */
    private boolean ask(
        final long newConnectionId,
        final long newNonce,
        final DirectBuffer text,
        final int offset,
        final int length,
        final boolean mayWait)
    {
        connectionId = newConnectionId;
        nonce = newNonce;
        isAnswered = false;
        isAsking = true;
        mailbox.health().queryConnectionId = connectionId;
        mailbox.health().queryNonce = nonce;
        try
        {
            if (!machine.ask(text, offset, length, mayWait, reply) && !isAnswered)
            {
                return false;
            }
            if (!isAnswered)
            {
                reply(EMPTY, 0, 0);
            }
        }
        catch (final Throwable ex)
        {
            mailbox.report(new IllegalStateException("the state machine threw " + ex + " when it was asked", ex));
            if (!isAnswered)
            {
                mailbox.outbox().put(ApplierOutbox.ANSWERED, connectionId, nonce, AnswerLimits.FAILED, EMPTY, 0, 0);
            }
        }
        finally
        {
            isAsking = false;
            mailbox.health().queryNonce = 0;
        }
        return true;
    }

    private void reply(final DirectBuffer buffer, final int offset, final int length)
    {
        if (!isAsking)
        {
            throw new SynodException(Reason.MISUSE, "no query is running: call reply only during onQuery");
        }
        if (isAnswered || length < 0 || length > ReplicatedStateMachine.Reply.MAX_LENGTH)
        {
            throw new IllegalArgumentException("an answer of " + length + " bytes must be the only one, and have " +
                "from 0 to " + ReplicatedStateMachine.Reply.MAX_LENGTH);
        }
        mailbox.outbox().put(ApplierOutbox.ANSWERED, connectionId, nonce, machine.sequence(), buffer, offset, length);
        isAnswered = true;
    }
}
