// SPDX-License-Identifier: Apache-2.0
package io.synod.services.events;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;

import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.ReplicatedStateMachine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Compares the pages of a buffer and its overflow with a list of all events. */
class EventBufferTest
{
    private static final long START = 1000;

    private record Call(long sequence, long timeNs, DirectBuffer buffer, int offset, int length)
        implements ReplicatedStateMachine.Query
    {
    }

    private final List<EventPage.Item> all = new ArrayList<>();
    private EventBuffer buffer;
    private long timeNs = 1;

    private void start(final int capacity, final Path directory)
    {
        all.clear();
        buffer = new EventBuffer(capacity, () -> directory);
        buffer.skipTo(START);
    }

    private void add(final String key, final int length)
    {
        final ByteBuffer json = ByteBuffer.allocate(Integer.BYTES + length).putInt(0, all.size());
        buffer.add(key.getBytes(StandardCharsets.UTF_8), json.array(), timeNs);
        all.add(new EventPage.Item(START + all.size() + 1, key, json));
    }

    /** Checks the page that follows a number of events. Returns false if it reports a loss. */
    private boolean isServed(final int skipped, final String key)
    {
        final byte[] query = EventQuery.encode(START + skipped, List.of(EventQuery.keyBytes(key)));
        final List<EventPage> pages = new ArrayList<>();
        buffer.answer(query, query.length, new Call(0, timeNs, null, 0, 0), (response, offset, length) ->
        {
            final byte[] bytes = new byte[length];
            response.getBytes(offset, bytes);
            pages.add(EventPage.decode(bytes));
        });
        final EventPage page = pages.get(0);
        assertEquals(all.subList(skipped, (int)(page.through() - START)).stream()
            .filter(item -> item.key().isEmpty() || item.key().equals(key)).toList(), page.items());
        assertEquals(page.floor() <= START + skipped, page.through() > START + skipped);
        return page.floor() <= START + skipped;
    }

    @Test
    void aPageHasEveryEventOfItsKeyOrReportsALoss(@TempDir final Path directory)
    {
        int served = 0;
        for (int seed = 0; seed < 6; seed++)
        {
            final Random random = new Random(seed);
            start(seed % 2 == 0 ? 20_000 : 300_000, directory);
            for (int step = 0; step < 200; step++)
            {
                for (int i = 0; i < 100; i++)
                {
                    final String key = "key" + random.nextInt(1 << random.nextInt(16));
                    add(seed < 2 && random.nextInt(500) == 0 ? "" : key, random.nextInt(1 << random.nextInt(12)));
                }
                timeNs += TimeUnit.SECONDS.toNanos(random.nextInt(1 << random.nextInt(11)));
                final int skipped = random.nextInt(all.size());
                final String key = all.get(skipped).key();
                served += isServed(skipped, key.isEmpty() ? "quiet" : key) ? 1 : 0;
            }
            buffer.skipTo(0);
        }
        assertTrue(served > 100 && served < 1100, served + " of 1200 pages were served");
        assertEquals(List.of(), List.of(directory.toFile().list()));
    }

    @Test
    void aDirectoryThatCannotBeWrittenLosesEventsOnlyUntilItIsRepaired(@TempDir final Path parent)
    {
        final Path directory = parent.resolve("missing");
        start(200_000, directory);
        List.of("ann", "bob", "cy", "cy").forEach(key -> add(key, 90_000));
        assertEquals(List.of(false, false, true), List.of(isServed(0, "ann"), isServed(0, "bob"), isServed(0, "cy")));

        assertTrue(directory.toFile().mkdir());
        timeNs += TimeUnit.MINUTES.toNanos(2);
        List.of("ann", "ann", "ann").forEach(key -> add(key, 90_000));
        assertTrue(isServed(0, "cy"));
        buffer.skipTo(0);
    }
}
