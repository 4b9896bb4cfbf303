// SPDX-License-Identifier: Apache-2.0
package io.synod;

import org.agrona.DirectBuffer;

import io.synod.failure.Reason;

/**
 * Receives the outcome of each request. {@link Appender#poll} calls it in request order.
 * <p>
 * The methods for failures throw by default, and so does the poll. The next poll continues with the next outcome.
 */
@FunctionalInterface
public interface AckHandler
{
    /**
     * Called when a command is permanently in the log.
     *
     * @param requestId  the id that {@link Appender#offer} returned.
     * @param sequence   the command's position in the log. Sequences start at 1 and have no gaps across all clients, so
     *                   they can serve as fencing tokens.
     * @param durability how durably a quorum of members had stored the command when it was acknowledged.
     */
    void onAck(long requestId, long sequence, Acknowledged durability);

    /**
     * Called when the outcome of a command is unknown, because its session closed before it was acknowledged. The
     * command is in the log either once or not at all, and that does not change later. The commands that were offered
     * before this call, but not sent, are refused with {@link Appender#AFTER_GAP}.
     *
     * @param requestId the id that {@link Appender#offer} returned.
     */
    default void onUnknown(final long requestId)
    {
        throw new UnknownOutcomeException("request " + requestId + ": " + Appender.describe(Appender.UNKNOWN));
    }

    /**
     * Called when a command is rejected: it is not in the log and never will be.
     *
     * @param requestId the id that {@link Appender#offer} returned.
     * @param reason    {@link Appender#TOO_LONG} if a new leader has a lower limit, or one of the codes from
     *                  {@link Appender#CONFLICT} to {@link Appender#LIMIT_REACHED}.
     */
    default void onRefused(final long requestId, final long reason)
    {
        throw SynodException.of(reason);
    }

    /**
     * Called when a command is rejected, and the log has the state machine's {@linkplain StateLimit substitute} in its
     * place. {@link #onResult} gets the response to the substitute. By default, this calls {@link #onRefused}.
     *
     * @param sequence the substitute's sequence.
     * @param reason   {@link Appender#NOT_PERMITTED} or {@link Appender#LIMIT_REACHED}.
     */
    default void onReplaced(final long requestId, final long sequence, final long reason)
    {
        onRefused(requestId, reason);
    }

    /**
     * Called when a conditional append has lost: it is not in the log and never will be. By default, this calls
     * {@link #onRefused} with {@link Appender#CONFLICT}.
     *
     * @param sequence the sequence of the latest command that violated the condition.
     */
    default void onConflict(final long requestId, final long sequence)
    {
        onRefused(requestId, Appender.CONFLICT);
    }

    /**
     * Called when a command is in the log, but its result will not arrive. This applies only to appenders from
     * {@link OrderedLog#newSubmitter}.
     * <p>
     * A result is lost if the session closed first, if the leader runs no state machine, or if the members no longer
     * retain the result. Members retain the last 16 MiB of results per session. This limit matters only if more than 16
     * MiB of results are in flight when the leader changes or the connection breaks. An appender avoids that by sending
     * fewer commands at a time when results are large. So the limit is exceeded only if results suddenly become much
     * larger.
     *
     * @param requestId the id that {@link Appender#offer} returned.
     */
    default void onAnswerLost(final long requestId)
    {
        throw new UnknownOutcomeException(
            Reason.RESULT_LOST, "request " + requestId + " is in the log, but has no result: read it with a query");
    }

    /**
     * Called instead of {@link #onResult} if an operator has skipped the command with {@code synod skip}. The command
     * is in the log, but has not changed the state. By default, this calls {@link #onAnswerLost}.
     *
     * @param requestId the id that {@link Appender#offer} returned.
     */
    default void onSkipped(final long requestId)
    {
        onAnswerLost(requestId);
    }

    /**
     * Called with the state machine's result for a command, either before or after {@link #onAck}.
     * <p>
     * An appender from {@link OrderedLog#newSubmitter} gets one result per command, which is empty if the state machine
     * did not reply. After a leader change, results may arrive out of order. Other appenders may miss results after a
     * leader change, or if the member drops the connection because they are not polled for a long time.
     *
     * @param requestId the id that {@link Appender#offer} returned.
     * @param sequence  the command's sequence.
     * @param buffer    contains the result; valid only during the call.
     * @param offset    where the result starts in the buffer.
     * @param length    the length of the result; may be 0.
     */
    default void onResult(
        final long requestId, final long sequence, final DirectBuffer buffer, final int offset, final int length)
    {
        // Handlers that need no replies need not implement this.
    }
}
