// SPDX-License-Identifier: Apache-2.0
package io.synod.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Chooses the directory for this process's temporary files. A hardened container may have only one writable directory,
 * so these are tried in order: {@code java.io.tmpdir}, {@code tmp} in the data directory of a running member, and the
 * working directory.
 */
public final class TemporaryFiles
{
    private static final Map<Object, Path> OF_MEMBERS = new ConcurrentHashMap<>();

    private TemporaryFiles()
    {
    }

    /** Offers a data directory until its {@code owner}, which has locked it, {@linkplain #withdraw withdraws} it. */
    public static void offer(final Object owner, final Path dataDirectory)
    {
        OF_MEMBERS.put(owner, dataDirectory.toAbsolutePath().resolve("tmp"));
    }

    /** Does nothing if {@code owner} is null, or has offered no directory. */
    public static void withdraw(final Object owner)
    {
        if (owner != null)
        {
            OF_MEMBERS.remove(owner);
        }
    }

    /** The first writable directory. If there is none, {@code java.io.tmpdir}, so that the caller's error names it. */
    public static Path directory()
    {
        return find(directory -> true).orElseGet(TemporaryFiles::systemDirectory);
    }

    /** The first directory that is writable and meets a condition. */
    public static Optional<Path> find(final Predicate<Path> condition)
    {
        final Predicate<Path> isSuitable = directory -> isWritable(directory) && condition.test(directory);
        return Optional.of(systemDirectory()).filter(isSuitable)
            .or(() -> OF_MEMBERS.values().stream().filter(TemporaryFiles::create).filter(isSuitable).findFirst())
            .or(() -> Optional.of(Path.of("").toAbsolutePath()).filter(isSuitable));
    }

    public static Path systemDirectory()
    {
        return Path.of(System.getProperty("java.io.tmpdir"));
    }

    public static boolean isWritable(final Path directory)
    {
        return Files.isDirectory(directory) && Files.isWritable(directory);
    }

    private static boolean create(final Path directory)
    {
        try
        {
            PrivateFiles.createDirectory(directory);
            return true;
        }
        catch (final IOException ex)
        {
            return Files.isDirectory(directory);
        }
    }
}
