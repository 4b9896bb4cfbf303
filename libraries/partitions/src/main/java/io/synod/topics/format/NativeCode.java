// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.format;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

import io.synod.support.FileTrees;
import io.synod.support.TemporaryFiles;

/**
 * Loads the native code of a compression library. The library unpacks it into {@code java.io.tmpdir}, which a hardened
 * container mounts read-only or {@code noexec}. It is then given another directory.
 */
final class NativeCode
{
    private final String library;
    private final String directoryProperty;
    private final Runnable loader;
    private volatile boolean isLoaded;

    /** {@code directoryProperty} is the system property that tells the library where to unpack. */
    NativeCode(final String library, final String directoryProperty, final Runnable loader)
    {
        this.library = library;
        this.directoryProperty = directoryProperty;
        this.loader = loader;
    }

    /**
     * Call this before each use of the library.
     *
     * @throws UnsatisfiedLinkError if it cannot be loaded. Callers would mistake an exception for damaged data.
     */
    void require()
    {
        if (!isLoaded)
        {
            load();
        }
    }

    private synchronized void load()
    {
        try
        {
            final Optional<Path> other = otherDirectory();
            if (other.isPresent())
            {
                loadFrom(Files.createTempDirectory(other.get(), "synod-native-"));
            }
            else
            {
                loader.run();
            }
            isLoaded = true;
        }
        catch (final IOException | LinkageError ex)
        {
            final UnsatisfiedLinkError error = new UnsatisfiedLinkError("cannot load the native code of " + library +
                ": set -D" + directoryProperty + " to a writable directory that is not mounted noexec, or compress " +
                "with lz4 or gzip. Cause: " + ex);
            error.initCause(ex);
            throw error;
        }
    }

    /** Empty if the application has chosen a directory, the library's default works, or none works. */
    private Optional<Path> otherDirectory()
    {
        return System.getProperty(directoryProperty) != null ? Optional.empty() :
            TemporaryFiles.find(NativeCode::allowsExecution)
            .filter(directory -> !directory.equals(TemporaryFiles.systemDirectory()));
    }

    private void loadFrom(final Path directory)
    {
        System.setProperty(directoryProperty, directory.toString());
        try
        {
            loader.run();
        }
        finally
        {
            System.clearProperty(directoryProperty);
            // The loaded code stays mapped.
            FileTrees.tryDelete(directory);
        }
    }

    /** On a {@code noexec} mount, no file is executable, whatever its permissions. */
    private static boolean allowsExecution(final Path directory)
    {
        try
        {
            final Path probe = Files.createTempFile(directory, "synod-native-", null);
            final boolean isExecutable = probe.toFile().setExecutable(true) && Files.isExecutable(probe);
            Files.delete(probe);
            return isExecutable;
        }
        catch (final IOException ex)
        {
            return false;
        }
    }
}
