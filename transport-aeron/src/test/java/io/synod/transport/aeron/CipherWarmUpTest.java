// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.testkit.JavaProcess;
import io.synod.transport.keys.KeyFile;
import io.synod.transport.keys.Keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("slow")
final class CipherWarmUpTest
{
    private final List<Throwable> errors = new CopyOnWriteArrayList<>();

    @AfterEach
    void nothingFailed()
    {
        assertEquals(List.of(), errors);
    }

    private static void awaitEnd(final CipherWarmUp warmUp)
    {
        Await.until("the thread has exited", Thread::yield, () -> !warmUp.isRunning());
    }

    @Test
    void itStopsWhenItsSlicesAreUsedUpAndDoesNotRunAgain() throws Exception
    {
        final CipherWarmUp warmUp = new CipherWarmUp(0, 10);
        final AutoCloseable first = warmUp.request(errors::add);
        awaitEnd(warmUp);
        final int datagrams = warmUp.datagrams();
        assertTrue(datagrams >= 10 && datagrams < CipherWarmUp.MAX_DATAGRAMS, "datagrams: " + datagrams);

        final AutoCloseable second = warmUp.request(errors::add);
        assertFalse(warmUp.isRunning());
        assertEquals(datagrams, warmUp.datagrams());
        first.close();
        second.close();
    }

    @Test
    void itStopsWithItsLastUserAndResumesWithTheNext() throws Exception
    {
        final CipherWarmUp warmUp = new CipherWarmUp(TimeUnit.HOURS.toNanos(1), 10);
        for (int i = 0; i < 2; i++)
        {
            final AutoCloseable first = warmUp.request(errors::add);
            final AutoCloseable second = warmUp.request(errors::add);
            first.close();
            assertTrue(warmUp.isRunning());
            second.close();
            awaitEnd(warmUp);
        }
        assertEquals(0, warmUp.datagrams(), "a short command does no work for it");
    }

    @Test
    void aDriverStartsItOnlyWithCredentialsAndC2(@TempDir final Path directory) throws Exception
    {
        final Path keys = directory.resolve("cluster.keys");
        KeyFile.write(keys, Keys.create());

        assertEquals("without: false, with: true", outputWith("-XX:TieredStopAtLevel=4", keys));
        assertEquals("without: false, with: false", outputWith("-XX:TieredStopAtLevel=1", keys));
    }

    private static String outputWith(final String flag, final Path keys) throws Exception
    {
        return JavaProcess.outputOf(JavaProcess.small(List.of(flag), Drivers.class, keys.toString()))
            .lines().filter(line -> line.startsWith("without: ")).findAny().orElse("no result");
    }

    /** Reports whether a driver without credentials, and then one with them, has started the warm-up. */
    static final class Drivers
    {
        private Drivers()
        {
        }

        public static void main(final String[] args)
        {
            System.out.println("without: " + startsWarmUp("") + ", with: " + startsWarmUp(args[0]));
        }

        private static boolean startsWarmUp(final String keys)
        {
            final CipherWarmUp warmUp = CipherWarmUp.OF_THIS_JVM;
            final TransportDriver driver =
                TransportDriver.launch(TransportConfig.defaults().withKeys(keys), Throwable::printStackTrace);
            final boolean hasStarted = warmUp.isRunning() || warmUp.datagrams() > 0;
            driver.close();
            awaitEnd(warmUp);
            return hasStarted;
        }
    }
}
