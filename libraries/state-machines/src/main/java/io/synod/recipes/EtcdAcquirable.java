// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.util.concurrent.CompletableFuture;

import io.synod.store.HeldLease;
import io.synod.store.Store;

/** A lock that is shared with etcd clients: {@link EtcdLock} and {@link EtcdElection}. */
final class EtcdAcquirable extends Acquirable
{
    private final byte[] value;

    /** Each waiter puts a key under the prefix, and stores {@code value} in it for other clients to read. */
    EtcdAcquirable(final Store store, final String prefix, final String value)
    {
        super(store, prefix, "", value);
        this.value = Outcomes.bytes(value);
    }

    @Override
    void begin(final CompletableFuture<HeldLock> held, final boolean mayWait)
    {
        Outcomes.then(mayWait ? Outcomes.untilKnown(this::lease) : lease(),
            lease -> join(new EtcdWaiter(store, prefix, lease), held, mayWait), held::completeExceptionally);
    }

    private CompletableFuture<HeldLease> lease()
    {
        return store.newLease(store.sharedLeaseTtl());
    }

    private void join(final EtcdWaiter waiter, final CompletableFuture<HeldLock> held, final boolean mayWait)
    {
        Outcomes.onFailure(held, thrown -> Outcomes.ignore(waiter.leave()));
        if (held.isDone())
        {
            return;
        }
        Outcomes.then(waiter.join(value, mayWait),
            nothing -> Outcomes.complete(held, new HeldLock(waiter), Acquirable::giveBack),
            thrown ->
            {
                Outcomes.ignore(waiter.leave());
                onWaitFailed(!mayWait, held, mayWait, thrown);
            });
    }
}
