// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import io.synod.simulation.Program;
import io.synod.simulation.ProgramHost;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Watches all keys from some revision on until it has seen all there is, and begins more watches meanwhile. Each is
 * told each revision once, one after the other, whole, and all are told the same.
 */
public final class WatchUser implements Program
{
    /** What each revision has changed, as the first one heard it that was told. */
    private static final class Told
    {
        private final TreeMap<Long, String> revisions = new TreeMap<>();

        private void add(final long revision, final String changes)
        {
            assertEquals(revisions.computeIfAbsent(revision, key -> changes), changes, "revision " + revision);
        }
    }

    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private ProgramHost host;
    private Store store;
    private Told told;
    private long next;

    @Override
    public CompletableFuture<?> start(final ProgramHost newHost)
    {
        host = newHost;
        told = host.shared(Told.class, Told::new);
        store = Store.on(host.log(), host.executor(), host.clock());
        follow(2L + host.random().nextInt(10));
        look();
        return ended.thenRun(store::close);
    }

    private void follow(final long from)
    {
        next = from;
        final long[] expected = {from};
        store.watch(KeyRange.all(), from, new WatchListener()
        {
            @Override
            public void onChanges(final List<Change> changes)
            {
                check(expected, changes);
                next = expected[0];
                if (host.random().nextInt(8) == 0)
                {
                    // From a little earlier on, or from the next change on.
                    final long[] ofOther = {Math.max(2, next - host.random().nextInt(3))};
                    store.watch(KeyRange.all(), ofOther[0], later -> check(ofOther, later));
                }
            }

            @Override
            public void onEnd(final Throwable why)
            {
                assertTrue(host.restorePhase() > 1, () -> "nothing but a restore ends a watch here, and not " + why);
                assertEquals(Refusal.COMPACTED, Futures.refusalOf(why));
                followAgain();
            }
        });
    }

    private void followAgain()
    {
        Futures.then(store.status(), host.executor(), (status, thrown) ->
        {
            if (thrown == null)
            {
                follow(status.revision() + 1);
            }
            else
            {
                followAgain();
            }
        });
    }

    private void check(final long[] expected, final List<Change> changes)
    {
        final long revision = changes.get(0).revision();
        assertEquals(expected[0], revision, "each revision, one after the other");
        assertTrue(changes.stream().allMatch(change -> change.revision() == revision), "all of one revision");
        told.add(revision, changes.toString());
        expected[0] = revision + 1;
    }

    private void look()
    {
        Futures.then(store.status(), host.executor(), (status, thrown) ->
        {
            if (thrown == null && next > status.revision() && status.revision() > WriteUser.KEYS)
            {
                ended.complete(null);
            }
            else
            {
                final Future<?> unused = host.executor().schedule(this::look, 100, TimeUnit.MILLISECONDS);
            }
        });
    }
}
