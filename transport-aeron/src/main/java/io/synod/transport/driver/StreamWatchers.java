// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.driver;

import java.io.File;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntConsumer;

/**
 * Lets a subscriber see every datagram of a stream arrive, even those that Aeron cannot deliver yet, or never delivers.
 * Like {@link StreamFlows}, this table covers all media drivers of the process.
 */
public final class StreamWatchers
{
    private static final Map<Key, Watcher> WATCHERS = new ConcurrentHashMap<>();

    /** Called by the driver's receiver thread, as are the actions that it returns. */
    @FunctionalInterface
    public interface Watcher
    {
        /**
         * Returns the action for each datagram of the sender that has this Aeron session id. Its argument is the length
         * of a long datagram that arrives while an earlier one is missing, and otherwise 0.
         */
        IntConsumer onSender(int sessionId);
    }

    private record Key(File directory, int streamId)
    {
    }

    private StreamWatchers()
    {
    }

    /** Watches the senders that begin from now on, until the returned action is run. */
    public static Runnable add(final File directory, final int streamId, final Watcher watcher)
    {
        final Key key = new Key(directory, streamId);
        WATCHERS.put(key, watcher);
        return () -> WATCHERS.remove(key, watcher);
    }

    /** Returns null if the stream is not watched. */
    static IntConsumer onSender(final File directory, final int streamId, final int sessionId)
    {
        final Watcher watcher = WATCHERS.get(new Key(directory, streamId));
        return watcher == null ? null : watcher.onSender(sessionId);
    }
}
