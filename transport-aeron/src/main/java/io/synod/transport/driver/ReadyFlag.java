// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.driver;

/** A socket's readiness flag. A missed update is harmless: the {@link SocketWatcher}'s next check sets it again. */
public final class ReadyFlag
{
    private boolean isReady = true;
    /** Null unless only a full cycle reads the socket. */
    private DriverCycle cycle;

    /** Makes each datagram request a full cycle. */
    void leaveTo(final DriverCycle newCycle)
    {
        cycle = newCycle;
    }

    public void setReady()
    {
        isReady = true;
        if (cycle != null)
        {
            cycle.requestFullCycle();
        }
    }

    boolean isReady()
    {
        return isReady;
    }

    public boolean takeReady()
    {
        final boolean wasReady = isReady;
        isReady = false;
        return wasReady;
    }
}
