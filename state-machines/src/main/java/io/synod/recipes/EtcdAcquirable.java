// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.util.concurrent.CompletableFuture;

import io.synod.store.HeldLease;
import io.synod.store.Store;

/** A lock that is shared with etcd clients: {@link EtcdLock} and {@link EtcdElection}. */
final class EtcdAcquirable extends Acquirable
{
    private final byte[] value;

    /** Each waiter puts a key under the prefix, with the value for others to read. */
    EtcdAcquirable(final Store store, final String prefix, final String value)
    {
        super(store, prefix, "", value);
        this.value = Outcomes.bytes(value);
    }

    @Override
    void begin(final CompletableFuture<HeldLock> held, final boolean isPatient)
    {
        Outcomes.then(isPatient ? Outcomes.untilKnown(this::lease) : lease(),
            lease -> join(new EtcdWaiter(store, prefix, lease), held, isPatient), held::completeExceptionally);
    }

    private CompletableFuture<HeldLease> lease()
    {
        return store.newLease(store.sharedLeaseTtl());
    }

    private void join(final EtcdWaiter waiter, final CompletableFuture<HeldLock> held, final boolean isPatient)
    {
        Outcomes.onFailure(held, thrown -> Outcomes.letRun(waiter.leave()));
        if (held.isDone())
        {
            return;
        }
        Outcomes.then(waiter.join(value, isPatient),
            nothing -> Outcomes.complete(held, new HeldLock(waiter), Acquirable::giveBack),
            thrown ->
            {
                Outcomes.letRun(waiter.leave());
                end(!isPatient, held, isPatient, thrown);
            });
    }
}
