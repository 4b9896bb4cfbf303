// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.util.Objects;

import io.synod.failure.Reason;
import io.synod.failure.SynodFailure;

/**
 * Signals that the outcome of a command is unknown, because its session or appender was closed before it was
 * acknowledged. The command is in the log either once or not at all, and that does not change later. Sending it again
 * may apply it twice, so retry only an idempotent command, or first check whether it took effect.
 * <p>
 * The later commands that fail because of such a gap have this exception too. With the reason {@link Reason#AFTER_GAP},
 * the command was not sent.
 */
public class UnknownOutcomeException extends RuntimeException implements SynodFailure
{
    private static final long serialVersionUID = 1;

    private final Reason reason;

    public UnknownOutcomeException(final String message)
    {
        this(Reason.UNKNOWN_OUTCOME, message);
    }

    /**
     * Creates an exception with a more specific reason.
     *
     * @param reason {@link Reason#RESULT_LOST} for a command that is known to be in the log. For a query, the reason
     *     why it was abandoned. Queries are safe to retry.
     * @param message names the cause.
     */
    public UnknownOutcomeException(final Reason reason, final String message)
    {
        super(message);
        this.reason = Objects.requireNonNull(reason, "reason must not be null");
    }

    @Override
    public Reason reason()
    {
        return reason;
    }
}
