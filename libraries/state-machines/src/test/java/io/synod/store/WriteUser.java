// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.util.concurrent.CompletableFuture;

import io.synod.simulation.Program;
import io.synod.simulation.ProgramHost;

/** Changes a few keys again and again, two at once. */
public final class WriteUser implements Program
{
    static final int KEYS = 6;
    private static final int WRITES = 20;

    private ProgramHost host;
    private Store store;

    @Override
    public CompletableFuture<?> start(final ProgramHost newHost)
    {
        host = newHost;
        store = Store.on(host.log(), host.executor(), host.clock());
        return write(WRITES).thenRun(store::close);
    }

    private Op step()
    {
        final String key = "key" + host.random().nextInt(KEYS);
        return host.random().nextInt(3) == 0 ? Op.delete(key) : Op.put(key, new byte[host.random().nextInt(5)]);
    }

    private CompletableFuture<Void> write(final int left)
    {
        return left == 0 ? CompletableFuture.completedFuture(null) :
            store.commit(Txn.of(step(), step())).handle((result, thrown) -> result).thenCompose(any -> write(left - 1));
    }
}
