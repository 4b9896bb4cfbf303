// SPDX-License-Identifier: Apache-2.0
package io.synod.server;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.protocol.Role;
import io.synod.replica.Replica;
import io.synod.transport.client.AnswerLimits;
import io.synod.transport.client.AnswerPart;

/** Sends the state machine's replies and query answers to clients. */
public final class MachineAnswers
{
    private static final DirectBuffer EMPTY = new UnsafeBuffer(new byte[0]);

    private final Replica replica;
    private final ConnectionTable connections;

    MachineAnswers(final Replica replica, final ConnectionTable connections)
    {
        this.replica = replica;
        this.connections = connections;
    }

    /**
     * Sends the state machine's reply to the client, if it is connected to this member. Queues it under back pressure.
     *
     * @param sequence the command's sequence; 0 if the replies up to this request are lost.
     * @param buffer   contains the reply, which is copied before the call returns. A reply longer than {@link
     *                 AnswerLimits#MAX_PART_LENGTH} is not copied, and must never change.
     * @param length   the reply's length; may be 0.
     * @return false if the client's queue is full. The caller must then offer the same reply again before it applies
     *     the next command.
     */
    public boolean onResult(
        final long sessionId,
        final long requestId,
        final long sequence,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        return replica.role() != Role.LEADER ||
            answer(connections.ofSession(sessionId), sessionId, requestId, sequence, buffer, offset, length);
    }

    /**
     * Sends the state machine's answer to a query. If the client is gone or its queue is full, the answer is dropped,
     * and the client asks again.
     *
     * @param result the last applied sequence, or a code of {@link AnswerLimits}.
     * @param buffer contains the answer, as in {@link #onResult}.
     */
    public void onMachineAnswer(
        final long connectionId,
        final long nonce,
        final long result,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        final Connection connection = connections.find(connectionId);
        if (!answer(connection, nonce, AnswerPart.QUERY, result, buffer, offset, length))
        {
            // Tell the client to ask again. This code is queued after the answers that have filled the queue.
            answer(connection, nonce, AnswerPart.QUERY, AnswerLimits.AGAIN, buffer, offset, 0);
        }
    }

    /** Tells a client that its query is running. Under back pressure the message is dropped, so repeat the call. */
    public void onQueryRunning(final long connectionId, final long nonce)
    {
        final Connection connection = connections.find(connectionId);
        if (connection != null)
        {
            connection.answers.sendMachineAnswer(nonce, AnswerLimits.RUNNING, EMPTY, 0, 0);
        }
    }

    /** Tells a client that its commands get no replies. Under back pressure that is dropped, and it asks again. */
    public void onNoMachine(final long connectionId, final long sessionId)
    {
        final Connection connection = connections.find(connectionId);
        if (connection != null)
        {
            connection.answers.sendNoMachine(sessionId);
        }
    }

    /** Sends or queues an answer of the state machine. Returns false if the client's queue is full. */
    private boolean answer(
        final Connection connection,
        final long source,
        final long requestId,
        final long result,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        return connection == null || connections.answer(connection, source, requestId, result, buffer, offset, length);
    }
}
