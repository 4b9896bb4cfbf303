// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.demo;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import org.agrona.IoUtil;

import io.synod.journal.DiskStorage;
import io.synod.processes.FreePorts;
import io.synod.protocol.Ballot;
import io.synod.protocol.Role;

/** The processes of the members, and their files. */
final class DemoCluster implements AutoCloseable
{
    private static final Path MEMORY = Path.of("/dev/shm");

    /** Bytes that the media driver of one member needs. */
    private static final long MEMORY_NEEDED = 512L << 20;

    final List<DemoMember> all = new ArrayList<>();
    final String members;
    final Path directory;
    private final Path driverDirectory;
    final boolean isTemporary;
    private final Thread atExit = new Thread(this::end, "synod-demo-end");
    private boolean isKept;

    /**
     * Chooses ports and makes directories. Starts no process yet. The journals go into the given directory, or, if that
     * is null, into one that is removed at the end.
     */
    DemoCluster(final int count, final Path given)
    {
        members = FreePorts.members(count);
        isTemporary = given == null;
        try
        {
            directory = isTemporary ? Files.createTempDirectory("synod-demo-") : Files.createDirectories(given);
            driverDirectory = Files.createTempDirectory(driverBase(count), "synod-demo-driver-");
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException("cannot create a directory for the members: " + ex, ex);
        }
        for (int id = 0; id < count; id++)
        {
            all.add(new DemoMember(id, members, directory, driverDirectory));
        }
        Runtime.getRuntime().addShutdownHook(atExit);
    }

    /**
     * The directory for the media drivers: in shared memory if that has room for all of them. Containers often have
     * only 64 MiB.
     */
    static Path driverBase(final int count) throws IOException
    {
        final boolean hasRoom = Files.isDirectory(MEMORY) && Files.isWritable(MEMORY) &&
            DiskStorage.usableBytes(MEMORY) >= count * MEMORY_NEEDED;
        return hasRoom ? MEMORY : Path.of(System.getProperty("java.io.tmpdir"));
    }

    void start()
    {
        all.forEach(DemoMember::start);
    }

    /** The address of one member, for a client that reads only from it. */
    String only(final DemoMember member)
    {
        return members.split(",")[member.memberId];
    }

    /** The member that leads at the greatest ballot; null if none leads. */
    DemoMember leader()
    {
        DemoMember leader = null;
        long greatest = Ballot.NONE;
        for (final DemoMember member : all)
        {
            final long ballot = member.counter("leaderBallot");
            if (member.isRunning() && member.counter("role") == Role.LEADER.ordinal() && ballot > greatest)
            {
                leader = member;
                greatest = ballot;
            }
        }
        return leader;
    }

    /** A member whose process has ended unexpectedly; null if there is none. */
    DemoMember died()
    {
        return all.stream().filter(DemoMember::hasDied).findFirst().orElse(null);
    }

    /** Keeps the files, because they may explain a failure. */
    void keep()
    {
        isKept = true;
    }

    @Override
    public void close()
    {
        end();
        Runtime.getRuntime().removeShutdownHook(atExit);
    }

    private void end()
    {
        all.forEach(DemoMember::kill);
        all.forEach(DemoMember::awaitEnd);
        IoUtil.delete(driverDirectory.toFile(), true);
        if (isTemporary && !isKept)
        {
            IoUtil.delete(directory.toFile(), true);
        }
    }
}
