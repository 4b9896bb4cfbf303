// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

import io.aeron.CncFileDescriptor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.protocol.ConfigException;

import static io.synod.transport.aeron.TransportConfigs.withExternalDriver;
import static io.synod.transport.aeron.TransportConfigs.withReceiverWindowLength;
import static io.synod.transport.aeron.TransportConfigs.withSocketBufferLength;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class TransportDriverTest
{
    private static final TransportConfig CONFIG = TransportConfig.defaults();

    /** Above what Linux gives out. */
    private static final int NO_PID = 99_999_999;

    @TempDir
    private Path temporary;

    private static TransportDriver launch(final TransportConfig config)
    {
        return TransportDriver.launch(config, error -> {});
    }

    @Test
    void aChosenDirectoryIsPrivateAndGoneAfterwards() throws IOException
    {
        final Path own;
        try (TransportDriver driver = launch(CONFIG))
        {
            driver.doWork();
            own = Path.of(driver.directory()).getParent();
            assertTrue(own.getFileName().toString().startsWith("synod-"), own::toString);
            assertTrue(own.getFileName().toString().contains("-" + ProcessHandle.current().pid() + "-"));
            assertTrue(Files.exists(own.resolve("driver").resolve(CncFileDescriptor.CNC_FILE)));
            if (own.getFileSystem().supportedFileAttributeViews().contains("posix"))
            {
                assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(own)));
            }
        }
        assertFalse(Files.exists(own));
    }

    @Test
    void aBacklogOfCommandsTakesFarFewerStepsThanItHasCommands()
    {
        try (TransportDriver driver = launch(CONFIG))
        {
            final int commands = 400;
            long last = 0;
            for (int i = 0; i < commands; i++)
            {
                last = driver.aeron().asyncAddSubscription("aeron:ipc", i);
            }
            int steps = 0;
            while (driver.aeron().isCommandActive(last))
            {
                steps += driver.doWork() > 0 ? 1 : 0;
            }
            assertTrue(steps < commands / 4, steps + " steps");
        }
    }

    @Test
    void twoDriversOfOneProcessAreApart()
    {
        try (TransportDriver one = launch(CONFIG); TransportDriver other = launch(CONFIG))
        {
            one.doWork();
            other.doWork();
            assertFalse(one.directory().equals(other.directory()));
        }
    }

    @Test
    void whatADeadProcessLeftIsDeletedAndWhatALivingOneUsesIsNot() throws IOException
    {
        final Path own;
        try (TransportDriver driver = launch(CONFIG))
        {
            own = Path.of(driver.directory()).getParent();
            final String prefix = own.getFileName().toString().replaceFirst("-\\d+-[0-9a-f]+$", "-");
            // Drivers of other processes delete leftovers too, so each gets its name only when it is complete.
            final Path next = own.resolveSibling("next-" + own.getFileName());
            Files.createFile(Files.createDirectories(next.resolve("driver")).resolve("some.logbuffer"));
            final Path dead = Files.move(next, own.resolveSibling(prefix + NO_PID + "-aa"));
            Files.copy(
                Path.of(driver.directory()).resolve(CncFileDescriptor.CNC_FILE),
                Files.createDirectories(next.resolve("driver")).resolve(CncFileDescriptor.CNC_FILE));
            final Path beating = Files.move(next, own.resolveSibling(prefix + NO_PID + "-bb"));
            launch(CONFIG).close();

            // Another process may have locked it first.
            Await.until("deleted", Thread::onSpinWait, () -> !Files.exists(dead));
            assertTrue(Files.exists(beating));
            assertTrue(Files.exists(own));
            Files.delete(beating.resolve("driver").resolve(CncFileDescriptor.CNC_FILE));
            launch(CONFIG).close();
            Await.until("deleted", Thread::onSpinWait, () -> !Files.exists(beating));
        }
    }

    @Test
    void aNamedDirectoryWithALivingDriverIsRefused()
    {
        final TransportConfig config = CONFIG.withDriverDirectory(temporary.resolve("d").toString());
        try (TransportDriver driver = launch(config))
        {
            assertEquals(temporary.resolve("d").toAbsolutePath().toString(), driver.directory());
            final ConfigException refusal = assertThrows(ConfigException.class, () -> launch(config));
            assertEquals("transport.driverDirectory=" + config.driverDirectory() + " has a running media driver: use " +
                "a different directory, or set driverMode=EXTERNAL", refusal.getMessage());
            driver.doWork();
        }
        assertFalse(Files.exists(temporary.resolve("d")));
        launch(config).close();
    }

    @Test
    void aNamedDirectoryOfADeadProcessIsTakenOverAtOnce() throws IOException
    {
        final Path left = Files.createDirectory(temporary.resolve("left"));
        try (TransportDriver driver = launch(CONFIG))
        {
            Files.copy(
                Path.of(driver.directory()).resolve(CncFileDescriptor.CNC_FILE),
                left.resolve(CncFileDescriptor.CNC_FILE));
        }
        final TransportConfig config = CONFIG.withDriverDirectory(left.toString());
        assertThrows(ConfigException.class, () -> launch(config));

        try (FileChannel channel =
            FileChannel.open(left.resolve(CncFileDescriptor.CNC_FILE), StandardOpenOption.WRITE))
        {
            final ByteBuffer pid = ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN).putLong(0, NO_PID);
            assertEquals(Long.BYTES, channel.write(pid, CncFileDescriptor.pidOffset(0)));
        }
        launch(config).close();
    }

    @Test
    void aNamedDirectoryThatADyingDriverHadBegunToDeleteIsTakenOver() throws IOException
    {
        final Path left = Files.createDirectory(temporary.resolve("left"));
        Files.createFile(Files.createDirectory(left.resolve("publications")).resolve("7.logbuffer"));
        launch(CONFIG.withDriverDirectory(left.toString())).close();

        Files.createDirectory(left);
        final Path file = Files.createFile(Files.createDirectory(left.resolve("images")).resolve("holiday.png"));
        assertThrows(ConfigException.class, () -> launch(CONFIG.withDriverDirectory(left.toString())));
        assertTrue(Files.exists(file));
    }

    @Test
    void aNamedDirectoryWithSomethingElseIsRefusedAndKept() throws IOException
    {
        final Path mine = Files.createDirectory(temporary.resolve("mine"));
        final Path file = Files.createFile(mine.resolve("file"));
        final TransportConfig config = CONFIG.withDriverDirectory(mine.toString());
        assertEquals("transport.driverDirectory=" + mine + " holds 'file', but the media driver deletes the " +
            "directory and its contents at startup and shutdown: specify an empty or nonexistent directory",
            assertThrows(ConfigException.class, () -> launch(config)).getMessage());
        Files.createFile(mine.resolve(CncFileDescriptor.CNC_FILE));
        assertThrows(ConfigException.class, () -> launch(config));
        assertTrue(Files.exists(file));
    }

    @Test
    void aNamedDirectoryThatCannotBeMadeIsRefused() throws IOException
    {
        final Path file = Files.createFile(temporary.resolve("file"));
        for (final Path directory : List.of(file, file.resolve("d")))
        {
            final String refusal = assertThrows(ConfigException.class,
                () -> launch(CONFIG.withDriverDirectory(directory.toString()))).getMessage();
            assertTrue(refusal.startsWith("transport.driverDirectory=" + directory + " cannot be created"), refusal);
        }
    }

    @Test
    void aNamedDirectoryAndOneThatMustStayAreApart() throws IOException
    {
        final Path data = Files.createDirectories(temporary.resolve("a").resolve("data"));
        final Path link = Files.createSymbolicLink(temporary.resolve("link"), temporary.resolve("a"));
        for (final Path directory : List.of(
            data, data.resolve("driver"), temporary.resolve("a"), link.resolve("data"),
            temporary.resolve("b").resolve("..").resolve("a")))
        {
            final String refusal = assertThrows(ConfigException.class, () -> CONFIG
                .withDriverDirectory(directory.toString()).checkApartFrom("dataDirectory", data)).getMessage();
            assertTrue(refusal.startsWith("transport.driverDirectory=" + directory + " must not be dataDirectory=" +
                data + ", be inside it or contain it"), refusal);
        }
        CONFIG.withDriverDirectory(temporary.resolve("a").resolve("data2").toString())
            .checkApartFrom("dataDirectory", data);
        withExternalDriver(CONFIG, data.toString()).checkApartFrom("dataDirectory", data);
    }

    @Test
    void saysNothingOnTheConsoleEvenIfTheSystemGrantsLess()
    {
        final ByteArrayOutputStream printed = new ByteArrayOutputStream();
        final PrintStream err = System.err;
        final PrintStream out = System.out;
        System.setErr(new PrintStream(printed, true, StandardCharsets.UTF_8));
        System.setOut(System.err);
        try
        {
            launch(withReceiverWindowLength(withSocketBufferLength(CONFIG, 1 << 30), 8 << 20)).close();
        }
        finally
        {
            System.setErr(err);
            System.setOut(out);
        }
        assertEquals("", printed.toString(StandardCharsets.UTF_8));
    }

    /** Other threads may go on with it: whoever uses it decides what an interrupt means. */
    @Test
    void anInterruptDoesNotEndTheDriver()
    {
        try (TransportDriver driver = launch(CONFIG))
        {
            Thread.currentThread().interrupt();
            try
            {
                for (int i = 0; i < 1000; i++)
                {
                    driver.doWork();
                }
            }
            finally
            {
                assertTrue(Thread.interrupted());
            }
            assertFalse(driver.aeron().isClosed());
            driver.doWork();
            driver.aeron().addSubscription("aeron:ipc", 77).close();
        }
    }
}
