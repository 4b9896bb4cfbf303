// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.IOException;
import java.time.Duration;

import org.junit.jupiter.api.Test;

import io.synod.services.events.EventPage;
import io.synod.services.events.EventQuery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** More events at once than the event buffer holds. */
class BurstsTest
{
    private Host<Alarms.State> host;
    private long start;

    private void start(final int bufferBytes)
    {
        host = Host.active(Alarms.create().withEventBuffer(bufferBytes));
        start = host.events(EventQuery.NONE).head();
    }

    private void ring(final String key, final int count)
    {
        host.command(Service.encode(Alarms.class, alarms -> alarms.set(key, count)));
        host.pass(Duration.ofMillis(1));
    }

    private boolean isTruncated(final String key)
    {
        return host.events(start, key).floor() > start;
    }

    /** Reads a key's events from the start, and returns their number. */
    private int read(final String key, final Runnable afterPage)
    {
        int count = 0;
        long after = start;
        for (EventPage page = host.events(after, key); page != null; page = host.events(after, key))
        {
            assertTrue(page.floor() <= after, "truncated");
            for (final EventPage.Item item : page.items())
            {
                assertEquals(new Alarms.Rang((int)(item.position() - start)),
                    Host.responsesOf(Alarms.class).decodeEvent(item.json(), Object.class));
                count++;
            }
            after = page.through();
            afterPage.run();
        }
        return count;
    }

    @Test
    void aListenerThatKeepsReadingGetsTheWholeBurstHoweverLongItTakes()
    {
        start(200_000);
        ring("ann", 20_000);
        assertEquals(20_000, read("ann", () ->
        {
            host.pass(Duration.ofMinutes(4));
            ring("bob", 1);
        }));
    }

    @Test
    void aBurstThatNoListenerReadsIsDeleted()
    {
        start(2000);
        ring("ann", 200);
        host.pass(Duration.ofMinutes(6));
        assertTrue(isTruncated("ann"));
    }

    @Test
    void aBurstThatIsTooLargeToKeepEndsOnlyTheStreamsOfItsKey()
    {
        start(1000);
        ring("Aa", 5000);
        ring("BB", 1);
        ring("Aa", 100);
        assertTrue(isTruncated("Aa"));
        assertEquals(1, read("BB", () -> {}));
        for (int i = 0; i < 20_000; i++)
        {
            assertEquals(0, read("user" + i, () -> {}));
        }
    }

    @Test
    void aMemberThatStartsFromASnapshotReportsThatItLacksTheBurst() throws IOException
    {
        start(2000);
        ring("ann", 1);
        ring("bob", 200);
        host = host.restoredAs(Alarms.create());
        assertTrue(isTruncated("ann"));
    }
}
