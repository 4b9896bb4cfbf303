// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

import io.aeron.CncFileDescriptor;
import io.aeron.Counter;
import io.aeron.driver.status.SystemCounterDescriptor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

import io.synod.testkit.JavaProcess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

@EnabledOnOs(OS.LINUX)
final class UnusedCountersTest
{
    @Test
    void takeNoMemoryAndWorkOnceTheyAreNeeded() throws IOException, InterruptedException
    {
        final List<Throwable> errors = new CopyOnWriteArrayList<>();
        try (TransportDriver driver = TransportDriver.launch(TransportConfig.defaults(), errors::add))
        {
            final String kibibytes = JavaProcess.outputOf(
                new ProcessBuilder("du", "-k", Path.of(driver.directory(), CncFileDescriptor.CNC_FILE).toString()));
            assertTrue(Integer.parseInt(kibibytes.replaceAll("(?s)\\s.*", "")) < 4096, kibibytes);
            assertNotEquals(
                0, driver.aeron().countersReader().getCounterValue(SystemCounterDescriptor.AERON_VERSION.id()));

            final List<Counter> counters =
                IntStream.range(0, 600).mapToObj(i -> driver.aeron().addCounter(2000, "counter " + i)).toList();
            final Counter last = counters.get(counters.size() - 1);
            last.set(7);

            assertEquals(7, driver.aeron().countersReader().getCounterValue(last.id()));
            assertEquals("counter 599", driver.aeron().countersReader().getCounterLabel(last.id()));
        }
        assertEquals(List.of(), errors);
    }
}
