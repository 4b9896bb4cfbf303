// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import io.synod.store.Store;

/**
 * A lock that up to a given number of processes hold at the same time:
 * <pre>{@code
 * try (HeldLock permit = DistributedSemaphore.of(store, "downloads", 5).acquire())
 * {
 *     download();
 * }
 * }</pre>
 */
public final class DistributedSemaphore
{
    private DistributedSemaphore()
    {
    }

    /**
     * Returns the semaphore with the given name. Any thread may use it.
     *
     * @param store   contains the semaphore, in the keys {@code semaphores/NAME//...}.
     * @param permits how many may hold it, at least 1. All processes should pass the same number; if they do not, the
     *                highest applies.
     */
    public static Acquirable of(final Store store, final String name, final int permits)
    {
        if (permits < 1)
        {
            throw new IllegalArgumentException("permits=" + permits + " must be >= 1");
        }
        return new Acquirable(
            store, KeyPrefixes.of("semaphores", name), "permit", "", ahead -> Acquirable.last(permits, ahead));
    }
}
