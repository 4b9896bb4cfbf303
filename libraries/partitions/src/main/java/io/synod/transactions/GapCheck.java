// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

import io.synod.LogInfo;
import io.synod.failure.Reason;
import io.synod.support.Causes;
import io.synod.transactions.protocol.Description;
import io.synod.transactions.protocol.Wire;

/**
 * Detects gaps in a store: partitions that were dropped or replaced. Partition 0 must be the store's oldest log. Each
 * other partition must start where its predecessor in key order ends, and the predecessor stores the number of that
 * successor.
 */
record GapCheck(StoreClient client)
{
    /**
     * Checks that partition 0 exists, and has the lowest log id, as the oldest log must. {@code partitions} are the
     * store's logs, sorted by name.
     */
    static Optional<GapException> ofFirst(final String store, final List<LogInfo> partitions)
    {
        final String first = Wire.prefixOf(store) + 0;
        if (partitions.isEmpty())
        {
            return Optional.of(GapException.ofStore(store, first));
        }
        if (!partitions.get(0).name().equals(first))
        {
            return Optional.of(GapException.ofPartition(store, 0,
                "log " + first + ", which had its first keys, was dropped or replaced"));
        }
        return partitions.stream().filter(log -> log.id() < partitions.get(0).id()).findFirst().map(older ->
            GapException.ofPartition(store, 0,
                "log " + first + " was created again, and may claim the keys of the older log " + older.name()));
    }

    /** Fails with a {@link GapException} if the next partition is missing, or does not start where this one ends. */
    CompletableFuture<Void> checkNext(final PartitionLink link, final Description found, final BooleanSupplier isOver)
    {
        if (found.next() == Wire.NOBODY)
        {
            return CompletableFuture.completedFuture(null);
        }
        final byte[] limit = found.span().limit();
        return check(link, found.next(), "which had the keys after those of " + link.name, isOver,
            next -> next.span() == null ? !next.isUnused() : Arrays.equals(next.span().from(), limit),
            again -> again.next() == found.next() && Arrays.equals(again.span().limit(), limit));
    }

    /** Fails with a {@link GapException} if a split has locked keys for a partition that will never receive them. */
    CompletableFuture<Void> checkTarget(final PartitionLink link, final Description found, final BooleanSupplier isOver)
    {
        return !found.isMoving() ? CompletableFuture.completedFuture(null) :
            check(link, found.splitTarget(), "to which " + link.name + " is moving keys", isOver,
                target -> !target.isUnused(), again -> again.isMoving() && again.splitTarget() == found.splitTarget());
    }

    /**
     * Checks the partition {@code named}, which the partition {@code link} refers to. If the check fails, this method
     * asks {@code link} again before it reports a gap, because a restore may meanwhile have undone the split that
     * created {@code named}.
     */
    private CompletableFuture<Void> check(
        final PartitionLink link,
        final int named,
        final String role,
        final BooleanSupplier isOver,
        final Predicate<Description> isRight,
        final Predicate<Description> stillNamesIt)
    {
        return client.describe(client.link(named), isOver).thenApply(isRight::test)
            .exceptionallyCompose(thrown -> Causes.hasReason(thrown, Reason.NO_SUCH_LOG) ?
                CompletableFuture.completedFuture(false) : CompletableFuture.failedFuture(thrown))
            .thenCompose(isThere -> isThere ? CompletableFuture.completedFuture(false) :
                client.describe(link, isOver).thenApply(stillNamesIt::test))
            .thenAccept(isGap ->
            {
                if (isGap)
                {
                    throw GapException.ofPartition(client.name, named,
                        "log " + client.prefix + named + ", " + role + ", was dropped or replaced");
                }
            });
    }
}
