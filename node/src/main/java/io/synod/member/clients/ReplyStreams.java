// SPDX-License-Identifier: Apache-2.0
package io.synod.member.clients;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

import org.agrona.concurrent.NanoClock;

import io.synod.transport.aeron.ResponseStream;

/**
 * Manages a node's outgoing streams to clients. A node has one instance for responses, and one for subscription data.
 * Each instance opens one stream per client process. All connections of that process share the stream.
 * <p>
 * A stream stays open for a moment after its last connection, so that the process's next connection can reuse it. Aeron
 * takes seconds to free a closed stream, so shared memory would otherwise grow with the rate of new connections.
 */
final class ReplyStreams
{
    /** A failed stream is opened again at most once a second: each attempt may do a DNS lookup. */
    private static final long REOPEN_AFTER_NS = 1_000_000_000L;
    private static final long KEEP_UNUSED_NS = 2_000_000_000L;
    private static final long SWEEP_INTERVAL_NS = 100_000_000L;

    /** The stream for all connections that name the same channel and stream id. */
    static final class Shared
    {
        final ResponseStream stream;
        /** For subscriptions, of which only one sends at a time. */
        final StreamShares shares;
        private final String key;
        private final long openedNs;
        private int connections;
        private long leftNs;

        private Shared(final String key, final ResponseStream stream, final NanoClock clock)
        {
            this.key = key;
            this.stream = stream;
            shares = new StreamShares(stream::offerPaced, clock);
            openedNs = clock.nanoTime();
        }
    }

    /** Opens a stream; returns null if it is rejected. */
    @FunctionalInterface
    interface Opener
    {
        ResponseStream open(String channel, int streamId, int termLength);
    }

    private final Opener opener;
    private final int termLength;
    private final Map<String, Shared> byKey = new HashMap<>();
    private final Set<Shared> unused = new HashSet<>();
    private final NanoClock clock;
    private long sweptNs;

    ReplyStreams(final Opener opener, final int termLength, final NanoClock clock)
    {
        this.opener = opener;
        this.clock = clock;
        sweptNs = clock.nanoTime();
        this.termLength = termLength;
    }

    /** Adds a connection to a stream, which is opened if needed. Returns null if the stream is rejected. */
    Shared join(final long owner, final String channel, final int streamId)
    {
        return join(owner + " " + streamId + " " + channel, channel, streamId);
    }

    /** As {@link #join}, for the main log. Its feeder has a separate thread, so named logs must not get its streams. */
    Shared joinMain(final long owner, final String channel, final int streamId)
    {
        return join("main " + owner + " " + streamId + " " + channel, channel, streamId);
    }

    private Shared join(final String key, final String channel, final int streamId)
    {
        Shared shared = byKey.get(key);
        final long nowNs = clock.nanoTime();
        if (shared == null || shared.stream.isFailed() && nowNs - shared.openedNs >= REOPEN_AFTER_NS)
        {
            final ResponseStream stream = opener.open(channel, streamId, termLength);
            if (stream == null)
            {
                return null;
            }
            // Connections that use a failed stream keep it until they connect again.
            shared = new Shared(key, stream, clock);
            byKey.put(key, shared);
        }
        shared.connections++;
        unused.remove(shared);
        return shared;
    }

    /** Removes a connection from a stream. No other thread may send for that connection any more. */
    void leave(final Shared shared)
    {
        shared.connections--;
        shared.leftNs = clock.nanoTime();
        if (shared.connections == 0 && !closeIfUseless(shared, shared.leftNs))
        {
            unused.add(shared);
        }
    }

    /** Closes the streams that no connection has reused in time. */
    void closeUnused()
    {
        if (!unused.isEmpty() && clock.nanoTime() - sweptNs >= SWEEP_INTERVAL_NS)
        {
            sweptNs = clock.nanoTime();
            unused.removeIf(shared -> closeIfUseless(shared, sweptNs));
        }
    }

    private boolean closeIfUseless(final Shared shared, final long nowNs)
    {
        final boolean isGone = shared.stream.isFailed() ||
            !shared.stream.isConnected() && nowNs - shared.openedNs >= REOPEN_AFTER_NS;
        if (!isGone && nowNs - shared.leftNs < KEEP_UNUSED_NS)
        {
            return false;
        }
        byKey.remove(shared.key, shared);
        shared.stream.close();

        return true;
    }
}
