// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the volume that holds a path. Only Linux has such a table.
 *
 * @param mountInfo a file in the format of {@code /proc/self/mountinfo}.
 */
public record MountTable(Path mountInfo)
{
    public static final MountTable OF_SYSTEM = new MountTable(Path.of("/proc/self/mountinfo"));

    /**
     * One line of the table.
     *
     * @param root the directory of the file system that appears at the mount point; {@code /} for a whole volume.
     */
    public record Mount(String id, String parentId, String device, Path root, Path point, String type)
    {
        private static Mount of(final List<String> fields)
        {
            return new Mount(fields.get(0), fields.get(1), fields.get(2), pathOf(fields.get(3)), pathOf(fields.get(4)),
                fields.get(fields.indexOf("-") + 1));
        }

        /** Whether this only binds a directory onto itself, as systemd does for a service's writable paths. */
        private boolean repeats(final Mount below)
        {
            return device.equals(below.device) && root.equals(below.root.resolve(below.point.relativize(point)));
        }
    }

    /** Returns the mount that supplies a path, which need not exist; empty if the system does not say. */
    public Optional<Mount> mountOf(final Path path) throws IOException
    {
        final Path real = withoutLinks(path.toAbsolutePath());
        final List<Mount> mounts = linesOf(mountInfo).map(line -> List.of(line.split(" "))).map(Mount::of)
            .filter(mount -> real.startsWith(mount.point)).toList();
        Optional<Mount> supplier = Optional.empty();
        // Walk up the stack of mounts as the kernel does. The order of the lines does not show which hides which.
        for (Optional<Mount> next = outermost(mounts, mount -> mounts.stream().noneMatch(other -> isOn(mount, other)));
            next.isPresent(); next = above(mounts, next.get()))
        {
            if (supplier.filter(next.get()::repeats).isEmpty())
            {
                supplier = next;
            }
        }
        return supplier;
    }

    private static Optional<Mount> above(final List<Mount> mounts, final Mount below)
    {
        return outermost(mounts, mount -> isOn(mount, below));
    }

    private static boolean isOn(final Mount mount, final Mount below)
    {
        return mount.parentId.equals(below.id) && !mount.id.equals(below.id);
    }

    private static Optional<Mount> outermost(final List<Mount> mounts, final Predicate<Mount> condition)
    {
        return mounts.stream().filter(condition).min(Comparator.comparingInt(mount -> mount.point.getNameCount()));
    }

    /** Reads a path in one of the {@link #linesOf} this table, fstab(5) or a mount unit. */
    static Path pathOf(final String field)
    {
        final String bytes = field.replace("\\040", " ");
        final String masked = bytes.replaceAll("[^\\t -~]", "?");
        if (masked.equals(bytes) || !bytes.startsWith("/"))
        {
            return Path.of(masked);
        }
        // The JVM's locale may have no characters for these bytes, but a URI passes them on unchanged.
        final String escaped = HexFormat.of().withPrefix("%").formatHex(bytes.getBytes(StandardCharsets.ISO_8859_1));
        return Path.of(URI.create("file://" + escaped.replaceAll("(%2f)+", "/")));
    }

    /** Returns a character for each byte, and masks the one that no path can have. */
    static Stream<String> linesOf(final Path file) throws IOException
    {
        return !Files.isReadable(file) ? Stream.empty() : Files.readAllLines(file, StandardCharsets.ISO_8859_1).stream()
            .map(line -> line.strip().replace('\0', '?'));
    }

    /** Resolves the symbolic links in the part of an absolute path that exists. */
    static Path withoutLinks(final Path path) throws IOException
    {
        return Files.exists(path) || path.getParent() == null ?
            path.toRealPath() : withoutLinks(path.getParent()).resolve(path.getFileName());
    }
}
