// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd.snapshot;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.Event.EventType;
import io.etcd.jetcd.api.KeyValue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** What is written is read again. That an etcd reads it, too, is for {@code SnapshotTest}. */
class SnapshotFileTest
{
    @TempDir
    private Path directory;

    private static KeyValue key(final String name, final long revision, final long lease)
    {
        return KeyValue.newBuilder().setKey(ByteString.copyFromUtf8(name)).setCreateRevision(revision)
            .setModRevision(revision).setVersion(1).setLease(lease).build();
    }

    private static Event put(final KeyValue key)
    {
        return Event.newBuilder().setKv(key).build();
    }

    private Path write(final SnapshotFile snapshot) throws IOException
    {
        final Path path = directory.resolve("snapshot");
        try (OutputStream out = Files.newOutputStream(path))
        {
            snapshot.writeTo(out);
        }
        assertEquals(snapshot.length() + 32, Files.size(path), "length");
        return path;
    }

    @Test
    void aFileHasWhatWasAddedInTheOrderOfRevisions() throws IOException
    {
        final List<Event> events = new ArrayList<>();
        for (int i = 2; i < 20_000; i++)
        {
            events.add(put(key("key/" + i, i, 0)));
        }
        Collections.shuffle(events, new Random(1));
        // Short runs: they are merged from the disk.
        try (SnapshotFile snapshot = new SnapshotFile(30_000, 1 << 16))
        {
            for (final Event event : events)
            {
                snapshot.add(event);
            }
            snapshot.end(30_000, EtcdUsers.NONE, Map.of(), 77);
            final Path path = write(snapshot);
            final long[] last = {1};
            try (BoltFile bolt = new BoltFile(path))
            {
                bolt.forEach("key", (at, value) ->
                    assertEquals(++last[0], ByteBuffer.wrap(at).getLong(), "revision"));
                bolt.forEach("meta", (name, value) -> assertEquals("consistent_index".length() == name.length ? 77 :
                    30_000, ByteBuffer.wrap(value).getLong(), ByteString.copyFrom(name).toStringUtf8()));
            }
            assertEquals(19_999, last[0], "last revision");
            assertEquals(19_998, EtcdSnapshot.read(path).keys().size(), "keys");
        }
    }

    @Test
    void keysThatWereFoundTwiceAndLaterChangesAreLeftOut() throws IOException
    {
        try (SnapshotFile snapshot = new SnapshotFile(5))
        {
            snapshot.add(put(key("late", 9, 0)));
            snapshot.add(put(key("a", 4, 0)));
            snapshot.add(put(key("b", 4, 0)));
            snapshot.add(put(key("a", 4, 0)));
            snapshot.add(Event.newBuilder().setType(EventType.DELETE).setKv(key("b", 6, 0)).build());
            snapshot.end(8, EtcdUsers.NONE, Map.of(), 1);
            final List<KeyValue> found = new ArrayList<>();
            try (BoltFile bolt = new BoltFile(write(snapshot)))
            {
                bolt.forEach("key", (at, value) -> found.add(KeyValue.parseFrom(value)));
            }
            assertEquals(List.of(key("a", 4, 0), key("b", 4, 0),
                KeyValue.newBuilder().setKey(ByteString.copyFromUtf8("b")).build()), found);
        }
    }

    @Test
    void leasesThatHaveEndedSinceAreThereAsLongAsTheyHaveKeys() throws IOException
    {
        try (SnapshotFile snapshot = new SnapshotFile(1))
        {
            snapshot.add(put(key("a", 2, 11)));
            snapshot.add(put(key("b", 3, 12)));
            snapshot.add(put(key("c", 4, 13)));
            snapshot.add(Event.newBuilder().setType(EventType.DELETE).setKv(key("b", 5, 0))
                .setPrevKv(KeyValue.newBuilder().setLease(12)).build());
            snapshot.end(5, EtcdUsers.NONE, Map.of(11L, 60L, 14L, 70L), 1);
            assertEquals(Map.of(11L, 60L, 13L, 1L, 14L, 70L), EtcdSnapshot.read(write(snapshot)).leases());
        }
    }

    @Test
    void anEmptyStoreIsAFileToo() throws IOException
    {
        try (SnapshotFile snapshot = new SnapshotFile(1))
        {
            snapshot.end(1, EtcdUsers.NONE, Map.of(), 0);
            assertEquals(new EtcdSnapshot(1, List.of(), Map.of()), EtcdSnapshot.read(write(snapshot)));
        }
    }
}
