// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class InterruptProofLogsTest
{
    /** Fails if a new version of Aeron has renamed one of the hooks. */
    @Test
    void anInterruptedThreadMapsANewStream()
    {
        final List<Throwable> errors = new CopyOnWriteArrayList<>();
        try (TransportDriver driver = TransportDriver.launch(TransportConfig.defaults(), errors::add))
        {
            final long id = driver.aeron().asyncAddPublication("aeron:ipc?term-length=1m", 10);
            Thread.currentThread().interrupt();
            try
            {
                Await.until("the stream is open", driver::doWork, () -> driver.aeron().getPublication(id) != null);
            }
            finally
            {
                assertTrue(Thread.interrupted(), "the interrupt is kept");
            }
        }
        assertEquals(List.of(), errors);
    }
}
