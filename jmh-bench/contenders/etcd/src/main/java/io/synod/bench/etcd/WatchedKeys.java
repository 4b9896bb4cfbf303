// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.etcd;

import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReferenceArray;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.watch.WatchResponse;

/**
 * A set of etcd keys that are written in turn. Each key has a watcher, and a put counts as complete when that watcher
 * has received its event.
 */
final class WatchedKeys
{
    private final KV store;
    private final AtomicReferenceArray<CompletableFuture<Void>> awaited;
    private int next;

    /** Starts a watch on each key, and waits until all are established. */
    WatchedKeys(final Client client, final int count) throws InterruptedException, TimeoutException
    {
        store = client.getKVClient();
        awaited = new AtomicReferenceArray<>(count);
        final CountDownLatch begun = new CountDownLatch(count);
        final WatchOption option = WatchOption.builder().withCreateNotify(true).build();
        for (int i = 0; i < count; i++)
        {
            final int key = i;
            client.getWatchClient().watch(key(key), option, event -> onEvent(key, event, begun));
        }
        if (!begun.await(1, TimeUnit.MINUTES))
        {
            throw new TimeoutException(begun.getCount() + " of " + count + " watchers have not begun after a minute");
        }
    }

    private static ByteSequence key(final int number)
    {
        return ByteSequence.from("watched-" + number, StandardCharsets.US_ASCII);
    }

    private void onEvent(final int key, final WatchResponse event, final CountDownLatch begun)
    {
        if (event.isCreatedNotify())
        {
            begun.countDown();
        }
        if (!event.getEvents().isEmpty())
        {
            awaited.get(key).complete(null);
        }
    }

    /** Whether the next key's watcher has received the event of that key's last put. */
    boolean isReady()
    {
        final CompletableFuture<Void> last = awaited.get(next);
        return last == null || last.isDone();
    }

    CompletableFuture<Void> put(final ByteSequence value)
    {
        final CompletableFuture<Void> event = new CompletableFuture<>();
        awaited.set(next, event);
        store.put(key(next), value).exceptionally(failed ->
        {
            event.completeExceptionally(failed);
            return null;
        });
        next = (next + 1) % awaited.length();
        return event;
    }
}
