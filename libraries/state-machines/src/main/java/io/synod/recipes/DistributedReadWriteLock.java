// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import io.synod.store.Store;

/**
 * A lock that either many readers or one writer hold:
 * <pre>{@code
 * DistributedReadWriteLock index = DistributedReadWriteLock.of(store, "index");
 * try (HeldLock lock = index.readLock().acquire())
 * {
 *     search();
 * }
 * }</pre>
 * It is fair: a reader that arrives while a writer is waiting queues after that writer.
 */
public final class DistributedReadWriteLock
{
    private static final String WRITER = "write ";

    private final Acquirable readers;
    private final Acquirable writers;

    private DistributedReadWriteLock(final Store store, final String prefix)
    {
        readers = new Acquirable(store, prefix, "read", "",
            ahead -> Acquirable.last(1, ahead.stream().filter(other -> other.text().startsWith(WRITER)).toList()));
        writers = new Acquirable(store, prefix, "write", "");
    }

    /**
     * Returns the lock with the given name. Any thread may use it.
     *
     * @param store contains the lock, in the keys {@code read-write-locks/NAME//...}.
     */
    public static DistributedReadWriteLock of(final Store store, final String name)
    {
        return new DistributedReadWriteLock(store, KeyPrefixes.of("read-write-locks", name));
    }

    /** The lock for processes that only read what is protected. */
    public Acquirable readLock()
    {
        return readers;
    }

    /** The lock for processes that change what is protected. */
    public Acquirable writeLock()
    {
        return writers;
    }
}
