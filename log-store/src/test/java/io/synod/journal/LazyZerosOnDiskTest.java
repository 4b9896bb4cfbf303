// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import io.synod.testkit.JavaProcess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Lazy segments on a loop device with ext4, or with XFS if {@code -Dsynod.fileSystem=xfs} is given. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
final class LazyZerosOnDiskTest
{
    private static final long BALLOT = 1L << 8;
    private static final int BODY_LENGTH = 250_000;
    private static final int FSYNCS = 50;

    @TempDir
    Path directory;

    private final List<Path> mounts = new ArrayList<>();
    private long lastSlot;

    @AfterEach
    void unmount() throws Exception
    {
        for (final Path mount : mounts)
        {
            run("umount", "-l", mount.toString());
        }
    }

    @Test
    void eachByteIsWrittenOnceAndAFullDiskIsHandledBeforeAndAfterAPowerFailure() throws Exception
    {
        final String image = directory.resolve("image").toString();
        final String crashed = directory.resolve("crashed").toString();
        run("truncate", "-s", "1400M", image);
        assumeTrue(JavaProcess.isDone("mkfs." + System.getProperty("synod.fileSystem", "ext4"), "-q", image));
        final Path disk = mount(image);
        final long durableSlot;
        try (MappedJournal journal = open(disk))
        {
            sync(journal);
            final long before = writtenBytes(disk);
            sync(journal);
            final double ratio = (double)(writtenBytes(disk) - before) / FSYNCS / 2 / BODY_LENGTH;
            assertTrue(ratio > 1 && ratio < 1.2, "bytes written per byte: " + ratio);

            durableSlot = lastSlot;
            run("cp", "--sparse=always", image, crashed);

            fillUp(disk);
            sync(journal);
            assertTrue(journal.syncer().isOutOfSpace());
            assertTrue(journal.appendPromise(2 * BALLOT) > 0);
            assertTrue(journal.syncer().force());
        }
        run("umount", mounts.remove(0).toString());
        checkRecovers(mount(crashed), durableSlot);
    }

    private void checkRecovers(final Path disk, final long durableSlot) throws Exception
    {
        // Without this file, startup has nothing to delete.
        Files.deleteIfExists(disk.resolve("journal").resolve(SegmentDescriptor.NEW_NAME));
        final Path ballast = fillUp(disk);
        try
        {
            // This succeeds if the file system had allocated the blocks in advance.
            open(disk).close();
        }
        catch (final StorageFault full)
        {
            assertTrue(full.getMessage().contains("space"), full.getMessage());
        }
        Files.delete(ballast);
        try (MappedJournal journal = open(disk))
        {
            Script.replay(journal);
            assertTrue(journal.lastSlot() >= durableSlot);
            assertEquals(List.of(), Journals.faultySlots(journal));
            fillUp(disk);
            lastSlot = journal.lastSlot();
            while (append(journal))
            {
                journal.syncer().force();
            }
            assertTrue(lastSlot > durableSlot + 1);
        }
    }

    private static MappedJournal open(final Path disk)
    {
        return MappedJournal.open(DiskStorage.open(disk.resolve("journal")),
            Journals.config().withSegmentLength(8 << 20), Journals.INCARNATION);
    }

    private boolean append(final MappedJournal journal)
    {
        final boolean isAppended = Journals.append(journal, Journals.entry(lastSlot + 1, BALLOT, BODY_LENGTH)) > 0;
        lastSlot += isAppended ? 1 : 0;
        return isAppended;
    }

    private void sync(final MappedJournal journal)
    {
        for (int i = 0; i < FSYNCS; i++)
        {
            append(journal);
            append(journal);
            journal.syncer().doWork(0);
            journal.syncer().makeSegment(0);
        }
    }

    private Path mount(final String image) throws Exception
    {
        final Path mount = Files.createDirectory(Path.of(image + "-mount"));
        assumeTrue(JavaProcess.isDone("mount", "-o", "loop", image, mount.toString()), "this user cannot mount");
        mounts.add(mount);
        return mount;
    }

    private static Path fillUp(final Path disk) throws Exception
    {
        final Path ballast = disk.resolve("ballast");
        run("fallocate", "-l", Long.toString(disk.toFile().getFreeSpace() - (24 << 20)), ballast.toString());
        assertThrows(IOException.class, () ->
        {
            try (OutputStream out = Files.newOutputStream(ballast, StandardOpenOption.APPEND))
            {
                while (true)
                {
                    out.write(new byte[16 << 10]);
                }
            }
        });
        return ballast;
    }

    private static long writtenBytes(final Path disk) throws IOException
    {
        final Path device = Path.of(Files.getFileStore(disk).name()).getFileName();
        final String counters = Files.readString(Path.of("/sys/block").resolve(device).resolve("stat"));
        return 512 * Long.parseLong(counters.trim().split(" +", -1)[6]);
    }

    private static void run(final String... command) throws Exception
    {
        assertTrue(JavaProcess.isDone(command), String.join(" ", command));
    }
}
