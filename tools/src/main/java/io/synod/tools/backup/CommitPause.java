// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.backup;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;

import io.synod.LogOptions;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.topics.transactional.TransactionKeys;

/**
 * Asks the Kafka gateways to decide no commit for a moment, so that a {@link TransactionCut} succeeds in a busy
 * cluster. The cut does not rely on it, so failures are ignored. The request expires even if the backup is killed.
 */
final class CommitPause implements AutoCloseable
{
    private static final Duration POLL = Duration.ofMillis(10);

    private final SourceCatalog catalog;
    private final SourceLog store;
    private final long lengthNs;
    private CompletableFuture<Void> altered = CompletableFuture.completedFuture(null);
    private boolean isHeld;
    private long startNs;
    /** The end that was requested, in the cluster's time; 0 if none was. */
    private long untilMs;

    CommitPause(final SourceCatalog catalog, final SourceLog store, final long timeoutNs)
    {
        this.catalog = catalog;
        this.store = store;
        lengthNs = Math.min(timeoutNs, TimeUnit.MILLISECONDS.toNanos(TransactionKeys.MAX_PAUSE_MS));
    }

    /** Requests the pause at the first call. Returns false once it has expired. */
    boolean hold() throws InterruptedException
    {
        if (isHeld)
        {
            return System.nanoTime() - startNs < lengthNs;
        }
        isHeld = true;
        final long lastWriteMs = catalog.isLocal() ? 0 : lastWriteMs();
        startNs = System.nanoTime();
        if (lastWriteMs > 0)
        {
            untilMs = lastWriteMs + TransactionKeys.MAX_PAUSE_MS;
            alter(options ->
                TransactionKeys.withPause(options, Math.max(untilMs, TransactionKeys.pausedUntilMs(options))));
        }
        return true;
    }

    /**
     * The time of the store's last command, which is recent while transactions commit; 0 if it cannot be read. With
     * this machine's clock, a killed backup could delay all commits for as long as that clock is ahead.
     */
    private long lastWriteMs() throws InterruptedException
    {
        final long askedNs = System.nanoTime();
        final AtomicLong lastNs = new AtomicLong();
        try (Subscription last = store.log().subscribe(
            Start.sequence(Math.max(1, store.log().endSequence().get(lengthNs, TimeUnit.NANOSECONDS) - 1)),
            (sequence, timeNs, sessionId, buffer, offset, length) -> lastNs.set(timeNs)))
        {
            while (lastNs.get() == 0 && System.nanoTime() - askedNs < lengthNs)
            {
                last.poll(Integer.MAX_VALUE, POLL);
            }
            return TimeUnit.NANOSECONDS.toMillis(lastNs.get());
        }
        catch (final ExecutionException | TimeoutException | SynodException ex)
        {
            return 0;
        }
    }

    /** Waits only briefly, but keeps the changes in order. */
    private void alter(final UnaryOperator<LogOptions> change)
    {
        altered = altered.thenCompose(done -> catalog.logs().alter(store.name(), change)).handle((log, ex) -> null);
        altered.copy().completeOnTimeout(null, lengthNs, TimeUnit.NANOSECONDS).join();
    }

    /** Ends the pause, unless another backup has extended it. */
    @Override
    public void close()
    {
        if (untilMs != 0)
        {
            alter(options -> TransactionKeys.pausedUntilMs(options) > untilMs ? options :
                TransactionKeys.withoutPause(options));
        }
    }
}
