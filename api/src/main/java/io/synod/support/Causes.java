// SPDX-License-Identifier: Apache-2.0
package io.synod.support;

import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;

/** Removes the wrappers that futures put around an exception. Both methods accept null. */
public final class Causes
{
    private Causes()
    {
    }

    /** Unwraps the {@link CompletionException} that a dependent stage gets. */
    public static Throwable unwrap(final Throwable thrown)
    {
        return thrown instanceof CompletionException && thrown.getCause() != null ? thrown.getCause() : thrown;
    }

    /** Unwraps any nesting of {@link CompletionException} and {@link ExecutionException}. */
    public static Throwable unwrapAll(final Throwable thrown)
    {
        final boolean isWrapper = thrown instanceof ExecutionException || thrown instanceof CompletionException;
        return isWrapper && thrown.getCause() != null ? unwrapAll(thrown.getCause()) : thrown;
    }
}
