// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import io.synod.simulation.Program;
import io.synod.simulation.ProgramHost;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Watches many keys, each for itself: more than a query for changes names. All together are told the same as a watch
 * for all keys, which belongs to a store of its own, so that it asks for itself.
 */
public final class KeyWatchUser implements Program
{
    /** Keys that nobody changes. */
    private static final int QUIET_KEYS = 20;
    private static final long ENOUGH = 20;

    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final List<Watch> watches = new ArrayList<>();
    private final List<Change> toldOfKeys = new ArrayList<>();
    private final List<Change> toldOfAll = new ArrayList<>();
    private ProgramHost host;
    private Store store;

    @Override
    public CompletableFuture<?> start(final ProgramHost newHost)
    {
        host = newHost;
        store = Store.on(host.log(), host.executor(), host.clock());
        final Store other = Store.on(host.log(), host.executor(), host.clock());
        final long from = 2L + host.random().nextInt(10);
        watches.add(other.watch(KeyRange.all(), from, toldOfAll::addAll));
        for (int i = 0; i < QUIET_KEYS; i++)
        {
            watch("quiet" + i, from);
        }
        for (int i = 0; i < WriteUser.KEYS; i++)
        {
            watch("key" + i, from);
        }
        look();
        return ended.thenRun(() ->
        {
            store.close();
            other.close();
        });
    }

    private void watch(final String key, final long from)
    {
        final long[] last = {from - 1};
        watches.add(store.watch(KeyRange.of(key), from, changes ->
        {
            assertTrue(changes.get(0).revision() > last[0], () -> key + " is told " + changes + " behind " + last[0]);
            assertTrue(changes.stream().allMatch(change -> change.key().equals(key)), () -> key + ": " + changes);
            last[0] = changes.get(0).revision();
            toldOfKeys.addAll(changes);
        }));
    }

    private void look()
    {
        Futures.then(store.status(), host.executor(), (status, thrown) ->
        {
            if (thrown == null)
            {
                compareThrough(status.revision());
            }
            else
            {
                lookLater();
            }
        });
    }

    private void lookLater()
    {
        final Future<?> unused = host.executor().schedule(this::look, 100, TimeUnit.MILLISECONDS);
    }

    private void compareThrough(final long revision)
    {
        final CompletableFuture<?>[] told =
            watches.stream().map(watch -> watch.toldThrough(revision)).toArray(CompletableFuture[]::new);
        Futures.then(CompletableFuture.allOf(told), host.executor(), (nothing, thrown) ->
        {
            assertEquals(through(revision, toldOfAll), through(revision, toldOfKeys));
            if (revision > ENOUGH)
            {
                ended.complete(null);
            }
            else
            {
                lookLater();
            }
        });
    }

    private static List<String> through(final long revision, final List<Change> told)
    {
        return told.stream().filter(change -> change.revision() <= revision).map(Change::toString).sorted().toList();
    }
}
