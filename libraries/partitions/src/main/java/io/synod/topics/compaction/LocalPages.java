// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import io.synod.spi.LocalJournal;
import io.synod.support.Daemon;

/**
 * Reads pages from the files of this member's replica, which saves encoding them and sending them through a client. It
 * reports no failure: the reader then sends a query, which another replica can serve.
 */
public final class LocalPages
{
    static final LocalPages NONE = of(Optional.empty());

    /** After this time, the disk may have stalled. */
    private static final long TIMEOUT_S = 3;
    private static final long THREAD_IDLE_S = 30;
    /** A read keeps the cleaner from deleting files. With more threads, overlapping reads could do so for ever. */
    private static final Executor THREAD = new ThreadPoolExecutor(
        0, 1, THREAD_IDLE_S, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), new Daemon("synod-pages"));

    private final Optional<LocalJournal> replica;
    private volatile boolean hasFailed;

    private LocalPages(final Optional<LocalJournal> replica)
    {
        this.replica = replica;
    }

    /** Returns an instance for one reader. After a failure, it serves no more pages. */
    public static LocalPages of(final Optional<LocalJournal> replica)
    {
        return new LocalPages(replica);
    }

    /** Returns a page of committed records, or empty if the replica cannot serve it. It does not block. */
    CompletableFuture<Optional<CompactedPage>> read(final long fromSequence, final int maxBytes)
    {
        final Optional<CompactedMachine> machine = replica
            .filter(local -> !hasFailed && local.isRunning() && local.state().leaderMemberId() >= 0)
            .flatMap(local -> local.shared(CompactedMachine.class));
        if (machine.isEmpty())
        {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return CompletableFuture.supplyAsync(() -> machine.get().sealedPage(fromSequence, maxBytes), THREAD)
            .orTimeout(TIMEOUT_S, TimeUnit.SECONDS).exceptionally(failure ->
            {
                hasFailed = true;
                return Optional.empty();
            });
    }
}
