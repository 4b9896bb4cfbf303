// SPDX-License-Identifier: Apache-2.0
package io.synod.store.engine;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Random changes, compared with plain maps: one for each revision. */
@Tag("once")
class KeyspaceTest
{
    private static final int RUNS = 60;
    private static final int STEPS = 400;

    private final TreeMap<Long, TreeMap<String, String>> states = new TreeMap<>();
    private final List<String> changes = new ArrayList<>();
    private Keyspace keyspace = new Keyspace();

    private static byte[] bytes(final String text)
    {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String text(final byte[] bytes)
    {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    @Test
    void eachRevisionIsReadAsItWas() throws IOException
    {
        for (int run = 0; run < RUNS; run++)
        {
            keyspace = new Keyspace();
            states.clear();
            changes.clear();
            states.put(1L, new TreeMap<>());
            // From a few keys that change again and again to thousands.
            run(new Random(run), 1 << 1 + run % 12);
        }
    }

    private void run(final Random random, final int keys) throws IOException
    {
        KeyspaceView view = null;
        byte[] written = null;
        for (int step = 0; step < STEPS; step++)
        {
            transact(random, keys);
            if (random.nextInt(20) == 0)
            {
                keyspace.compact(anyRevision(random));
            }
            if (random.nextInt(30) == 0 && view == null)
            {
                view = keyspace.freeze();
                written = write(view);
            }
            else if (random.nextInt(30) == 0 && view != null)
            {
                assertArrayEquals(written, write(view), "later changes do not show in a view");
                view.close();
                view = null;
            }
            if (random.nextInt(40) == 0)
            {
                check(random);
                restore();
            }
        }
        check(random);
    }

    @Test
    void numbersOfOneClusterNeverComeInAnotherThatWasRestored() throws IOException
    {
        final long backupNs = 1_000_000_000L;
        keyspace.leases().advance(backupNs);
        keyspace.put(bytes("a"), bytes("1"), keyspace.leases().grant(7, 100).id());
        keyspace.commit();
        final KeyspaceView backup = keyspace.freeze();
        final long before = keyspace.revision();
        long given = before + 10_000;
        for (final long restoredNs : new long[] {backupNs, backupNs + 1_000_000_000L, backupNs + 5_000_000_000L})
        {
            keyspace = new Keyspace();
            KeyspaceView.read(keyspace, new ByteArrayInputStream(write(backup)));
            keyspace.advanceAfterRestore(restoredNs);
            assertTrue(keyspace.revision() > given);
            given = keyspace.revision() + 999_999;
        }
        backup.close();
    }

    @Test
    void anOldBackupGoesOnHigherThanAYoungerOneThatWasRestoredBefore() throws IOException
    {
        final long backupNs = 1_700_000_000_000_000_000L;
        final long hourNs = 3_600_000_000_000L;
        keyspace.leases().advance(backupNs);
        keyspace.put(bytes("a"), bytes("1"), 0);
        keyspace.commit();
        final byte[] old = writeNow();
        long given = 0;
        for (int i = 1; i < 5; i++)
        {
            keyspace.advanceAfterRestore(backupNs + i * hourNs);
            keyspace.put(bytes("a"), bytes("2"), 0);
            keyspace.commit();
            assertTrue(keyspace.revision() > given);
            given = keyspace.revision();
            restoreFrom(writeNow());
        }

        restoreFrom(old);
        keyspace.advanceAfterRestore(backupNs + 5 * hourNs);

        assertTrue(keyspace.revision() > given);
    }

    private byte[] writeNow() throws IOException
    {
        try (KeyspaceView view = keyspace.freeze())
        {
            return write(view);
        }
    }

    private void restoreFrom(final byte[] backup) throws IOException
    {
        keyspace = new Keyspace();
        KeyspaceView.read(keyspace, new ByteArrayInputStream(backup));
    }

    @Test
    void watchesAndReadsOfBeforeARestoreAreCompacted() throws IOException
    {
        keyspace.put(bytes("a"), bytes("1"), 0);
        keyspace.commit();
        keyspace.delete(bytes("a"));
        keyspace.put(bytes("b"), bytes("2"), 0);
        keyspace.commit();
        keyspace.advanceAfterRestore(0);
        final long first = keyspace.revision();
        for (int i = 0; i < 20; i++)
        {
            assertEquals(first, keyspace.oldest());
            assertEquals(first, keyspace.oldestWatchable());
            assertEquals(Map.of("b", "2"), read(first, "", null));
            assertEquals(i, keyspace.changesFrom(first, 0));
            restore();
            keyspace.put(bytes("c"), bytes("3"), 0);
            keyspace.commit();
        }
        assertEquals(first + 20, keyspace.revision());
    }

    @Test
    void leasesOfBeforeARestoreLiveForTheirWholeTimeAndAreNotRenewed() throws IOException
    {
        final Lease lease = keyspace.leases().grant(7, 1_000);
        keyspace.put(bytes("a"), bytes("1"), 7);
        keyspace.commit();
        keyspace.leases().advance(900);
        assertEquals(0, keyspace.leaseBase());
        assertTrue(lease.isRenewable());

        keyspace.advanceAfterRestore(900);
        restore();

        final Lease ending = keyspace.leases().get(7);
        assertFalse(ending.isRenewable());
        assertEquals(1_000, keyspace.leases().leftNs(ending));
        assertEquals(1, ending.keys().size());
        assertTrue(keyspace.leaseBase() >= 1L << 32);
        keyspace.leases().advance(1_900);
        assertEquals(ending, keyspace.leases().ended());
    }

    private long anyRevision(final Random random)
    {
        return keyspace.oldest() + random.nextInt((int)(keyspace.revision() - keyspace.oldest()) + 1);
    }

    private void transact(final Random random, final int keys)
    {
        final TreeMap<String, String> state = new TreeMap<>(states.lastEntry().getValue());
        final long revision = keyspace.revision() + 1;
        int count = 0;
        for (int left = random.nextInt(4); left > 0; left--)
        {
            final String key = "key" + random.nextInt(keys);
            if (random.nextInt(3) > 0)
            {
                final String value = "value" + random.nextInt(1000);
                keyspace.put(bytes(key), bytes(value), 0);
                state.put(key, value);
                changes.add(revision + " " + key + "=" + value);
                count++;
            }
            else if (state.remove(key) != null)
            {
                keyspace.delete(bytes(key));
                changes.add(revision + " " + key);
                count++;
            }
        }
        keyspace.commit();
        assertEquals(count == 0 ? revision - 1 : revision, keyspace.revision());
        states.put(keyspace.revision(), state);
    }

    private void check(final Random random)
    {
        final Map<String, String> newest = states.lastEntry().getValue();
        assertEquals(newest, read(0, "", null));
        assertEquals(newest.size(), keyspace.keys());
        final long revision = anyRevision(random);
        assertEquals(states.get(revision), read(revision, "", null), "revision " + revision);
        final TreeMap<String, String> part = new TreeMap<>(states.get(revision).subMap("key3", "key6"));
        assertEquals(part, read(revision, "key3", "key6"), "revision " + revision);
        final long told = keyspace.oldestWatchable() +
            random.nextInt((int)(keyspace.revision() - keyspace.oldestWatchable()) + 1);
        final List<String> found = new ArrayList<>();
        keyspace.changes(told, 0, change ->
            found.add(change.revision() + " " + text(change.key()) +
                (change.isDeleted() ? "" : "=" + text(change.value()))));
        assertEquals(changes.stream()
            .filter(change -> Long.parseLong(change.substring(0, change.indexOf(' '))) >= told).toList(), found);
    }

    private Map<String, String> read(final long revision, final String from, final String limit)
    {
        final Map<String, String> found = new TreeMap<>();
        keyspace.scan(bytes(from), limit == null ? null : bytes(limit), revision, version ->
        {
            found.put(text(version.key()), text(version.value()));
            return true;
        });
        return found;
    }

    private static byte[] write(final KeyspaceView view) throws IOException
    {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        view.writeTo(out);
        return out.toByteArray();
    }

    /** Goes on with a keyspace that was written and read. */
    private void restore() throws IOException
    {
        final byte[] written;
        try (KeyspaceView view = keyspace.freeze())
        {
            written = write(view);
        }
        final Keyspace restored = new Keyspace();
        KeyspaceView.read(restored, new ByteArrayInputStream(written));
        assertEquals(keyspace.digest(), restored.digest());
        assertEquals(keyspace.bytes(), restored.bytes());
        try (KeyspaceView view = restored.freeze())
        {
            assertArrayEquals(written, write(view), "the same state gives the same bytes");
        }
        keyspace = restored;
    }

    @Test
    void aCompactionLeavesTheLastRevisionToThoseWhoReadIt()
    {
        for (int i = 0; i < 5_000; i++)
        {
            keyspace.put(bytes("key" + i), new byte[0], 0);
        }
        keyspace.commit();
        assertEquals(1, keyspace.oldestWatchable(), "nothing was before");
        final long last = keyspace.revision();
        keyspace.put(bytes("next"), new byte[0], 0);
        keyspace.commit();
        keyspace.compact(last + 1);
        assertEquals(1, keyspace.oldestWatchable(), "nothing is lost yet");
        keyspace.put(bytes("next"), new byte[0], 0);
        keyspace.commit();
        keyspace.compact(last + 2);
        assertEquals(last + 1, keyspace.oldestWatchable());
    }

    @Test
    void aLongHistoryIsForgottenByItself() throws IOException
    {
        keyspace.keepHistory(100_000);
        for (int i = 0; i < 10_000; i++)
        {
            keyspace.put(bytes("key" + i % 10), new byte[100], 0);
            keyspace.commit();
        }
        final long kept = keyspace.revision() - keyspace.oldest() + 1;
        assertEquals(100_000 / (128 + 4 + 100), kept);
        assertEquals(10, keyspace.keys());
        assertEquals(1 << 12, keyspace.oldest() - keyspace.oldestWatchable(), "what a watch may go on from");
        final long oldest = keyspace.oldestWatchable();
        restore();
        assertEquals(oldest, keyspace.oldestWatchable());
    }
}
