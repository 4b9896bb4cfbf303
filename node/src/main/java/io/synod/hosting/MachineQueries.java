// SPDX-License-Identifier: Apache-2.0
package io.synod.hosting;

import java.util.ArrayList;
import java.util.List;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.ControlledMessageHandler;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.ReplicatedStateMachine;
import io.synod.machine.Applier;
import io.synod.machine.MachineQuery;
import io.synod.transport.client.MachineReplies;

/** The applier thread's part of queries: asks the state machine when it has applied enough of the log. */
final class MachineQueries
{
    private static final DirectBuffer NOTHING = new UnsafeBuffer(new byte[0]);

    /** A client asks again after half a second, perhaps another member. */
    private static final long PATIENCE_NS = 300_000_000L;
    /**
     * Between two rounds of those that wait, however much the state changes. The thread spins meanwhile, so named logs,
     * which share one and may wait for each other, pause only for as long as the last round took.
     */
    private static final long INTERVAL_NS = 500_000L;

    /** Of all queries that wait. With more, queries are answered as things are. */
    private static final long MAX_BYTES = 4 << 20;

    /** A query that waits for a change of the state. */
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

    MachineQueries(
        final ApplierMailbox mailbox, final Applier applier, final MachineQuery machine, final NanoClock clock)
    {
        this.clock = clock;
        this.mailbox = mailbox;
        this.applier = applier;
        this.machine = machine;
    }

    /** Call this only when commands may be applied: a snapshot that is being written may share things with answers. */
    int work()
    {
        return mailbox.readQueries(onQuery) + (waiting.isEmpty() ? 0 : askAgain());
    }

    /** Whether a change of the state may be news for somebody. */
    boolean areWaiting()
    {
        return !waiting.isEmpty();
    }

    private ControlledMessageHandler.Action onQuery(
        final int type, final MutableDirectBuffer buffer, final int index, final int length)
    {
        if (buffer.getLong(index) > applier.appliedThrough() || !mailbox.makeRoom())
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

    /** Asks those again that wait for a change, if there is one, or if they have waited long enough. */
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
        // Many queries must not keep the machine from its commands.
        final long endNs = clock.nanoTime();
        nextNs = endNs + Math.max(mailbox.isSmall() ? 0 : INTERVAL_NS, endNs - nowNs);
        return before - waiting.size();
    }

    private boolean tryAnswer(final Waiting query, final boolean isChanged, final long nowNs)
    {
        final boolean isLate = nowNs - query.sinceNs >= PATIENCE_NS;
        if (!isChanged && !isLate)
        {
            return false;
        }
        if (!mailbox.makeRoom())
        {
            // For this one it is still to come.
            askedThrough = Long.MIN_VALUE;
            return false;
        }
        final int length = query.text.capacity();
        final boolean hasEnded = ask(query.connectionId, query.nonce, query.text, 0, length, !isLate);
        waitingBytes -= hasEnded ? length : 0;
        return hasEnded;
    }

    /** Returns false if the query waits for a change. */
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
        try
        {
            if (!mayWait)
            {
                machine.ask(text, offset, length, reply);
            }
            else if (!machine.askOrWait(text, offset, length, reply) && !isAnswered)
            {
                return false;
            }
            if (!isAnswered)
            {
                reply(NOTHING, 0, 0);
            }
        }
        catch (final Throwable ex)
        {
            mailbox.report(new IllegalStateException("the state machine threw " + ex + " when it was asked", ex));
            if (!isAnswered)
            {
                mailbox.putReply(connectionId, nonce, MachineReplies.FAILED, NOTHING, 0, 0);
            }
        }
        return true;
    }

    private void reply(final DirectBuffer buffer, final int offset, final int length)
    {
        if (isAnswered || length < 0 || length > ReplicatedStateMachine.Reply.MAX_LENGTH)
        {
            throw new IllegalArgumentException("an answer of " + length + " bytes must be the only one, and have " +
                "from 0 to " + ReplicatedStateMachine.Reply.MAX_LENGTH);
        }
        mailbox.putReply(connectionId, nonce, machine.sequence(), buffer, offset, length);
        isAnswered = true;
    }
}
