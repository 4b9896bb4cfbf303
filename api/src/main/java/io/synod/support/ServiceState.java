// SPDX-License-Identifier: Apache-2.0
package io.synod.support;

/** The state of a service, which consists of plain objects. Commands must wait while a member reads all of it. */
public interface ServiceState
{
    /** Whether reading the whole state may take long enough for clients to notice. Any thread may call this. */
    boolean isLarge();

    /**
     * Whether to call {@link #hash} after an entry. Members with equal states mostly choose the same entries.
     *
     * @param previousNs the replicated time of the entry before it.
     */
    boolean isHashDue(long previousNs, long timeNs);

    /**
     * Returns a hash of the whole state. Only some members call this, so it changes nothing that is replicated.
     *
     * @param onProgress runs often. What it throws ends the call.
     */
    long hash(Runnable onProgress);

    /** Returns the same object on every call; null if the replay of this state is not checked. */
    default ServiceHistory history()
    {
        return null;
    }

    /** The newest version whose state the new classes or {@code onUpgrade} migrate; 0 if none. It is constant. */
    default int migratedVersion()
    {
        return 0;
    }

    /**
     * Activates the newest version on a copy of the state, and discards the copy.
     *
     * @param timeNs the replicated time.
     * @return why that has failed; null if it has not.
     */
    default String tryMigration(final long timeNs)
    {
        return null;
    }
}
