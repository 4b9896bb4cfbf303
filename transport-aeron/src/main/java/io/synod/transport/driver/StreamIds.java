// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.driver;

/** The ids of Aeron's streams. The driver's sockets tell from the id who may send on a stream, and how to send it. */
public final class StreamIds
{
    /** Stream of heartbeats between members; never retransmitted. */
    public static final int HEARTBEATS_STREAM_ID = 0;

    /** Stream of frames between members. */
    public static final int PEERS_STREAM_ID = 1;

    public static final int REQUESTS_STREAM_ID = 2;

    /** Exclusive. Members of 1.1.0 reject higher ids from clients. */
    private static final int CLIENTS_ID_LIMIT = 1 << 30;

    private StreamIds()
    {
    }

    /** Whether only members may send on a stream. */
    public static boolean isBetweenMembers(final int streamId)
    {
        return streamId == PEERS_STREAM_ID || streamId == HEARTBEATS_STREAM_ID;
    }

    /** Whether a client may name this stream id for its responses. The ids on which members listen are excluded. */
    public static boolean isClientsStreamId(final int streamId)
    {
        return streamId > REQUESTS_STREAM_ID && streamId < CLIENTS_ID_LIMIT;
    }

    public static int clientsStreamId(final int random)
    {
        final int streamId = random & (CLIENTS_ID_LIMIT - 1);
        return isClientsStreamId(streamId) ? streamId : streamId + REQUESTS_STREAM_ID + 1;
    }
}
