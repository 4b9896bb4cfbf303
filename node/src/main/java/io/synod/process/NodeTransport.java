// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

import io.synod.transport.aeron.ClientStreams;
import io.synod.transport.aeron.PeerLinks;

/** What carries a node's frames: a media driver with its streams, or a simulated network. */
public interface NodeTransport
{
    PeerLinks peers();

    ClientStreams clients();

    /** Sends and receives, on the replica thread. Returns the amount of work, which is about the bytes moved. */
    int doWork(boolean isBusy);
}
