// SPDX-License-Identifier: Apache-2.0
package io.synod.failure;

import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;

/**
 * Implemented by Synod's exceptions, whatever their superclass. Act on {@link #reason} and {@link #isRetrySafe}; the
 * message is for people, and may change in any release.
 */
public interface SynodFailure
{
    /** Returns why the operation failed; never null. */
    Reason reason();

    /**
     * Returns whether the operation certainly changed nothing, so that repeating it cannot apply it twice. Whether a
     * retry is likely to succeed is another question, which {@link Reason#isTransient} answers.
     */
    default boolean isRetrySafe()
    {
        return reason().isRetrySafe();
    }

    /**
     * Returns the failure that an exception reports, looking through the wrappers that futures add.
     *
     * @param thrown an exception as it was caught or passed to a callback; may be null.
     * @return empty if the exception is null or does not come from Synod.
     */
    static Optional<SynodFailure> of(final Throwable thrown)
    {
        Throwable cause = thrown;
        while (cause instanceof ExecutionException || cause instanceof CompletionException)
        {
            cause = cause.getCause();
        }
        return cause instanceof SynodFailure failure ? Optional.of(failure) : Optional.empty();
    }
}
