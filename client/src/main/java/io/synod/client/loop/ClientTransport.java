// SPDX-License-Identifier: Apache-2.0
package io.synod.client.loop;

import java.util.concurrent.CompletableFuture;

import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.aeron.MemberChannels;

/** Opens a client's channels to the members. Only the loop opens them, and no method may block. */
public interface ClientTransport
{
    /**
     * Begins to open the channels, without waiting for members. The previous channels are closed by then.
     *
     * @return a future that has null if the channels cannot be opened for now, and that is no reason to fail requests.
     */
    CompletableFuture<MemberChannels> open(MemberAddresses members);

    /** As {@link #open}, for connections that have lost their channels. */
    default CompletableFuture<MemberChannels> reopen(final MemberAddresses members)
    {
        return open(members);
    }

    /** Begins to close channels that this transport has opened. */
    default CompletableFuture<Void> close(final MemberChannels channels)
    {
        channels.close();
        return CompletableFuture.completedFuture(null);
    }

    /** The longest command that fits into a frame, in bytes. Any thread may call this. */
    int maxCommandLength();
}
