// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import io.synod.annotation.Internal;

/**
 * What a member has measured on its link to a peer. The counters restart when the link is opened again.
 *
 * @param peerId             the peer's member id.
 * @param roundTripNs        the recent average round-trip time, including queues but not the peer's disk.
 * @param lostPerMillion     how many of a million recent bytes the peer has reported lost.
 * @param sentBytes          the bytes sent to the peer, including retransmissions.
 * @param resentBytes        the bytes retransmitted to the peer.
 * @param reducedMtuLength   the datagram length that the member has fallen back to, because the path drops longer
 *                           datagrams; 0 if it has not.
 * @param receiveBufferLimit the size of the member's own receive buffer in bytes, if the operating system has granted
 *                           less than {@code transport.socketBufferLength}; otherwise 0.
 * @param offloadedBytes     the bytes sent with several datagrams per system call, or {@link #NO_OFFLOAD}.
 */
@Internal
public record LinkStatus(
    int peerId,
    long roundTripNs,
    int lostPerMillion,
    long sentBytes,
    long resentBytes,
    int reducedMtuLength,
    int receiveBufferLimit,
    long offloadedBytes)
{
    /** The value of {@link #offloadedBytes} while UDP offload is turned off, missing, or rejected on this link. */
    public static final long NO_OFFLOAD = -1;

    /** The value of {@link #lostPerMillion} if everything is lost. */
    public static final int MILLION = 1_000_000;

    /** Returns the share of the recent bytes that were lost, from 0 to 1. */
    public double lossRatio()
    {
        return (double)lostPerMillion / MILLION;
    }
}
