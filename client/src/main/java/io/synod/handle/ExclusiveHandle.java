// SPDX-License-Identifier: Apache-2.0
package io.synod.handle;

/**
 * A handle that one thread at a time may use. A <i>use</i> is a call, such as a poll, that holds the {@link UseLock}.
 * If the handle is closed during a use, its resources are released when that use ends.
 */
public abstract class ExclusiveHandle implements Handle
{
    protected final UseLock use = new UseLock();

    /** Releases the resources. Called once, and never during a use. */
    protected abstract void releaseResources();

    protected final void endUse()
    {
        if (use.endUse())
        {
            release();
        }
    }

    @Override
    public void close()
    {
        if (use.close())
        {
            release();
        }
    }

    /**
     * Calls {@link #releaseResources} with the interrupt flag cleared, so that the handle can still end its session or
     * save its position.
     */
    private void release()
    {
        final boolean wasInterrupted = Thread.interrupted();
        try
        {
            releaseResources();
        }
        finally
        {
            Interrupts.restore(wasInterrupted);
        }
    }

    @Override
    public final boolean isHandling()
    {
        return use.isMine();
    }
}
