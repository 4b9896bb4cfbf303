// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.IOException;
import java.nio.file.Path;

import org.agrona.concurrent.AtomicBuffer;

import io.synod.annotation.Internal;
import io.synod.process.MetricsFile;

/**
 * The file {@code node.dat} in a node's data directory, which contains its counters and errors. It can be read while
 * the node is running and after it has stopped. {@link NodeReport} contains a copy of its contents.
 *
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag")
@Internal
public final class NodeFile implements AutoCloseable
{
    /** The file name. */
    public static final String NAME = MetricsFile.NAME;

    private final MetricsFile file;

    private NodeFile(final MetricsFile file)
    {
        this.file = file;
    }

    /**
     * Maps the file of a node read-only. The node may be running.
     *
     * @param directory the node's data directory.
     * @throws IOException if the file does not exist or is not a node file.
     */
    public static NodeFile open(final Path directory) throws IOException
    {
        return new NodeFile(MetricsFile.open(directory));
    }

    public long pid()
    {
        return file.pid();
    }

    public int memberId()
    {
        return file.memberId();
    }

    public long startMs()
    {
        return file.startMs();
    }

    /** Returns the counter names, in the layout of Agrona's {@code CountersManager}. */
    public AtomicBuffer countersMetadata()
    {
        return file.countersMetadata();
    }

    /** Returns the counter values, in the layout of Agrona's {@code CountersManager}. */
    public AtomicBuffer countersValues()
    {
        return file.countersValues();
    }

    /** Returns the distinct errors, in the layout of Agrona's {@code DistinctErrorLog}. */
    public AtomicBuffer errors()
    {
        return file.errors();
    }

    /** Does nothing. The file is unmapped when its buffers are garbage collected. */
    @Override
    public void close()
    {
        // Buffers that callers still use must stay readable.
    }
}
