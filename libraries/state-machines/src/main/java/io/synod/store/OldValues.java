// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import io.synod.Consistency;
import io.synod.support.Causes;

/**
 * Fetches the previous values that are missing from a watch's page of changes. The store omits a previous value if the
 * old and the new value do not both fit into a response.
 */
final class OldValues
{
    private final StoreLog log;
    /** Changes from the previous page that share a revision with the first changes of this page. */
    private final List<Change> earlier;
    private final ChangesPage page;
    /** The oldest revision known to be readable. */
    private long oldest;

    OldValues(final StoreLog log, final List<Change> earlier, final ChangesPage page)
    {
        this.log = log;
        this.earlier = earlier;
        this.page = page;
    }

    CompletableFuture<ChangesPage> completeFrom(final int from)
    {
        for (int i = from; i < page.changes().size(); i++)
        {
            final Change change = page.changes().get(i);
            if (change.lacksOld() && change.revision() > oldest)
            {
                final Change sameRevision = lastBefore(change, page.changes()).or(() -> lastBefore(change, earlier))
                    .orElse(null);
                if (sameRevision == null)
                {
                    final int at = i;
                    return old(change).thenCompose(old ->
                    {
                        page.changes().set(at, change.withBefore(old));
                        return completeFrom(at + 1);
                    });
                }
                page.changes().set(i, change.withBefore(sameRevision.now().orElse(null)));
            }
        }
        return CompletableFuture.completedFuture(page);
    }

    /** Reads the key as it was before the change. Yields null if that revision was compacted. */
    private CompletableFuture<KeyValue> old(final Change change)
    {
        final Read read = new Read(KeyRange.of(change.key)).atRevision(change.revision() - 1);
        return Futures.recover(log.read(read, Consistency.LOCAL), ex -> again(read, ex))
            .thenApply(found -> found.keys().stream().findFirst().orElse(null));
    }

    /** Handles a failed read. Retries it linearizably if the member has not reached the revision yet. */
    private CompletableFuture<ReadPage> again(final Read read, final Throwable ex)
    {
        if (Futures.refusalOf(ex) == Refusal.COMPACTED)
        {
            oldest = ((StoreException)Causes.unwrap(ex)).revision();
            return CompletableFuture.completedFuture(new ReadPage(read.revision, List.of(), 0, null));
        }
        return Futures.refusalOf(ex) == Refusal.FUTURE_REVISION ? log.read(read, Consistency.LINEARIZABLE) : null;
    }

    private static Optional<Change> lastBefore(final Change change, final List<Change> changes)
    {
        return changes.stream().filter(other -> other.revision() == change.revision() &&
            other.part < change.part && Arrays.equals(other.key, change.key))
            .reduce((one, later) -> later);
    }
}
