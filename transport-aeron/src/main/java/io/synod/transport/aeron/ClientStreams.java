// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import io.synod.annotation.Internal;
import io.synod.transport.keys.Party;

/** The streams on which a node receives requests, and on which it responds. Only the replica thread uses them. */
@Internal
public interface ClientStreams
{
    /** Passes requests that have arrived to the handler, and returns the number of fragments. */
    int poll(ControlledFrameHandler handler, int fragmentLimit);

    /** Who has sent the frame that is being handled. */
    Party sender();

    /** Whether clients without credentials are accepted. */
    boolean isOpen();

    /** Opens a stream for replies; null if the client's channel is refused. */
    ResponseStream openResponse(String channel, int streamId, int termLength);

    /** Opens a stream for subscriptions and backups; null if the client's channel is refused. */
    ResponseStream openCommands(String channel, int streamId, int termLength);
}
