// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import io.synod.Consistency;
import io.synod.simulation.Program;
import io.synod.simulation.ProgramHost;
import io.synod.store.KeyRange;
import io.synod.store.Op;
import io.synod.store.ReadResult;
import io.synod.store.Store;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Has a copy of all keys: whatever happens to the cluster, it comes to be what the store has. */
public final class LiveKeysUser implements Program
{
    private static final int LOOKS = 20;
    private static final int LOOK_MS = 300;

    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private ProgramHost host;
    private Store store;
    private LiveKeys copy;
    private int looks;

    @Override
    public CompletableFuture<?> start(final ProgramHost newHost)
    {
        host = newHost;
        store = Store.on(host.log(), host.executor(), host.clock());
        copy = LiveKeys.of(store, KeyRange.all(), changes -> {});
        look();
        return ended.thenRun(store::close);
    }

    private void look()
    {
        Outcomes.then(store.read(Op.list(KeyRange.all()), Consistency.LINEARIZABLE), (found, thrown) ->
        {
            if (thrown == null)
            {
                compare(found);
            }
            else
            {
                lookLater();
            }
        });
    }

    private void compare(final ReadResult found)
    {
        if (copy.revision() == found.revision())
        {
            assertEquals(found.keys().toString(), copy.all().values().toString());
            looks++;
        }
        if (looks == LOOKS)
        {
            ended.complete(null);
        }
        else
        {
            lookLater();
        }
    }

    private void lookLater()
    {
        final Future<?> unused = host.executor().schedule(this::look, LOOK_MS, TimeUnit.MILLISECONDS);
    }
}
