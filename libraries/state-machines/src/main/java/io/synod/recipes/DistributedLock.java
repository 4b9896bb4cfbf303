// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import io.synod.store.Store;

/**
 * A lock that one process in the cluster holds at a time:
 * <pre>{@code
 * try (HeldLock lock = DistributedLock.of(store, "jobs/nightly").acquire())
 * {
 *     storage.write(data, lock.fencingToken());
 * }
 * }</pre>
 */
public final class DistributedLock
{
    private DistributedLock()
    {
    }

    /**
     * Returns the lock with the given name. It can be acquired any number of times, by any thread.
     *
     * @param store contains the lock, in the keys {@code locks/NAME//...}.
     */
    public static Acquirable of(final Store store, final String name)
    {
        return new Acquirable(store, KeyPrefixes.of("locks", name), "lock", "");
    }
}
