// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd.snapshot;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.Event.EventType;
import io.etcd.jetcd.api.KeyValue;

import io.synod.support.MessageDigests;

/**
 * Builds a file in the format of {@code etcdctl snapshot save}, for {@code etcdctl snapshot restore}. Keys and changes
 * can be added in any order, and are buffered in a temporary file.
 */
public final class SnapshotFile implements AutoCloseable
{
    private static final int RUN_LENGTH = 16 << 20;
    private static final int BUFFER_LENGTH = 1 << 16;
    private static final int REVISION_LENGTH = 17;
    private static final int ID_FIELD = 1;
    private static final int TTL_FIELD = 2;

    private final long oldest;
    private final SortedEvents events;
    private boolean isEnded;
    private Map<Long, Long> leases = Map.of();
    private EtcdUsers users;
    private long newest;
    private long index;
    private BoltWriter.Layout layout;

    /**
     * Starts a snapshot whose oldest readable revision is {@code oldest}, which is 1 if nothing was compacted.
     *
     * @throws IOException if the temporary file cannot be created.
     */
    public SnapshotFile(final long oldest) throws IOException
    {
        this(oldest, RUN_LENGTH);
    }

    SnapshotFile(final long oldest, final int runLength) throws IOException
    {
        this.oldest = oldest;
        events = new SortedEvents(runLength);
    }

    /**
     * Adds a change made after the oldest revision, or a key as it was at the oldest revision. A change must have the
     * key's previous lease in {@code prev_kv}, and the changes of one revision must be added in order. Adding a key of
     * the oldest revision twice is harmless: the duplicate is ignored. Thread-safe.
     *
     * @throws IOException if the temporary file cannot be written.
     */
    public void add(final Event event) throws IOException
    {
        synchronized (events)
        {
            if (!isEnded)
            {
                events.add(event);
            }
        }
    }

    /**
     * Completes the snapshot at a revision, and omits any later changes.
     *
     * @param newLeases each lease's TTL in seconds, by id. A lease that has keys but is not in this map gets a TTL of
     *     one second.
     * @param newIndex  the log index to record as etcd's {@code consistent_index}.
     * @throws IOException if the temporary file cannot be read.
     */
    public void end(
        final long newestRevision, final EtcdUsers newUsers, final Map<Long, Long> newLeases, final long newIndex)
        throws IOException
    {
        synchronized (events)
        {
            isEnded = true;
        }
        newest = newestRevision;
        users = newUsers;
        leases = Map.copyOf(newLeases);
        index = newIndex;
        layout = write(new BoltWriter(OutputStream.nullOutputStream()));
    }

    /** The length of the file in bytes, without the hash at its end. */
    public long length()
    {
        return layout.length();
    }

    /**
     * Writes the file, followed by its hash. Does not close the stream.
     *
     * @throws IOException if it cannot be written.
     */
    public void writeTo(final OutputStream out) throws IOException
    {
        final MessageDigest digest = MessageDigests.sha256();
        final OutputStream hashed = new BufferedOutputStream(new DigestOutputStream(out, digest), BUFFER_LENGTH);
        BoltWriter.writeHead(layout, hashed);
        write(new BoltWriter(hashed));
        hashed.flush();
        out.write(digest.digest());
        out.flush();
    }

    private BoltWriter.Layout write(final BoltWriter writer) throws IOException
    {
        final Map<Long, Long> all = new TreeMap<>(Long::compareUnsigned);
        all.putAll(leases);
        users.write(writer);
        writer.begin("key");
        writeKeys(writer).forEach((id, keys) ->
        {
            // The snapshot may still contain keys of a lease that expired while the keys were copied. Add that lease
            // with a TTL of one second, so that after a restore etcd expires it and deletes its keys.
            if (id != 0 && keys > 0)
            {
                all.putIfAbsent(id, 1L);
            }
        });
        writer.begin("lease");
        for (final Map.Entry<Long, Long> lease : all.entrySet())
        {
            writer.put(number(lease.getKey()), UnknownFieldSet.newBuilder().addField(ID_FIELD, field(lease.getKey()))
                .addField(TTL_FIELD, field(lease.getValue())).build().toByteString());
        }
        writer.begin("meta");
        writer.put(ByteString.copyFromUtf8("consistent_index"), number(index));
        if (oldest > 1)
        {
            writer.put(ByteString.copyFromUtf8("finishedCompactRev"), revision(oldest, 0, false));
            writer.put(ByteString.copyFromUtf8("scheduledCompactRev"), revision(oldest, 0, false));
        }
        return writer.end();
    }

    /** Writes the key bucket, and returns how many keys each lease has at the final revision. */
    private Map<Long, Long> writeKeys(final BoltWriter writer) throws IOException
    {
        final Map<Long, Long> keysPerLease = new HashMap<>();
        final Set<ByteString> found = new HashSet<>();
        final long[] last = {0, 0};
        events.forEach(event ->
        {
            final KeyValue key = event.getKv();
            final long at = key.getModRevision();
            if (at != last[0])
            {
                last[0] = at;
                last[1] = 0;
                found.clear();
            }
            if (at > newest || at <= oldest && !found.add(key.getKey()))
            {
                return;
            }
            final boolean isDeleted = event.getType() == EventType.DELETE;
            writer.put(revision(at, last[1]++, isDeleted), isDeleted ?
                KeyValue.newBuilder().setKey(key.getKey()).build().toByteString() : key.toByteString());
            keysPerLease.merge(key.getLease(), 1L, Long::sum);
            keysPerLease.merge(event.getPrevKv().getLease(), -1L, Long::sum);
        });
        return keysPerLease;
    }

    private static ByteString revision(final long main, final long sub, final boolean isDeleted)
    {
        final ByteBuffer key = ByteBuffer.allocate(REVISION_LENGTH + 1).putLong(main).put((byte)'_').putLong(sub)
            .put((byte)'t').flip();
        return ByteString.copyFrom(key.limit(isDeleted ? REVISION_LENGTH + 1 : REVISION_LENGTH));
    }

    private static ByteString number(final long number)
    {
        return ByteString.copyFrom(ByteBuffer.allocate(Long.BYTES).putLong(0, number));
    }

    private static UnknownFieldSet.Field field(final long number)
    {
        return UnknownFieldSet.Field.newBuilder().addVarint(number).build();
    }

    @Override
    public void close() throws IOException
    {
        events.close();
    }
}
