// SPDX-License-Identifier: Apache-2.0
package io.synod.support;

import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;

import io.synod.failure.Reason;
import io.synod.failure.SynodFailure;

/** Looks through the wrappers that futures put around an exception. All methods accept null. */
public final class Causes
{
    /** Limits the walk through the causes, which may form a cycle. */
    private static final int MAX_CAUSES = 32;

    private Causes()
    {
    }

    /** Returns the exception, followed by its causes. */
    public static Stream<Throwable> chainOf(final Throwable thrown)
    {
        return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES);
    }

    /** Unwraps the {@link CompletionException} that a dependent stage gets, and any that are nested in it. */
    public static Throwable unwrap(final Throwable thrown)
    {
        final boolean isWrapper = thrown instanceof CompletionException;
        return isWrapper && thrown.getCause() != null ? unwrap(thrown.getCause()) : thrown;
    }

    /** Unwraps any nesting of {@link CompletionException} and {@link ExecutionException}. */
    public static Throwable unwrapAll(final Throwable thrown)
    {
        final boolean isWrapper = thrown instanceof ExecutionException || thrown instanceof CompletionException;
        return isWrapper && thrown.getCause() != null ? unwrapAll(thrown.getCause()) : thrown;
    }

    /** Returns the message, or the class's name if there is none, as for an interrupted channel or a timeout. */
    public static String messageOf(final Throwable thrown)
    {
        return thrown == null || thrown.getMessage() == null ? String.valueOf(thrown) : thrown.getMessage();
    }

    /** Returns the reason of a Synod failure, or {@link Reason#FAULTED} for any other exception. */
    public static Reason reasonOf(final Throwable thrown)
    {
        return unwrapAll(thrown) instanceof SynodFailure failure ? failure.reason() : Reason.FAULTED;
    }

    public static boolean hasReason(final Throwable thrown, final Reason reason)
    {
        return unwrapAll(thrown) instanceof SynodFailure failure && failure.reason() == reason;
    }
}
