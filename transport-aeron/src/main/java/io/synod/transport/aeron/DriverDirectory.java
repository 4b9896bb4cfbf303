// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Set;
import java.util.stream.Stream;

import io.aeron.CncFileDescriptor;
import org.agrona.CloseHelper;

import io.synod.protocol.ConfigException;
import io.synod.protocol.ConfigException.Prospect;
import io.synod.support.FileTrees;
import io.synod.support.PrivateFiles;
import io.synod.support.TemporaryFiles;
import io.synod.transport.driver.DriverContexts;
import io.synod.transport.driver.EmbeddedDriver;

/**
 * Creates, locks and cleans up the directory of an embedded media driver, in a memory file system if possible. A {@link
 * DirectoryLock} is held until the directory is deleted. Without the lock, the files of a killed process could not be
 * distinguished from the files of a running process.
 */
final class DriverDirectory
{
    private static final String LOCK = "lock";
    private static final String DRIVER = "driver";
    private static final int ATTEMPTS = 100;

    /** The free space needed in {@code /dev/shm}: enough for a busy member with two peers and some clients. */
    private static final long MEMORY_NEEDED = 512L << 20;
    private static final Path MEMORY = Path.of("/dev/shm");

    /** The names that Aeron uses in its directory. */
    private static final Set<String> DRIVER_ENTRIES =
        Set.of(CncFileDescriptor.CNC_FILE, EmbeddedDriver.LOSS_REPORT_FILE, "publications", "images");
    private static final Set<String> STREAM_DIRECTORIES = Set.of("publications", "images");

    /** The heartbeat timeout for a driver whose directory has no lock file. */
    private static final long DEAD_AFTER_MS = DriverContexts.OWN_DRIVER_TIMEOUT_MS;

    /** The private parent directory, which this class creates and deletes; null if the user chose the directory. */
    private final Path own;
    final String driver;
    /** Null if the driver is external. */
    private final Path lockFile;
    private DirectoryLock lock;

    private DriverDirectory(final Path own, final String driver, final Path lockFile, final DirectoryLock lock)
    {
        this.own = own;
        this.driver = driver;
        this.lockFile = lockFile;
        this.lock = lock;
    }

    /**
     * Prepares an empty directory that no running driver uses. If {@code configured} is empty, a location is chosen
     * automatically. Call {@link #delete} when the driver is closed.
     */
    static DriverDirectory of(final String configured)
    {
        if (!configured.isEmpty())
        {
            checkMayBeDeleted(configured);
            return named(configured);
        }
        final Path temporary = TemporaryFiles.directory();
        final String prefix = "synod-" + System.getProperty("user.name").replaceAll("[^A-Za-z0-9_]", "_") + "-";
        // Clean both locations before choosing one, because leftovers may be what fills the memory file system.
        deleteLeftOvers(MEMORY, prefix);
        deleteLeftOvers(temporary, prefix);
        final Path base = baseOf(temporary);
        try
        {
            return chosen(base, prefix);
        }
        catch (final IOException ex)
        {
            throw new ConfigException("transport.driverDirectory is not set, and no directory can be created in " +
                base + ": " + ex + "; set it, or -Djava.io.tmpdir, to a writable directory");
        }
    }

    private static DriverDirectory chosen(final Path base, final String prefix) throws IOException
    {
        for (int i = 0; i < ATTEMPTS; i++)
        {
            // The driver creates a world-readable directory, so put that inside a private directory.
            final Path own = PrivateFiles.createDirectory(newName(base, prefix));
            final DirectoryLock lock = lockNew(own);
            if (lock != null)
            {
                return new DriverDirectory(own, own.resolve(DRIVER).toString(), own.resolve(LOCK), lock);
            }
        }
        throw new IOException("other processes keep deleting the new directory before it is locked");
    }

    private static Path newName(final Path base, final String prefix)
    {
        return base.resolve(
            prefix + ProcessHandle.current().pid() + "-" + Long.toHexString(new SecureRandom().nextLong()));
    }

    /** Locks a new directory. Returns null if another process has mistaken it for a leftover and renamed it. */
    private static DirectoryLock lockNew(final Path own) throws IOException
    {
        try
        {
            final DirectoryLock lock = DirectoryLock.take(own.resolve(LOCK));
            if (lock != null && Files.exists(own))
            {
                return lock;
            }
            CloseHelper.close(lock);
            return null;
        }
        catch (final NoSuchFileException ex)
        {
            return null;
        }
    }

    private static DriverDirectory named(final String configured)
    {
        final Path directory = Path.of(configured).toAbsolutePath();
        DirectoryLock lock = null;
        DriverDirectory taken = null;
        try
        {
            final Path real = directory.toRealPath();
            final Path lockFile = real.resolveSibling(real.getFileName() + "." + LOCK);
            lock = DirectoryLock.take(lockFile);
            if (lock == null || isUsedWithoutLock(directory, lock.readOwner()))
            {
                throw new ConfigException(Prospect.LATER, "transport.driverDirectory=" + configured +
                    " has a running media driver: use a different directory, or set driverMode=EXTERNAL");
            }
            FileTrees.delete(directory);
            lock.writeOwner();
            taken = new DriverDirectory(null, directory.toString(), lockFile, lock);
            return taken;
        }
        catch (final IOException ex)
        {
            throw new ConfigException("transport.driverDirectory=" + configured + " cannot be locked or emptied: " +
                ex + "; specify a writable directory with a writable parent");
        }
        finally
        {
            if (taken == null)
            {
                CloseHelper.close(lock);
            }
        }
    }

    /**
     * Whether another application's driver, which does not use the lock, is running in a directory. A recent heartbeat
     * is not enough, because a killed driver's heartbeat is still recent if a member restarts immediately. The driver's
     * process must also exist.
     */
    private static boolean isUsedWithoutLock(final Path directory, final long formerOwner)
    {
        final DriverFile file = DriverFile.read(directory);
        return file.pid() != 0 && file.pid() != formerOwner && ProcessHandle.of(file.pid()).isPresent() &&
            (!file.isReady() || file.isFresh(DriverContexts.EXTERNAL_DRIVER_TIMEOUT_MS));
    }

    /** Rejects a directory with unrelated files, which Aeron would delete when the driver starts or stops. */
    private static void checkMayBeDeleted(final String configured)
    {
        final Path directory = Path.of(configured).toAbsolutePath();
        try
        {
            if (!Files.isDirectory(directory))
            {
                Files.createDirectories(directory);
            }
            final String foreign = foreignEntry(directory);
            if (foreign != null)
            {
                throw new ConfigException("transport.driverDirectory=" + configured + " holds '" + foreign +
                    "', but the media driver deletes the directory and its contents at startup and shutdown: specify " +
                    "an empty or nonexistent directory");
            }
            final Path parent = directory.toRealPath().getParent();
            if (!Files.isWritable(parent))
            {
                throw new ConfigException("transport.driverDirectory=" + configured + " is deleted and recreated by " +
                    "the media driver, but " + parent + " is not writable: specify a directory with a writable parent");
            }
            if (!PrivateFiles.isOwn(directory))
            {
                throw new ConfigException("transport.driverDirectory=" + configured + " belongs to another user, " +
                    "who could read its buffers: specify a directory that does not exist");
            }
        }
        catch (final IOException ex)
        {
            throw new ConfigException("transport.driverDirectory=" + configured + " cannot be created or read: " + ex +
                "; specify a writable directory");
        }
    }

    /** Returns the name of a file that no media driver created, or null if there is none. */
    private static String foreignEntry(final Path directory) throws IOException
    {
        final Path driverFile = directory.resolve(CncFileDescriptor.CNC_FILE);
        final boolean isDrivers = Files.isRegularFile(driverFile) || Files.isSymbolicLink(driverFile);
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory))
        {
            for (final Path entry : entries)
            {
                final String name = entry.getFileName().toString();
                if (!DRIVER_ENTRIES.contains(name) || !isDrivers && !isLeftOver(entry))
                {
                    return name;
                }
            }
        }
        return null;
    }

    /** Whether a file may be left over from a driver that was killed while it created or deleted its directory. */
    private static boolean isLeftOver(final Path entry) throws IOException
    {
        if (!Files.isDirectory(entry))
        {
            return entry.endsWith(EmbeddedDriver.LOSS_REPORT_FILE);
        }
        try (Stream<Path> files = Files.list(entry))
        {
            return files.allMatch(file -> file.getFileName().toString().endsWith(".logbuffer"));
        }
    }

    /** Whether two directories are the same or one contains the other, so that deleting one may affect the other. */
    static boolean overlap(final Path one, final Path other)
    {
        final Path realOne = real(one);
        final Path realOther = real(other);
        return realOne.startsWith(realOther) || realOther.startsWith(realOne);
    }

    /** Resolves all links in the part of the path that exists. */
    private static Path real(final Path path)
    {
        final Path absolute = path.toAbsolutePath().normalize();
        Path existing = absolute;
        while (existing.getParent() != null && !Files.exists(existing))
        {
            existing = existing.getParent();
        }
        try
        {
            return existing.toRealPath().resolve(existing.relativize(absolute)).normalize();
        }
        catch (final IOException ex)
        {
            return absolute;
        }
    }

    /** Returns the directory of an external driver, which this class never deletes. */
    static DriverDirectory existing(final String directory)
    {
        return new DriverDirectory(null, new File(directory).getAbsolutePath(), null, null);
    }

    /** Prefers memory. A small memory file system is the last resort, because streams fail when it is full. */
    private static Path baseOf(final Path temporary)
    {
        if (!TemporaryFiles.isWritable(MEMORY))
        {
            return temporary;
        }
        // Avoid FileStore, which is unavailable in a chroot.
        final long free = MEMORY.toFile().getUsableSpace();
        if (free >= MEMORY_NEEDED)
        {
            return MEMORY;
        }
        if (TemporaryFiles.isWritable(temporary))
        {
            return temporary;
        }
        System.getLogger("io.synod").log(System.Logger.Level.WARNING, MEMORY + " has only " + (free >> 20) +
            " MiB free for network buffers, and " + temporary + " is not writable, so large commands or many " +
            "subscriptions can fail: enlarge it to 1 GiB, or set -Djava.io.tmpdir to a writable directory");
        return MEMORY;
    }

    /** Deletes the directories of this user's killed processes, which would otherwise fill up the memory. */
    private static void deleteLeftOvers(final Path base, final String prefix)
    {
        try (DirectoryStream<Path> candidates = Files.newDirectoryStream(base, prefix + "*-*"))
        {
            for (final Path candidate : candidates)
            {
                try
                {
                    deleteIfDead(candidate, prefix);
                }
                catch (final IOException ignored)
                {
                    // Another process is deleting it too.
                }
            }
        }
        catch (final IOException | DirectoryIteratorException ignored)
        {
            // This machine has no such directory, or it cannot be listed.
        }
    }

    private static void deleteIfDead(final Path candidate, final String prefix) throws IOException
    {
        final String pidAndSuffix = candidate.getFileName().toString().substring(prefix.length());
        // Any user can create this name, and could swap what is below it for links while it is being deleted.
        if (!pidAndSuffix.matches("[0-9]{1,18}-[0-9a-f]+") || !isOwnDirectory(candidate) ||
            hasUnlockedOwner(candidate, Long.parseLong(pidAndSuffix.substring(0, pidAndSuffix.indexOf('-')))))
        {
            return;
        }
        final Path dead;
        try (DirectoryLock lock = DirectoryLock.take(candidate.resolve(LOCK)))
        {
            if (lock == null)
            {
                return;
            }
            // Without a driver, a starting process may have just created this directory, and be about to lock it. After
            // a rename, that process sees that it is gone and creates a new one. Windows cannot rename a directory with
            // an open file, and so keeps only those leftovers, which take no space.
            dead = Files.exists(candidate.resolve(DRIVER)) ?
                candidate : Files.move(candidate, newName(candidate.getParent(), prefix));
            FileTrees.delete(dead.resolve(DRIVER));
        }
        FileTrees.delete(dead);
    }

    private static boolean isOwnDirectory(final Path path) throws IOException
    {
        return Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS) && PrivateFiles.isOwn(path);
    }

    /** The topmost directory that this class deletes. Its parent may be open to all users. */
    private Path root()
    {
        return own != null ? own : Path.of(driver);
    }

    /** Closes a configured directory to other users, after the driver has created it with the umask's permissions. */
    void restrict()
    {
        try
        {
            checkOwner();
            PrivateFiles.restrictDirectory(root());
        }
        catch (final IOException ex)
        {
            throw new ConfigException("the media driver's directory " + driver + " cannot be made private: " + ex +
                "; set transport.driverDirectory to a directory whose parent only this user can write to");
        }
    }

    private void checkOwner() throws IOException
    {
        if (!isOwnDirectory(root()))
        {
            throw new IOException(root() + " is no longer a directory of this user");
        }
    }

    /**
     * Whether a process is using a directory that has no lock file. A cleaner of temporary files may have deleted that
     * file, until {@link #restore} creates it again, or the directory may have just been created.
     */
    private static boolean hasUnlockedOwner(final Path candidate, final long pid) throws IOException
    {
        if (Files.exists(candidate.resolve(LOCK)))
        {
            return false;
        }
        final Path driver = candidate.resolve(DRIVER);
        final boolean isNew =
            System.currentTimeMillis() - Files.getLastModifiedTime(candidate).toMillis() < DEAD_AFTER_MS;
        return ProcessHandle.of(pid).isPresent() ? isNew || Files.exists(driver) :
            Files.exists(driver) && DriverFile.read(driver).isFresh(DEAD_AFTER_MS);
    }

    /**
     * Recreates what was removed from a running driver's directory, except the log buffers of open streams, which are
     * never reopened. If {@code cnc.dat} is gone, it is replaced by a symbolic link to {@code driverFile}. Returns
     * whether anything was missing.
     *
     * @throws IOException if the files cannot be recreated now.
     */
    boolean restore(final Path driverFile) throws IOException
    {
        final Path cnc = Path.of(driver, CncFileDescriptor.CNC_FILE);
        final boolean isLocked = Files.exists(lockFile);
        if (isLocked && Files.exists(cnc) && STREAM_DIRECTORIES.stream().allMatch(
            name -> Files.isDirectory(Path.of(driver, name))))
        {
            return false;
        }
        if (!Files.exists(root()))
        {
            Files.createDirectories(root().getParent());
            PrivateFiles.createDirectory(root());
        }
        checkOwner();
        if (!isLocked)
        {
            // Another process would treat a directory without a lock as a leftover, and delete it.
            CloseHelper.close(lock);
            lock = DirectoryLock.take(lockFile);
            if (lock == null)
            {
                throw new IOException("another process has locked " + lockFile);
            }
            lock.writeOwner();
        }
        for (final String name : STREAM_DIRECTORIES)
        {
            Files.createDirectories(Path.of(driver, name));
        }
        if (!Files.exists(cnc))
        {
            Files.deleteIfExists(cnc);
            Files.createSymbolicLink(cnc, driverFile);
        }
        return true;
    }

    /**
     * Deletes the directory, unless it is an external driver's, and releases the lock. Call this after closing the
     * driver. Files that cannot be deleted are deleted at the next launch.
     */
    void delete()
    {
        try
        {
            if (lockFile != null && isOwnDirectory(root()))
            {
                FileTrees.delete(Path.of(driver));
                if (own != null)
                {
                    // Windows cannot delete a directory with an open file.
                    CloseHelper.close(lock);
                    lock = null;
                    FileTrees.delete(own);
                }
            }
        }
        catch (final IOException ignored)
        {
            // The next launch tries again.
        }
        finally
        {
            CloseHelper.close(lock);
        }
    }
}
