// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.journal.WriteAheadFile.Piece;

/** Read-only access to a directory that another process may be using. It changes nothing and takes no lock. */
record ReadOnlyDirectory(Path directory, List<Piece> writtenAhead) implements Storage
{
    ReadOnlyDirectory(final Path directory)
    {
        this(directory, List.of());
    }

    @Override
    public List<String> list()
    {
        return DiskStorage.list(directory);
    }

    @Override
    public MappedFile open(final String name)
    {
        final MappedFile file = DiskMapping.open(directory.resolve(name), FileChannel.MapMode.READ_ONLY, 0, null);
        return SegmentDescriptor.isName(name) ? RestoredView.of(file, writtenAhead) : file;
    }

    @Override
    public NewFile create(final String name, final int length, final int pieceLength)
    {
        throw readOnly();
    }

    @Override
    public NewFile reuse(final String name, final int length, final int pieceLength)
    {
        throw readOnly();
    }

    @Override
    public boolean fill(final String name, final int offset, final int length, final int pieceLength)
    {
        throw readOnly();
    }

    @Override
    public boolean rename(final String from, final String to)
    {
        throw readOnly();
    }

    @Override
    public boolean hasSpaceFor(final long length)
    {
        throw readOnly();
    }

    @Override
    public String refusal()
    {
        throw readOnly();
    }

    @Override
    public void delete(final String name)
    {
        throw readOnly();
    }

    @Override
    public void forceDirectory()
    {
        throw readOnly();
    }

    @Override
    public long bootId()
    {
        return DiskStorage.readBootId();
    }

    @Override
    public UnsafeBuffer memory(final int length)
    {
        return new UnsafeBuffer(ByteBuffer.allocateDirect(length));
    }

    /** Uses the system's temporary directory, because the journal's directory must not change. */
    @Override
    public ScratchFile scratch(final int pageLength)
    {
        final Path path = Path.of(System.getProperty("java.io.tmpdir"), "synod-" + UUID.randomUUID() + ".tmp");
        return new DiskScratch(path, DiskScratch.TEMPORARY, pageLength, null);
    }

    @Override
    public void close()
    {
        // Nothing to release.
    }

    static UnsupportedOperationException readOnly()
    {
        return new UnsupportedOperationException("this directory is open read-only");
    }
}
