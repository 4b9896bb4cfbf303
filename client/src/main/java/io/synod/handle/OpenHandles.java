// SPDX-License-Identifier: Apache-2.0
package io.synod.handle;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import org.agrona.CloseHelper;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

/** The handles that were opened and have not released their resources yet. */
public final class OpenHandles
{
    /** The limit for {@link #awaitReleased}. A handle ends its session far sooner, but a handler may take any time. */
    private static final long DEADLINE_NS = 10_000_000_000L;

    private final List<Handle> all = new CopyOnWriteArrayList<>();
    private final long deadlineNs;

    public OpenHandles()
    {
        this(DEADLINE_NS);
    }

    OpenHandles(final long deadlineNs)
    {
        this.deadlineNs = deadlineNs;
    }

    public void add(final Handle handle)
    {
        all.add(handle);
    }

    public void remove(final Handle handle)
    {
        all.remove(handle);
    }

    public boolean isEmpty()
    {
        return all.isEmpty();
    }

    public boolean isHandling()
    {
        return all.stream().anyMatch(Handle::isHandling);
    }

    public void beginFlush()
    {
        all.forEach(Handle::beginFlush);
    }

    public void abandonCommands()
    {
        all.forEach(Handle::abandonCommands);
    }

    /** Closes all handles, and waits for those that another thread is already closing. */
    public void closeAll()
    {
        all.forEach(Handle::prepareClose);
        Closing.closeAll(() -> CloseHelper.closeAll(all), this::awaitReleased);
    }

    /**
     * Waits until all handles have released their resources, or the deadline passes. If the caller is a handler, it
     * does not wait for its own handle.
     */
    public void awaitReleased()
    {
        final IdleStrategy idle = new BackoffIdleStrategy();
        final long startNs = System.nanoTime();
        while (!all.stream().allMatch(Handle::isHandling) && System.nanoTime() - startNs < deadlineNs)
        {
            idle.idle();
        }
    }
}
