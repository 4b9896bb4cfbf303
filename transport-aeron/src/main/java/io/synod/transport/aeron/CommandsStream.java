// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import io.synod.annotation.Internal;

/** The stream on which members send commands to one subscriber. Not thread-safe. */
@Internal
public final class CommandsStream implements AutoCloseable
{
    private final int streamId;
    private final Arrivals arrivals;
    private final FrameSubscriptions subscriptions;

    CommandsStream(final int streamId, final Arrivals arrivals, final FrameSubscriptions subscriptions)
    {
        this.streamId = streamId;
        this.arrivals = arrivals;
        this.subscriptions = subscriptions;
    }

    public int streamId()
    {
        return streamId;
    }

    /** Whether the driver has opened the stream. Throws if it has refused to. */
    public boolean isOpen()
    {
        return subscriptions.areOpen();
    }

    public Arrivals arrivals()
    {
        return arrivals;
    }

    /** Passes received commands to a handler, and returns the number of fragments read. */
    public int poll(final ControlledFrameHandler handler, final int fragmentLimit)
    {
        return subscriptions.poll(handler, fragmentLimit);
    }

    @Override
    public void close()
    {
        arrivals.close();
        subscriptions.close();
    }
}
