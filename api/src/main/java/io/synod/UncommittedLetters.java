// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * The dead letters that a reader would send again after a crash, because its committed position has not passed them.
 * Their targets remember them so as to ignore a repetition, and are told here when they may forget them. Thread-safe.
 */
final class UncommittedLetters
{
    /** A reader that never commits must not use up the producers of its target. */
    static final int MAX_LETTERS = 1000;

    private record Letter(long sequence, List<Supplier<CompletableFuture<?>>> releases)
    {
    }

    private final Queue<Letter> letters = new ArrayDeque<>();
    /** Releases run one at a time, because each needs a session. */
    private CompletableFuture<?> released = CompletableFuture.completedFuture(null);

    synchronized void add(final DeadLetter letter)
    {
        if (!letter.releases().isEmpty())
        {
            letters.add(new Letter(letter.sequence(), letter.releases()));
        }
        if (letters.size() > MAX_LETTERS)
        {
            release(letters.remove());
        }
    }

    synchronized boolean isEmpty()
    {
        return letters.isEmpty();
    }

    synchronized void onCommitted(final long nextSequence)
    {
        while (!letters.isEmpty() && letters.peek().sequence < nextSequence)
        {
            release(letters.remove());
        }
    }

    /** Completes when the releases so far have ended. It never fails: an unreleased letter expires. */
    synchronized CompletableFuture<?> released()
    {
        return released.copy();
    }

    private void release(final Letter letter)
    {
        for (final Supplier<CompletableFuture<?>> release : letter.releases)
        {
            released = released.thenCompose(earlier -> release.get()).handle((done, ex) -> null);
        }
    }
}
