// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.KeyValue;

import io.synod.Consistency;
import io.synod.etcd.snapshot.SnapshotFile;
import io.synod.store.Change;
import io.synod.store.KeyRange;
import io.synod.store.LeaseStatus;
import io.synod.store.LeaseTable;
import io.synod.store.Op;
import io.synod.store.ReadResult;
import io.synod.store.Refusal;
import io.synod.store.Store;
import io.synod.store.StoreStatus;
import io.synod.store.Watch;
import io.synod.support.Causes;

/**
 * Copies a store and its history into an etcd snapshot file while clients keep writing. The data has two sources. A
 * watch delivers all changes since the oldest revision to be copied, with each key's previous value. The keys that have
 * not changed since that revision are read page by page. The pages need not be read at the same revision, because the
 * watch delivers any key that changes in between.
 * <p>
 * The {@link Store} must be dedicated to this copy, because the watches of one store wait for each other.
 */
record StoreCopy(Store store, Access access)
{
    /**
     * The maximum number of attempts. If compaction deletes history that the watch has not delivered yet, the copy is
     * retried with a quarter as much history.
     */
    private static final int MAX_TRIES = 8;
    private static final int LEASES_AT_ONCE = 32;

    /** Blocks while it builds a snapshot that records the log index {@code index}. The caller closes the result. */
    SnapshotFile make(final long index) throws IOException, InterruptedException
    {
        for (int tries = 1;; tries++)
        {
            // Use a timeout, because this query would wait forever without a leader.
            final StoreStatus status = await(store.status().orTimeout(Answers.TIMEOUT_SECONDS, TimeUnit.SECONDS));
            final long history = status.revision() - status.oldestRevision();
            final long oldest = status.revision() - (history >> 2 * (tries - 1));
            final SnapshotFile file = new SnapshotFile(oldest);
            try
            {
                copy(file, oldest, index);
                return file;
            }
            catch (final IOException | InterruptedException | RuntimeException ex)
            {
                file.close();
                if (tries == MAX_TRIES || EtcdError.refusalOf(ex) != Refusal.COMPACTED)
                {
                    throw ex;
                }
            }
        }
    }

    private void copy(final SnapshotFile file, final long oldest, final long index)
        throws IOException, InterruptedException
    {
        try (Watch watch = store.watchWithOld(KeyRange.all(), oldest + 1, changes -> addChanges(file, oldest, changes)))
        {
            if (oldest > 1)
            {
                addKeys(file, oldest, watch);
            }
            final long newest = await(store.status()).revision();
            await(CompletableFuture.anyOf(watch.toldThrough(newest), watch.end()));
            file.end(newest, await(access.users()).forSnapshot(), leases(), index);
        }
    }

    private void addChanges(final SnapshotFile file, final long oldest, final List<Change> changes)
    {
        try
        {
            for (final Change change : changes)
            {
                final KeyValue before = before(change);
                file.add(Ranges.event(change).setPrevKv(KeyValue.newBuilder().setLease(before.getLease())).build());
                if (before.getModRevision() > 0 && before.getModRevision() <= oldest)
                {
                    file.add(Event.newBuilder().setKv(before).build());
                }
            }
        }
        catch (final IOException ex)
        {
            // Fails the watch with this exception.
            throw new UncheckedIOException(ex);
        }
    }

    /** Returns the key's state before a change; its revision is 0 if the key did not exist. */
    private KeyValue before(final Change change)
    {
        if (change.before().isPresent() || change.now().filter(now -> now.version() == 1).isPresent())
        {
            return change.before().map(Ranges::message).orElse(KeyValue.getDefaultInstance());
        }
        // The previous value is missing. Read it from the store, which fails with COMPACTED if it is gone.
        return store.read(Op.list(KeyRange.of(change.keyBytes())).atRevision(change.revision() - 1),
            Consistency.LINEARIZABLE).join().keys().stream().findFirst().map(Ranges::message)
            .orElse(KeyValue.getDefaultInstance());
    }

    private void addKeys(final SnapshotFile file, final long oldest, final Watch watch)
        throws IOException, InterruptedException
    {
        KeyRange rest = KeyRange.all();
        while (rest != null)
        {
            if (watch.end().isDone())
            {
                await(watch.end());
            }
            final ReadResult page = await(store.readPage(Op.list(rest), Consistency.LINEARIZABLE));
            for (final io.synod.store.KeyValue key : page.keys())
            {
                if (key.revision() <= oldest)
                {
                    file.add(Event.newBuilder().setKv(Ranges.message(key)).build());
                }
            }
            final byte[] last = page.hasMore() ? page.keys().get(page.keys().size() - 1).keyBytes() : null;
            // Appending a zero byte gives the smallest key after the last one.
            rest = last == null ? null : KeyRange.between(Arrays.copyOf(last, last.length + 1), null);
        }
    }

    /** Returns each lease's TTL in seconds, by lease id. */
    private Map<Long, Long> leases() throws IOException, InterruptedException
    {
        final Map<Long, Long> found = new HashMap<>();
        final Consumer<LeaseStatus> add = lease -> found.put(lease.id(), Math.max(1, lease.ttl().toSeconds()));
        final LeaseTable table = store.leaseTable();
        final Deque<CompletableFuture<Optional<LeaseStatus>>> lookup = new ArrayDeque<>();
        for (final long id : await(table.numbers()))
        {
            if (lookup.size() == LEASES_AT_ONCE)
            {
                await(lookup.remove()).ifPresent(add);
            }
            lookup.add(EtcdError.emptyIfNoLease(table.status(id)));
        }
        while (!lookup.isEmpty())
        {
            await(lookup.remove()).ifPresent(add);
        }
        return found;
    }

    private static <T> T await(final CompletableFuture<T> future) throws IOException, InterruptedException
    {
        try
        {
            return future.get();
        }
        catch (final ExecutionException ex)
        {
            final Throwable cause = Causes.unwrap(ex.getCause());
            if (cause instanceof UncheckedIOException broken)
            {
                throw broken.getCause();
            }
            throw cause instanceof RuntimeException unchecked ? unchecked : new CompletionException(cause);
        }
    }
}
