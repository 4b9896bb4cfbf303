// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.synod.system.OperatingSystem;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class FileSystemCheckTest
{
    /** Every Linux system has this volume, which is no place for data. */
    private static final Path PROC = Path.of("/proc");

    private final FileSystemCheck check = new FileSystemCheck(OperatingSystem.LINUX);

    @Test
    void ext4AndXfsHaveNoRisk()
    {
        assertEquals(Optional.empty(), FileSystemCheck.riskOf("ext4"));
        assertEquals(Optional.empty(), FileSystemCheck.riskOf("xfs"));
    }

    @ParameterizedTest
    @CsvSource({ "btrfs,full disk", "zfs,full disk", "nfs4,outage", "overlay,container", "tmpfs,reboot",
        "fuse.sshfs,fsync", "vfat,not been tested" })
    void eachOtherFileSystemHasItsRisk(final String type, final String words)
    {
        assertTrue(FileSystemCheck.riskOf(type).orElseThrow().contains(words));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aVolumeIsReportedOnce()
    {
        assertEquals(List.of("unsupported file system: /proc is on proc, on which fsync and preallocation have not " +
            "been tested. In production, use ext4 or XFS on a local disk"), check.warnings(PROC));
        assertEquals(List.of(), check.warnings(PROC.resolve("self")));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aJournalOnASeparateVolumeIsChecked(@TempDir final Path directory) throws IOException
    {
        final Path journal = Files.createSymbolicLink(directory.resolve("journal"), PROC);

        assertTrue(check.warnings(directory).stream().anyMatch(line -> line.contains(journal + " is on proc")));
        Files.delete(journal);
    }

    @Test
    void windowsAndMacOsGetNoWarning()
    {
        assertEquals(List.of(), new FileSystemCheck(OperatingSystem.WINDOWS).warnings(PROC));
        assertEquals(List.of(), new FileSystemCheck(OperatingSystem.MACOS).warnings(PROC));
    }
}
