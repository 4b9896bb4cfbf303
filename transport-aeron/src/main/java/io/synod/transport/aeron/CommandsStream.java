// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

/** The stream on which members send commands to one subscriber. Not thread-safe. */
record CommandsStream(TransportDriver driver, int streamId, Arrivals arrivals, FrameSubscriptions subscriptions)
    implements CommandChannel
{
    @Override
    public boolean isOpen()
    {
        return subscriptions.areOpen();
    }

    @Override
    public int poll(final ControlledFrameHandler handler, final int fragmentLimit)
    {
        return subscriptions.poll(handler, fragmentLimit);
    }

    @Override
    public boolean notifyArrivals(final Runnable action)
    {
        // Only the thread that runs the media driver sees each datagram arrive.
        final boolean seesArrivals = driver.sleeper() != null;
        if (seesArrivals)
        {
            arrivals.runOnArrival(action);
        }
        return seesArrivals;
    }

    @Override
    public long datagrams(final int memberId)
    {
        return arrivals.datagrams(memberId);
    }

    @Override
    public long commandBytes(final int memberId)
    {
        return arrivals.commandBytes(memberId);
    }

    @Override
    public void close()
    {
        arrivals.close();
        subscriptions.close();
    }
}
