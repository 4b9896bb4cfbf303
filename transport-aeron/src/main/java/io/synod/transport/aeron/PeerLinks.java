// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.util.List;

import io.synod.annotation.Internal;
import io.synod.transport.FrameSink;
import io.synod.transport.client.LinkStatus;

/** A node's streams to and from the other nodes. Only the replica thread uses them, except for {@link #links}. */
@Internal
public interface PeerLinks extends FrameSink
{
    /** Opens the stream to a peer, or moves it to a new address. */
    void open(MemberAddress peer);

    /** Looks up the host of a peer again, because the peer does not answer. */
    void findAgain(int memberId);

    void close(int memberId);

    /** Sends these peers nothing but the node's own state. */
    void mute(long peers);

    /** Passes frames that have arrived to the handler, and returns the number of fragments. */
    int poll(FrameHandler handler, int fragmentLimit);

    List<LinkStatus> links();
}
