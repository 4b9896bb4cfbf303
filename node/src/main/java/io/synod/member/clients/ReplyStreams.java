// SPDX-License-Identifier: Apache-2.0
package io.synod.member.clients;

import java.util.HashMap;
import java.util.Map;

import io.synod.transport.aeron.ResponseLink;

/**
 * Manages a node's outgoing streams to clients. A node has one instance for responses, and one for subscription data.
 * Each instance opens one stream per client process. All connections of that process share the stream.
 */
final class ReplyStreams
{
    /** A failed stream is opened again at most once a second: each attempt may do a DNS lookup. */
    private static final long REOPEN_AFTER_NS = 1_000_000_000L;

    /** The stream for all connections that name the same channel and stream id. */
    static final class Shared
    {
        final ResponseLink stream;
        private final String key;
        private final long openedNs;
        private int connections;

        private Shared(final String key, final ResponseLink stream, final long openedNs)
        {
            this.key = key;
            this.stream = stream;
            this.openedNs = openedNs;
        }
    }

    /** Opens a stream; returns null if it is rejected. */
    @FunctionalInterface
    interface Opener
    {
        ResponseLink open(String channel, int streamId, int termLength);
    }

    private final Opener opener;
    private final int termLength;
    private final Map<String, Shared> byKey = new HashMap<>();

    ReplyStreams(final Opener opener, final int termLength)
    {
        this.opener = opener;
        this.termLength = termLength;
    }

    /** Adds a connection to a stream, which is opened if needed. Returns null if the stream is rejected. */
    Shared join(final long owner, final String channel, final int streamId)
    {
        final String key = owner + " " + streamId + " " + channel;
        Shared shared = byKey.get(key);
        final long nowNs = System.nanoTime();
        if (shared == null || shared.stream.isFailed() && nowNs - shared.openedNs >= REOPEN_AFTER_NS)
        {
            final ResponseLink stream = opener.open(channel, streamId, termLength);
            if (stream == null)
            {
                return null;
            }
            // Connections that use a failed stream keep it until they connect again.
            shared = new Shared(key, stream, nowNs);
            byKey.put(key, shared);
        }
        shared.connections++;
        return shared;
    }

    /** Opens a stream that no other connection shares. Returns null if the stream is rejected. */
    Shared openAlone(final String channel, final int streamId)
    {
        final ResponseLink stream = opener.open(channel, streamId, termLength);
        if (stream == null)
        {
            return null;
        }
        final Shared alone = new Shared("", stream, System.nanoTime());
        alone.connections++;
        return alone;
    }

    /** Removes a connection from a stream, and closes the stream if no connection is left. */
    void leave(final Shared shared)
    {
        shared.connections--;
        if (shared.connections == 0)
        {
            byKey.remove(shared.key, shared);
            shared.stream.close();
        }
    }
}
