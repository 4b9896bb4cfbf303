// SPDX-License-Identifier: Apache-2.0
package io.synod.logs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.LogOptions;
import io.synod.catalog.Catalog;
import io.synod.journal.StorageFault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The plans and directories of named logs. */
final class LogDirectoriesTest
{
    private static final LogPlan PLAN = new LogPlan(
        7, "orders/0", Long.MIN_VALUE | 1, true, LogOptions.defaults().withMachine("store").withProperty("a", "b\n c"));

    @TempDir
    private Path data;

    @Test
    void thePlanOfARestoredCatalogHasTheCatalogsSnapshotInterval()
    {
        assertEquals(new Catalog().entry(Catalog.ID).options(),
            new LogPlan(Catalog.ID, Catalog.NAME, 1, false, LogOptions.defaults()).options());
    }

    @Test
    void aRebuildLeavesTheOldDirectoryOrTheWholeNewOne() throws IOException
    {
        final LogDirectories directories = new LogDirectories(data);
        directories.write(PLAN);
        Files.writeString(directories.of(7).resolve("data"), "old");
        assertThrows(IOException.class, () -> directories.rebuild(PLAN, (scratch, replica) ->
        {
            Files.createDirectory(replica);
            throw new IOException("the disk is full");
        }));
        assertEquals("old", Files.readString(directories.of(7).resolve("data")));

        directories.rebuild(PLAN,
            (scratch, replica) -> Files.writeString(Files.createDirectory(replica).resolve("data"), "new"));
        // A crash between the two renames, and the remains of another attempt.
        Files.move(directories.of(7), data.resolve("logs/7.new"));
        Files.createDirectory(data.resolve("logs/7.scratch"));
        directories.finishDeletions();

        assertEquals(PLAN, directories.read(7));
        assertEquals("new", Files.readString(directories.of(7).resolve("data")));
        assertEquals("old", Files.readString(directories.asideOf(7).resolve("data")));
        assertFalse(Files.exists(data.resolve("logs/7.scratch")));
    }

    @Test
    void aPlanIsReadAsItWasWrittenAndAnyDamageIsNoticed() throws IOException
    {
        final LogDirectories directories = new LogDirectories(data);
        directories.write(PLAN);
        assertEquals(PLAN, directories.read(7));

        final Path file = directories.of(7).resolve("plan");
        final byte[] whole = Files.readAllBytes(file);
        final SplittableRandom random = new SplittableRandom(1);
        // The line end after the checksum does not matter.
        for (int i = 0; i < whole.length - 1; i++)
        {
            final byte[] changed = whole.clone();
            changed[i] ^= (byte)(0x10 << random.nextInt(4));
            Files.write(file, changed);
            assertThrows(StorageFault.class, () -> directories.read(7), "changed at " + i);
            Files.write(file, Arrays.copyOf(whole, i));
            assertThrows(StorageFault.class, () -> directories.read(7), "cut at " + i);
        }
    }

    @Test
    void aDirectoryThatWasGivenAnotherIdIsRejected() throws IOException
    {
        final LogDirectories directories = new LogDirectories(data);
        directories.write(PLAN);
        Files.move(directories.of(7), directories.of(8));

        assertThrows(StorageFault.class, () -> directories.read(8));
    }

    @Test
    void onlyInterruptedDeletionsAreCleanedUp() throws IOException
    {
        final LogDirectories directories = new LogDirectories(data);
        directories.write(PLAN);
        final Path deleted = Files.createDirectories(data.resolve("logs/8.deleted/journal"));
        final Path withoutPlan = Files.createDirectories(data.resolve("logs/9/journal"));

        directories.finishDeletions();

        assertEquals(List.of(7), directories.ids());
        assertFalse(Files.exists(deleted.getParent()));
        assertTrue(Files.exists(withoutPlan));
    }
}
