// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

import org.agrona.DirectBuffer;

import io.synod.simulator.environment.SimStream;
import io.synod.transport.aeron.ControlledFrameHandler;

/** The ends that clients' links have on one node. They outlive its restarts. */
abstract class LinkEnd
{
    final List<SimLink> links = new ArrayList<>();

    final void attach(final SimLink link)
    {
        links.removeIf(SimLink::isGone);
        links.add(link);
    }

    /** Passes the requests that have arrived to the node's duty cycle, and returns their number. */
    final int poll(final ControlledFrameHandler handler)
    {
        final Predicate<SimStream.Frame> node = frame -> deliver(frame, handler);
        int count = 0;
        for (int i = 0; i < links.size() && isAlive(); i++)
        {
            count += links.get(i).pollRequests(node);
        }
        return count;
    }

    abstract boolean isAlive();

    /** Whether this end belongs to one named log, whose replica may sleep. */
    boolean isNamedLog()
    {
        return false;
    }

    abstract void wake();

    /** Called when a client has sent a frame. */
    abstract void onSent(DirectBuffer head, DirectBuffer body, int offset, int length);

    /** Returns false if the node has left the frame in its stream, or has crashed. */
    abstract boolean deliver(SimStream.Frame frame, ControlledFrameHandler handler);
}
