// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

import io.synod.transport.aeron.ClientStreams;
import io.synod.transport.aeron.PeerLinks;

/** What carries a node's frames: a media driver with its streams, or a simulated network. */
public interface NodeTransport
{
    PeerLinks peers();

    ClientStreams clients();

    /** Receives, at the start of the replica thread's step. Returns the bytes received. */
    int receive();

    /** Sends what the step has offered. Returns the amount of work, which is about the bytes sent. */
    int send();
}
