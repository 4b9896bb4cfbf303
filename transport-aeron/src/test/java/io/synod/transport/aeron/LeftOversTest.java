// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import io.aeron.CncFileDescriptor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.protocol.ConfigException;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeout;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** What a process leaves that is killed while its media driver starts or ends holds nobody up. */
@Tag("once")
@Tag("slow")
class LeftOversTest
{
    private static final TransportConfig CONFIG = TransportConfig.defaults();

    /** Shorter than any timeout of Aeron. */
    private static final Duration AT_ONCE = Duration.ofSeconds(8);

    /** Lives as long as the system does: a dead process had its number before. */
    private static final long USED_AGAIN = 1;

    @TempDir
    private Path temporary;

    private static <T> T atOnce(final Supplier<T> launch)
    {
        return assertTimeout(AT_ONCE, launch::get);
    }

    private static TransportDriver launch(final TransportConfig config)
    {
        return TransportDriver.launch(config, error -> {});
    }

    /** As Aeron makes it: first its length, then what is in it, last its version. */
    private static Path leaveUnfinished(final Path driver, final long length) throws IOException
    {
        Files.createDirectories(driver);
        try (RandomAccessFile file =
            new RandomAccessFile(driver.resolve(CncFileDescriptor.CNC_FILE).toFile(), "rw"))
        {
            file.setLength(length);
        }
        return driver;
    }

    @Test
    void aDirectoryThatADeadProcessBeganIsDeletedAtOnceEvenIfItsNumberIsUsedAgain() throws IOException
    {
        final Path own;
        try (TransportDriver driver = launch(CONFIG))
        {
            own = Path.of(driver.directory()).getParent();
        }
        final String prefix = own.getFileName().toString().replaceFirst("-\\d+-[0-9a-f]+$", "-");
        final long[] lengths = { 0, 100, CncFileDescriptor.META_DATA_LENGTH + 1, 8 << 20 };
        // Drivers of other processes delete leftovers too, so each gets its name only when it is complete.
        final Path next = own.resolveSibling("next-" + own.getFileName());
        final List<Path> left = new ArrayList<>();
        for (final long pid : new long[]{ 99_999_999, USED_AGAIN, ProcessHandle.current().pid() })
        {
            for (final long length : lengths)
            {
                leaveUnfinished(next.resolve("driver"), length);
                Files.createFile(next.resolve("lock"));
                left.add(Files.move(next, own.resolveSibling(prefix + pid + "-a" + length)));
            }
            Files.setLastModifiedTime(Files.createDirectory(next), FileTime.fromMillis(0));
            left.add(Files.move(next, own.resolveSibling(prefix + pid + "-b")));
            Files.createFile(Files.createDirectory(next).resolve("lock"));
            left.add(Files.move(next, own.resolveSibling(prefix + pid + "-c")));
        }
        atOnce(() -> launch(CONFIG)).close();

        // Another process may have locked one of them first.
        left.forEach(each -> Await.until(each + " is deleted", Thread::onSpinWait, () -> !Files.exists(each)));
    }

    private static Path leftOverName(final String suffix)
    {
        try (TransportDriver driver = launch(CONFIG))
        {
            return Path.of(Path.of(driver.directory()).getParent().toString().replaceFirst("[0-9a-f]+$", suffix));
        }
    }

    @Test
    void noLinkIsFollowedAtStartupOrShutdown() throws IOException
    {
        final Path unrelated = Files.createDirectory(temporary.resolve("unrelated"));
        final Path precious = Files.createFile(unrelated.resolve("lock"));
        final Path left = leftOverName("e1");
        final Path next = Files.createDirectory(left.resolveSibling("next-" + left.getFileName()));
        Files.createFile(next.resolve("lock"));
        Files.createSymbolicLink(next.resolve("driver"), unrelated);
        Files.move(next, left);
        final Path link = Files.createSymbolicLink(Path.of(left + "2"), unrelated);

        try (TransportDriver driver = launch(CONFIG))
        {
            Files.createSymbolicLink(Path.of(driver.directory(), "link"), unrelated);
        }

        assertTrue(Files.deleteIfExists(link));
        Await.until(left + " is deleted", Thread::onSpinWait, () -> !Files.exists(left));
        assertTrue(Files.exists(precious));
    }

    @Test
    void aDirectoryOfAnotherUserIsNeitherDeletedNorUsed() throws IOException
    {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root can give a directory away");
        final UserPrincipal nobody =
            temporary.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody");
        final Path left = leftOverName("f1");
        final Path next = Files.createDirectory(left.resolveSibling("next-" + left.getFileName()));
        Files.createFile(next.resolve("lock"));
        Files.move(Files.setOwner(next, nobody), left);
        final Path named = Files.setOwner(Files.createDirectory(temporary.resolve("named")), nobody);

        launch(CONFIG).close();

        assertTrue(Files.deleteIfExists(left.resolve("lock")));
        Files.delete(left);
        assertTrue(assertThrows(ConfigException.class, () -> launch(CONFIG.withDriverDirectory(named.toString())))
            .getMessage().contains("belongs to another user"));
    }

    @Test
    void aNamedDirectoryIsPrivate() throws IOException
    {
        try (TransportDriver driver = launch(CONFIG.withDriverDirectory(temporary.resolve("named").toString())))
        {
            assertEquals(
                "rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(Path.of(driver.directory()))));
        }
    }

    /** A process that has not taken its lock yet does not notice if its directory is renamed. */
    @Test
    void theEmptyDirectoryOfAStartingProcessIsLeftAlone() throws IOException
    {
        final Path starting = leftOverName("d");
        // It stays new however long the next launch takes.
        Files.setLastModifiedTime(Files.createDirectory(starting),
            FileTime.fromMillis(System.currentTimeMillis() + Duration.ofMinutes(10).toMillis()));

        launch(CONFIG).close();

        assertTrue(Files.deleteIfExists(starting));
    }

    @Test
    void aNamedDirectoryThatADeadProcessBeganIsTakenOverAtOnce() throws IOException
    {
        final Path named = temporary.resolve("named");
        for (final long length : new long[]{ 0, 100, CncFileDescriptor.META_DATA_LENGTH + 1, 8 << 20 })
        {
            leaveUnfinished(named, length);
            atOnce(() -> launch(CONFIG.withDriverDirectory(named.toString()))).close();
            assertFalse(Files.exists(named));
        }
        Files.createDirectories(named.resolve("images"));
        Files.createFile(named.resolve("loss-report.dat"));
        atOnce(() -> launch(CONFIG.withDriverDirectory(named.toString()))).close();
    }

    /** In a container it always is: each start has process id 1, or 7. */
    @Test
    void aNamedDirectoryOfADeadProcessWhoseNumberIsUsedAgainIsTakenOverAtOnce() throws IOException
    {
        final Path named = temporary.resolve("named");
        final Path copy = temporary.resolve("copy");
        final TransportConfig config = CONFIG.withDriverDirectory(named.toString());
        try (TransportDriver driver = launch(config))
        {
            driver.doWork();
            Files.copy(named.resolve(CncFileDescriptor.CNC_FILE), copy);
        }
        Files.createDirectory(named);
        Files.move(copy, named.resolve(CncFileDescriptor.CNC_FILE));
        atOnce(() -> launch(config)).close();
    }

    @Test
    void anExternalDriverThatDiedInItsStartIsWaitedForNoLongerThanOneThatNeverCame()
        throws IOException, InterruptedException
    {
        final Path dead = leaveUnfinished(temporary.resolve("dead"), 8 << 20);
        final TransportDriver[] started = { null };
        final Thread starter = new Thread(() ->
            started[0] = launch(CONFIG.withDriverMode(DriverMode.SHARED).withDriverDirectory(dead.toString())));
        starter.start();
        // Found as soon as it runs, though its file was there before.
        atOnce(() -> TransportConfigs.connectTo(dead.toString())).close();
        assertTrue(TransportDriver.isRunning(dead.toString()));
        starter.join();
        started[0].close();
        assertFalse(TransportDriver.isRunning(dead.toString()));
        assertFalse(TransportDriver.isRunning(leaveUnfinished(dead, 8 << 20).toString()));
    }

    @Test
    void anExternalDriverThatDoesNotComeIsNamed()
    {
        final String refusal = assertThrows(ConfigException.class,
            () -> TransportConfigs.connectTo(temporary.toString())).getMessage();
        assertEquals("transport.driverDirectory=" + temporary + " has no running media driver: none started within " +
            "10000 ms; start it, or specify the directory of a running driver", refusal);
    }

    @Test
    void manyThatStartAtOnceLeaveEachOtherAlone()
    {
        final List<TransportDriver> drivers = IntStream.range(0, 8).parallel()
            .mapToObj(i -> launch(CONFIG)).toList();
        for (final TransportDriver driver : drivers)
        {
            assertTrue(Files.exists(Path.of(driver.directory()).resolve(CncFileDescriptor.CNC_FILE)));
            driver.close();
        }
    }
}
