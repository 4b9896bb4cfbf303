// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.member.config.StartRules;
import io.synod.protocol.ConfigException;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class PendingMountsTest
{
    private static final StartRules AUTO_REPLACE = new StartRules(false, true, false, 0);

    private Path root;
    private Path data;
    private String line;
    private PendingMounts system;

    @BeforeEach
    void createSystem(@TempDir final Path directory) throws IOException
    {
        root = directory.toRealPath();
        data = Files.createDirectory(root.resolve("my disk")).resolve("data");
        line = "/dev/sdb\t" + root + "/my\\040disk/ ext4 nofail 0 2\n";
        system = new PendingMounts(root.resolve("fstab"), root, new MountTable(root.resolve("mountinfo")));
        mount();
    }

    /** Lists these mounts and the root file system. {@code DISK} stands for the data's mount point. */
    private void mount(final String... lines) throws IOException
    {
        Files.writeString(system.mounts().mountInfo(), Stream.of(lines).map(each -> each + " - ext4 /dev/disk rw\n")
            .collect(Collectors.joining()).replace("DISK", root + "/my\\040disk") +
            "1 0 8:1 / / rw - xfs /dev/sda rw\n");
    }

    @Test
    void aDirectoryThatIsBoundOntoItselfIsNoVolume() throws IOException
    {
        Files.writeString(system.fstab(), line);
        mount("2 1 8:1 DISK DISK rw shared:1");
        assertRefused(data);
        assertEquals(root.getRoot(), system.volumeOf(data.getParent(), AUTO_REPLACE).mountPoint());

        mount("2 1 8:16 / DISK rw", "3 2 8:16 / DISK rw");
        system.check(data, AUTO_REPLACE);
        assertEquals(data.getParent(), system.volumeOf(data.getParent(), AUTO_REPLACE).mountPoint());
    }

    @Test
    void theTopmostMountSuppliesAPath() throws IOException
    {
        mount("3 2 8:16 / DISK rw", "2 1 0:40 / DISK rw - autofs systemd-1 rw", "4 2 8:32 / DISK/data rw");

        assertEquals("8:16 ext4",
            system.mounts().mountOf(data).map(mount -> mount.device() + " " + mount.type()).orElseThrow());
    }

    @Test
    void aMountPointNeedNotBeAscii() throws IOException
    {
        // Unlike a string, a URI gives the same bytes in every locale.
        final Path point = Path.of(URI.create(root.toUri() + "donn%C3%A9es%20%C3%A0"));
        final String field = root + "/données\\040à";
        Files.writeString(system.fstab(), "/dev/sdb " + field + "/ ext4\n");
        assertThrows(ConfigException.class, () -> system.check(point.resolve("data"), AUTO_REPLACE));

        mount("2 1 8:16 /é " + field + " rw", "3 1 0:4 é:[1] /run/other rw");
        assertEquals(point, system.mounts().mountOf(point.resolve("data")).orElseThrow().point());
        system.check(point.resolve("data"), AUTO_REPLACE);
    }

    private void assertRefused(final Path directory)
    {
        final Exception refused = assertThrows(ConfigException.class, () -> system.check(directory, AUTO_REPLACE));
        assertTrue(refused.getMessage().contains("my disk is not mounted"), refused.getMessage());
    }

    @Test
    void autoReplaceWaitsUntilTheVolumeIsMounted() throws IOException
    {
        Files.writeString(system.fstab(), line);
        assertRefused(data);
        assertRefused(Files.createSymbolicLink(root.resolve("link"), data.getParent()).resolve("data"));
        system.check(data, StartRules.DEFAULT);
        system.check(root.resolve("my disk 2"), AUTO_REPLACE);

        mount("2 1 8:16 / DISK rw");
        system.check(data, AUTO_REPLACE);
    }

    @Test
    void aMountUnitCountsUnlessTheMemberHasItsJournal() throws IOException
    {
        Files.writeString(root.resolve("disk.mount"), "[Mount]\nWhere=" + data.getParent() + "\n");
        assertRefused(data);

        Files.createDirectories(data.resolve("journal"));
        system.check(data, AUTO_REPLACE);
    }

    @Test
    void commentsAndArbitraryLinesDeclareNothing() throws IOException
    {
        final byte[] noise = new byte[1 << 18];
        new SplittableRandom(1).nextBytes(noise);
        Files.writeString(system.fstab(), " #" + line + "/dev/sda / ext4\n/swap none swap\n");
        Files.write(system.fstab(), noise, StandardOpenOption.APPEND);

        system.check(data, AUTO_REPLACE);
    }
}
