// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import io.synod.UnknownOutcomeException;
import io.synod.store.Store;

/**
 * A barrier for processes on different machines: none of them continues until all have arrived.
 * <pre>{@code
 * DistributedBarrier barrier = DistributedBarrier.of(store, "nightly", 3);
 * loadMyPart();
 * barrier.await();
 * computeWithAllParts();
 * }</pre>
 * If a process dies while it waits, it is no longer counted once its lease has expired ({@link Store#sharedLeaseTtl}),
 * and the others wait for a replacement. The barrier can be reused immediately.
 */
public final class DistributedBarrier extends StoreUser
{
    private final int parties;

    private DistributedBarrier(final Store store, final String prefix, final int parties)
    {
        super(store, prefix);
        this.parties = parties;
    }

    /**
     * Returns the barrier with the given name. Any thread may use it; each thread that waits counts as one party.
     *
     * @param store   contains the barrier, in the keys {@code barriers/NAME//...}.
     * @param parties how many must arrive, at least 1. All processes must pass the same number.
     */
    public static DistributedBarrier of(final Store store, final String name, final int parties)
    {
        if (parties < 1)
        {
            throw new IllegalArgumentException("parties=" + parties + " must be >= 1");
        }
        return new DistributedBarrier(store, KeyPrefixes.of("barriers", name), parties);
    }

    /**
     * Waits until all parties have arrived.
     *
     * @return a number that is the same for all parties, and higher than in earlier rounds.
     * @throws InterruptedException if this thread is interrupted while it waits. It then is no longer counted, unless
     *                                  the barrier opened at the same moment.
     * @throws UnknownOutcomeException if this process was cut off from the cluster for so long that it cannot tell
     *                                 whether the barrier has opened for it.
     */
    public long await() throws InterruptedException
    {
        return Outcomes.await(awaitAsync());
    }

    /**
     * Waits until all parties have arrived, up to a timeout.
     *
     * @return empty on timeout. This party then is no longer counted, unless the barrier opened at the same moment.
     * @throws InterruptedException as {@link #await()}.
     */
    public Optional<Long> await(final Duration timeout) throws InterruptedException
    {
        Objects.requireNonNull(timeout, "timeout must not be null");
        return Outcomes.await(awaitAsync(), timeout);
    }

    /** As {@link #await()}, without blocking. Cancel the future to stop waiting. */
    public CompletableFuture<Long> awaitAsync()
    {
        return new BarrierParty(store, prefix, parties).arrive();
    }
}
