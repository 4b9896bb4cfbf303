// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import io.synod.store.Store;

/**
 * A lock that is shared with etcd clients on a gateway: {@code etcdctl lock NAME}, jetcd's {@code
 * Lock}, and the {@code Mutex} of etcd's Go client. It is independent of {@link DistributedLock}.
 */
public final class EtcdLock
{
    private EtcdLock()
    {
    }

    /**
     * Returns the lock with the given name. It can be acquired any number of times, by any thread.
     *
     * @param store contains the lock, in the keys {@code NAME/...}.
     */
    public static Acquirable of(final Store store, final String name)
    {
        return new EtcdAcquirable(store, KeyPrefixes.ofEtcd(name), "");
    }
}
