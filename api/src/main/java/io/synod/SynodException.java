// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.util.Objects;
import java.util.Optional;

import io.synod.failure.Reason;
import io.synod.failure.SynodFailure;
import io.synod.support.Causes;

/**
 * Signals that a node, a client or the store could not perform an operation. {@link #reason} identifies the cause, and
 * {@link #isRetrySafe} returns whether the operation may be repeated. Synod exceptions that do not extend this class
 * have the same two methods; see {@link SynodFailure}.
 */
public class SynodException extends IllegalStateException implements SynodFailure
{
    private static final long serialVersionUID = 1;

    private final Reason reason;
    private final boolean isUnsafe;

    /**
     * Creates an exception without a cause.
     *
     * @param reason  why the operation failed.
     * @param message names the cause and the next step.
     */
    public SynodException(final Reason reason, final String message)
    {
        super(message);
        this.reason = Objects.requireNonNull(reason, "reason must not be null");
        isUnsafe = false;
    }

    /**
     * Creates an exception with a cause.
     *
     * @param reason  why the operation failed.
     * @param message names the cause and the next step.
     * @param cause   may be null.
     */
    public SynodException(final Reason reason, final String message, final Throwable cause)
    {
        this(reason, message, cause, false);
    }

    private SynodException(final Reason reason, final String message, final Throwable cause, final boolean isUnsafe)
    {
        super(message, cause);
        this.reason = Objects.requireNonNull(reason, "reason must not be null");
        this.isUnsafe = isUnsafe;
    }

    /**
     * Returns an exception for an operation that may have taken effect. Its {@link #isRetrySafe} is always false.
     *
     * @param reason  why the operation failed.
     * @param message names the cause and the next step.
     * @param cause   may be null.
     */
    public static SynodException unsafeToRetry(final Reason reason, final String message, final Throwable cause)
    {
        return new SynodException(reason, message, cause, true);
    }

    /**
     * Returns the exception for a code of an {@link Appender} or a {@link Querier}.
     *
     * @param code a negative code, such as {@link Appender#SESSION_LIMIT}.
     * @throws IllegalArgumentException if there is no such code.
     */
    public static SynodException of(final long code)
    {
        return new SynodException(reasonOf(code), Appender.describe(code));
    }

    private static Reason reasonOf(final long code)
    {
        return switch (code == (int)code ? (int)code : 0)
        {
            case (int)Appender.NOT_CONNECTED -> Reason.UNREACHABLE;
            case (int)Appender.BACK_PRESSURED -> Reason.BACK_PRESSURED;
            case (int)Appender.TOO_LONG -> Reason.TOO_LONG;
            case (int)Appender.CLOSED -> Reason.CLOSED;
            case (int)Appender.JOURNAL_FULL -> Reason.DISK_FULL;
            case (int)Appender.UNKNOWN -> Reason.UNKNOWN_OUTCOME;
            case (int)Appender.SESSION_LIMIT -> Reason.SESSION_LIMIT;
            case (int)Appender.CONNECTION_LIMIT -> Reason.CONNECTION_LIMIT;
            case (int)Appender.NO_STATE_MACHINE -> Reason.NO_STATE_MACHINE;
            case (int)Appender.QUERY_FAILED -> Reason.QUERY_FAILED;
            case (int)Appender.REPLACED -> Reason.CLUSTER_REPLACED;
            case (int)Appender.CONFLICT -> Reason.CONFLICT;
            case (int)Appender.CONDITION_TOO_OLD -> Reason.CONDITION_TOO_OLD;
            case (int)Appender.CONDITION_BEYOND_END -> Reason.INVALID_POSITION;
            case (int)Appender.UNSUPPORTED -> Reason.UNSUPPORTED;
            case (int)Appender.AFTER_GAP -> Reason.AFTER_GAP;
            case (int)Appender.NOT_PERMITTED -> Reason.NOT_PERMITTED;
            case (int)Appender.LIMIT_REACHED -> Reason.LIMIT_REACHED;
            default -> throw new IllegalArgumentException(code + " is not a failure code of an Appender");
        };
    }

    /**
     * Returns the failure that an exception reports, looking through the wrappers that futures add.
     *
     * @param thrown an exception as it was caught or passed to a callback; may be null.
     * @return empty if the exception is null or does not come from Synod.
     */
    public static Optional<SynodFailure> failureOf(final Throwable thrown)
    {
        return Causes.unwrapAll(thrown) instanceof SynodFailure failure ? Optional.of(failure) : Optional.empty();
    }

    @Override
    public final Reason reason()
    {
        return reason;
    }

    @Override
    public boolean isRetrySafe()
    {
        return !isUnsafe && SynodFailure.super.isRetrySafe();
    }
}
