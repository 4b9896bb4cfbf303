// SPDX-License-Identifier: Apache-2.0
package io.synod;

/**
 * Signals that the outcome of a command is unknown, because its session or appender was closed before it was
 * acknowledged. The command is in the log either once or not at all, and that does not change later. Sending it again
 * may apply it twice, so retry only an idempotent command, or first check whether it took effect.
 */
public final class UnknownOutcomeException extends RuntimeException
{
    private static final long serialVersionUID = 1;

    public UnknownOutcomeException(final String message)
    {
        super(message);
    }
}
