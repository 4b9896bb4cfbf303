// SPDX-License-Identifier: Apache-2.0
package io.synod.support;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Connects {@code SnapshotFiles} with the snapshot that the calling thread is writing or restoring. It belongs to the
 * thread and not to the stream, because state machines wrap the stream before they pass it on.
 */
public final class AttachedFiles implements AutoCloseable
{
    /** Adds files to a snapshot. */
    @FunctionalInterface
    public interface Sink
    {
        /** Returns the file's number in the snapshot. The file may be deleted afterward. */
        int attach(Path file) throws IOException;
    }

    /** Provides the files of a snapshot. */
    @FunctionalInterface
    public interface Source
    {
        /** Creates {@code target}, which must not exist, with the contents of the file that has this number. */
        void extract(int number, Path target) throws IOException;
    }

    private static final ThreadLocal<AttachedFiles> CURRENT = new ThreadLocal<>();

    private final AttachedFiles outer = CURRENT.get();
    private final Sink sink;
    private final Source source;

    private AttachedFiles(final Sink sink, final Source source)
    {
        this.sink = sink;
        this.source = source;
    }

    /** Sets the calling thread's sink and source until the result is closed. Either may be null. */
    public static AttachedFiles use(final Sink sink, final Source source)
    {
        final AttachedFiles files = new AttachedFiles(sink, source);
        CURRENT.set(files);

        return files;
    }

    public static Optional<Sink> sink()
    {
        return Optional.ofNullable(CURRENT.get()).map(files -> files.sink);
    }

    public static Optional<Source> source()
    {
        return Optional.ofNullable(CURRENT.get()).map(files -> files.source);
    }

    @Override
    public void close()
    {
        CURRENT.set(outer);
    }
}
