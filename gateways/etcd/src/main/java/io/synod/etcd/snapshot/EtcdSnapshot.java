// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd.snapshot;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.etcd.jetcd.api.KeyValue;

import io.synod.support.MessageDigests;

/**
 * The keys and leases in a file from {@code etcdctl snapshot save}, without history.
 *
 * @param revision the revision of the last change.
 * @param keys     the keys in creation order, which determines who holds a lock.
 * @param leases   each lease's TTL in seconds, by lease id.
 */
public record EtcdSnapshot(long revision, List<KeyValue> keys, Map<Long, Long> leases)
{
    private static final int HASH_LENGTH = 32;
    /** A snapshot's length, without its trailing hash, is a multiple of this. */
    private static final int BLOCK_LENGTH = 512;
    /** The length of an encoded revision: two longs and a separator. An additional byte marks a deletion. */
    private static final int REVISION_LENGTH = 17;
    private static final int TTL_FIELD = 2;

    /**
     * Reads a snapshot.
     *
     * @throws IOException if it cannot be read, or is damaged.
     */
    public static EtcdSnapshot read(final Path path) throws IOException
    {
        checkHash(path);
        final Map<ByteString, KeyValue> keys = new HashMap<>();
        final Map<Long, Long> leases = new TreeMap<>();
        final long[] revision = {1};
        try (BoltFile file = new BoltFile(path))
        {
            file.forEach("key", (at, value) ->
            {
                final KeyValue key = KeyValue.parseFrom(value);
                revision[0] = ByteBuffer.wrap(at).getLong();
                if (at.length > REVISION_LENGTH)
                {
                    keys.remove(key.getKey());
                }
                else
                {
                    keys.put(key.getKey(), key);
                }
            });
            file.forEach("lease", (id, value) -> leases.put(ByteBuffer.wrap(id).getLong(),
                UnknownFieldSet.parseFrom(value).getField(TTL_FIELD).getVarintList().get(0)));
        }
        return new EtcdSnapshot(revision[0], keys.values().stream()
            .sorted(Comparator.comparingLong(KeyValue::getCreateRevision).thenComparing(KeyValue::getKey,
                ByteString.unsignedLexicographicalComparator())).toList(), Map.copyOf(leases));
    }

    /**
     * Verifies a snapshot's trailing hash. A plain copy of etcd's database file has no hash, and is accepted.
     *
     * @throws IOException if it cannot be read, or is damaged.
     */
    public static void checkHash(final Path path) throws IOException
    {
        final long length = Files.size(path);
        if (length % BLOCK_LENGTH != HASH_LENGTH)
        {
            return;
        }
        try (InputStream in = Files.newInputStream(path))
        {
            final MessageDigest digest = MessageDigests.sha256();
            final byte[] buffer = new byte[1 << 16];
            for (long left = length - HASH_LENGTH; left > 0;)
            {
                final int count = in.readNBytes(buffer, 0, (int)Math.min(left, buffer.length));
                digest.update(buffer, 0, count);
                left -= count == 0 ? left : count;
            }
            if (!Arrays.equals(digest.digest(), in.readAllBytes()))
            {
                throw new IOException(path + " is damaged: its checksum does not match. Save the snapshot again");
            }
        }
    }
}
