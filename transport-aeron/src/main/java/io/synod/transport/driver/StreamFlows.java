// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.driver;

import java.io.File;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.aeron.Aeron;
import io.aeron.Publication;

/**
 * Lets the writer of a publication find its {@link StreamFlow}. An Aeron client knows its media driver only by the
 * driver's directory, even in the same process, so this table covers all drivers of the process.
 */
public final class StreamFlows
{
    private static final Map<Key, StreamFlow> FLOWS = new ConcurrentHashMap<>();

    private record Key(File directory, long stream)
    {
    }

    private StreamFlows()
    {
    }

    /** The stream is identified by its {@link SealedSockets#key}. */
    static void add(final File directory, final long stream, final StreamFlow flow)
    {
        FLOWS.put(new Key(directory, stream), flow);
    }

    static void remove(final File directory, final long stream)
    {
        FLOWS.remove(new Key(directory, stream));
    }

    /** Finds a connected publication's flow. Returns null if the driver is in another process. */
    public static StreamFlow find(final Aeron aeron, final Publication publication)
    {
        return FLOWS.get(new Key(
            aeron.context().aeronDirectory(), SealedSockets.key(publication.streamId(), publication.sessionId())));
    }
}
