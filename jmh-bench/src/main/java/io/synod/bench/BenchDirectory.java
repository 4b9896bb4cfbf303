// SPDX-License-Identifier: Apache-2.0
package io.synod.bench;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

import io.synod.ReplicatedStateMachine;
import io.synod.journal.DiskStorage;
import io.synod.journal.Durability;
import io.synod.journal.Incarnation;
import io.synod.journal.JournalConfig;
import io.synod.journal.MappedJournal;
import io.synod.node.IdleMode;
import io.synod.node.NodeBuilder;
import io.synod.node.SynodNode;
import io.synod.support.FileTrees;
import io.synod.testkit.LoopbackPorts;

/**
 * A temporary directory for one benchmark iteration. It is created in {@code -Dsynod.bench.dir}, or else in the
 * system's temporary directory, which may be in memory rather than on a disk.
 */
record BenchDirectory(Path path)
{
    /** The journal fills its segments with zeros in writes of this length. */
    static final int PIECE_LENGTH = 64 << 10;

    private static final int FORCE_LENGTH = 1 << 20;

    BenchDirectory() throws IOException
    {
        this(Files.createTempDirectory(Files.createDirectories(
            Path.of(System.getProperty("synod.bench.dir", System.getProperty("java.io.tmpdir")))), "synod-bench"));
    }

    MappedJournal openJournal(final int segmentLength, final Durability durability)
    {
        return MappedJournal.open(
            DiskStorage.open(path.resolve("journal")),
            JournalConfig.defaults(1, 1).withSegmentLength(segmentLength).withDurability(durability),
            new Incarnation(1, 2));
    }

    /** Creates a fully allocated file of zeros. With {@link #PIECE_LENGTH}, it is written like a journal segment. */
    FileChannel makeFilled(final String name, final int length, final int pieceLength) throws IOException
    {
        final FileChannel channel = open(name);
        final ByteBuffer zeros = ByteBuffer.allocateDirect(pieceLength);
        for (int filled = 0; filled < length; filled += pieceLength)
        {
            channel.write(zeros.clear(), filled);
            if ((filled + pieceLength) % FORCE_LENGTH == 0)
            {
                channel.force(false);
            }
        }
        channel.force(true);
        return channel;
    }

    FileChannel makeSparse(final String name, final int length) throws IOException
    {
        final FileChannel channel = open(name);
        channel.write(ByteBuffer.allocate(1), length - 1);
        channel.force(true);
        return channel;
    }

    void delete()
    {
        FileTrees.deleteUnchecked(path);
    }

    /** Starts a one-member cluster that does not fsync and whose threads never sleep. The state machine may be null. */
    SynodNode launchNode(final ReplicatedStateMachine machine)
    {
        final NodeBuilder builder = SynodNode.builder(0, "0=127.0.0.1:" + LoopbackPorts.find(1)[0], path)
            .idleMode(IdleMode.YIELD).durability(Durability.WRITTEN);
        return (machine == null ? builder : builder.stateMachine(machine)).start();
    }

    private FileChannel open(final String name) throws IOException
    {
        return FileChannel.open(
            path.resolve(name), StandardOpenOption.CREATE_NEW, StandardOpenOption.READ, StandardOpenOption.WRITE);
    }
}
