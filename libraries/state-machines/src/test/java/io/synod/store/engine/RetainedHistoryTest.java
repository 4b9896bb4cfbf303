// SPDX-License-Identifier: Apache-2.0
package io.synod.store.engine;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Applies the same changes to a keyspace that retains history for snapshot reads, and to one that does not. */
@Tag("once")
class RetainedHistoryTest
{
    private static final int KEYS = 100;
    private static final long LIMIT = 64 << 10;

    private final Keyspace retaining = new Keyspace();
    private final Keyspace plain = new Keyspace();
    private final NavigableMap<Long, NavigableMap<Byte, Byte>> states = new TreeMap<>(Map.of(1L, new TreeMap<>()));
    private final Random random = new Random(1);

    @Test
    void everyRetainedRevisionIsReadAsItWasAndSnapshotsDoNotShowIt() throws IOException
    {
        for (int round = 0; round < 40; round++)
        {
            retaining.retain(anyRevisionFrom(retaining.oldestRetained()), 1 + random.nextInt((int)LIMIT));
            change(random.nextInt(100));
            dropHistory();
            change(random.nextInt(10));
            final byte[] snapshot = snapshotOf(retaining);
            assertArrayEquals(snapshotOf(plain), snapshot);
            assertEquals(plain.digest(), retaining.digest());
            final Keyspace restarted = new Keyspace();
            KeyspaceView.read(restarted, new ByteArrayInputStream(snapshot));
            for (final Keyspace each : List.of(retaining, plain, restarted))
            {
                checkAt(each, each.oldestRetained());
                checkAt(each, anyRevisionFrom(each.oldestRetained()));
            }
        }
    }

    @Test
    void theHistoryStaysWithinItsLimitAndIsFreedAfterwards()
    {
        retaining.retain(1, LIMIT);
        change(50);
        dropHistory();
        assertFalse(retaining.reclaim());
        assertEquals(1, retaining.oldestRetained());

        change(2_000);
        dropHistory();
        reclaim();
        final long extra = retaining.retainedBytes() - plain.retainedBytes();
        assertTrue(extra > LIMIT / 4 && extra <= 2 * LIMIT, () -> extra + " bytes are retained");

        retaining.retain(Long.MAX_VALUE, LIMIT);
        reclaim();
        assertEquals(plain.retainedBytes(), retaining.retainedBytes());
    }

    private void change(final int transactions)
    {
        for (int i = 0; i < transactions; i++)
        {
            final NavigableMap<Byte, Byte> state = new TreeMap<>(states.lastEntry().getValue());
            for (final int key : random.ints(0, KEYS).distinct().limit(1 + random.nextInt(4)).toArray())
            {
                if (random.nextInt(3) == 0 && state.remove((byte)key) != null)
                {
                    List.of(retaining, plain).forEach(each -> each.delete(new byte[] {(byte)key}));
                }
                else
                {
                    final byte value = (byte)random.nextInt();
                    state.put((byte)key, value);
                    List.of(retaining, plain).forEach(each -> each.put(new byte[] {(byte)key}, new byte[] {value}, 0));
                }
            }
            List.of(retaining, plain).forEach(Keyspace::commit);
            states.put(plain.revision(), state);
        }
    }

    /** As a split does. */
    private void dropHistory()
    {
        List.of(retaining, plain).forEach(each -> each.skipTo(each.revision() + 2));
    }

    private void reclaim()
    {
        for (boolean hasFreed = true; hasFreed; )
        {
            hasFreed = retaining.reclaim() || plain.reclaim();
        }
    }

    private long anyRevisionFrom(final long oldest)
    {
        return random.nextLong(oldest, plain.revision() + 1);
    }

    private void checkAt(final Keyspace keyspace, final long revision)
    {
        final byte from = (byte)random.nextInt(KEYS / 2);
        final byte limit = (byte)(from + random.nextInt(KEYS / 2));
        final boolean isReverse = random.nextBoolean();
        final List<Map.Entry<Byte, Byte>> found = new ArrayList<>();
        keyspace.scanHistory(new byte[] {from}, new byte[] {limit}, isReverse, newest ->
        {
            final Version version = Keyspace.at(newest, revision);
            return version == null || version.isDeleted() || found.add(Map.entry(version.key()[0], version.value()[0]));
        });
        final NavigableMap<Byte, Byte> expected =
            states.floorEntry(revision).getValue().subMap(from, true, limit, false);
        assertEquals(List.copyOf((isReverse ? expected.descendingMap() : expected).entrySet()), found);
    }

    private static byte[] snapshotOf(final Keyspace keyspace) throws IOException
    {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (KeyspaceView view = keyspace.freeze())
        {
            view.writeTo(bytes);
        }
        return bytes.toByteArray();
    }
}
