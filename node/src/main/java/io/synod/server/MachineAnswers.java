// SPDX-License-Identifier: Apache-2.0
package io.synod.server;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.protocol.Role;
import io.synod.replica.Replica;
import io.synod.transport.client.AnswerLimits;
import io.synod.transport.client.AnswerPart;

/** Sends the state machine's replies and query answers to clients, in a form that each client's release can read. */
public final class MachineAnswers
{
    private static final DirectBuffer EMPTY = new UnsafeBuffer(new byte[0]);

    private final Replica replica;
    private final ConnectionTable connections;
    private final MemberServices services;

    MachineAnswers(final Replica replica, final ConnectionTable connections, final MemberServices services)
    {
        this.replica = replica;
        this.connections = connections;
        this.services = services;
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
        if (!answer(connection, nonce, AnswerPart.QUERY, result, buffer, offset, length) &&
            !needsSubstituteCodes(connection))
        {
            // Tell the client to ask again. This code is queued after the answers that have filled the queue.
            answer(connection, nonce, AnswerPart.QUERY, AnswerLimits.AGAIN, buffer, offset, 0);
        }
    }

    /** Tells a client that its query is running. Under back pressure the message is dropped, so repeat the call. */
    public void onQueryRunning(final long connectionId, final long nonce)
    {
        final Connection connection = connections.find(connectionId);
        if (connection != null && connection.version >= AnswerLimits.SKIPS_SINCE_VERSION)
        {
            connection.answers.sendMachineAnswer(nonce, AnswerLimits.RUNNING, EMPTY, 0, 0);
        }
    }

    /**
     * Sends or queues an answer of the state machine. Returns false if the client's queue is full. A client of an
     * earlier release that cannot receive the answer gets an error code instead.
     */
    private boolean answer(
        final Connection connection,
        final long source,
        final long requestId,
        final long result,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        if (connection == null)
        {
            return true;
        }
        if (result == AnswerLimits.SKIPPED && connection.version < AnswerLimits.SKIPS_SINCE_VERSION)
        {
            return answer(connection, source, requestId, WaitingAnswers.LOST, buffer, offset, 0);
        }
        final boolean isTooLong = length > AnswerLimits.MAX_PART_LENGTH;
        final boolean isLost = requestId != AnswerPart.QUERY && result == WaitingAnswers.LOST;
        if (!needsSubstituteCodes(connection) || !isTooLong && !isLost)
        {
            return connections.answer(connection, source, requestId, result, buffer, offset, length);
        }
        if (isTooLong)
        {
            services.onAnswerTooLong();
        }
        final long code = requestId == AnswerPart.QUERY ? AnswerLimits.FAILED : AnswerLimits.NO_MACHINE;
        // Send nothing to a client of protocol version 0: it cannot decode the code, and waits for no answers.
        return connection.version == 0 ||
            connections.answer(connection, source, AnswerPart.QUERY, code, buffer, offset, 0);
    }

    /** Whether a client has no messages for long or lost results, so that other error codes must stand for them. */
    private static boolean needsSubstituteCodes(final Connection connection)
    {
        return connection.version < AnswerLimits.PARTS_SINCE_VERSION;
    }
}
