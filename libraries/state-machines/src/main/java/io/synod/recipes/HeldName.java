// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.util.concurrent.CompletableFuture;

import io.synod.store.Op;

/** A name from {@link UniqueNames#hold}. This process owns it until it closes this object or loses the name. */
public final class HeldName implements AutoCloseable
{
    private final String name;
    private final String key;
    private final LeasedKey leasedKey;

    HeldName(final String name, final String key, final LeasedKey leasedKey)
    {
        this.name = name;
        this.key = key;
        this.leasedKey = leasedKey;
    }

    public String name()
    {
        return name;
    }

    /** Whether the name is certain to still belong to this process. Once false, it stays false. */
    public boolean isHeld()
    {
        return leasedKey.isHeld();
    }

    /** Completes as soon as the name is released, or lost in an outage. Callbacks must not block. */
    public CompletableFuture<Void> lost()
    {
        return leasedKey.over;
    }

    /**
     * Releases the name.
     *
     * @return a future that completes when others can take it.
     */
    public CompletableFuture<Void> release()
    {
        // Ignore the result: others can also take the name if it was already lost.
        return leasedKey.release(Op.delete(key)).thenAccept(Outcomes::forget);
    }

    /** As {@link #release}, but waits for it to complete. */
    @Override
    public void close()
    {
        release().join();
    }
}
