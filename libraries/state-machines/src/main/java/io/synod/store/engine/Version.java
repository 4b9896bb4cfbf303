// SPDX-License-Identifier: Apache-2.0
package io.synod.store.engine;

import java.util.zip.CRC32C;

import org.agrona.BitUtil;

/** A key's value at a revision, or its deletion. The arrays must not be modified. */
public final class Version implements KeyTree.Item
{
    /** Heap bytes of a version, excluding its key and value. */
    private static final int OVERHEAD = 128;

    /** Arrays of this size or more occupy whole G1 regions, which are 1 MiB unless the heap has gigabytes. */
    private static final int HUMONGOUS = (1 << 19) - 16;
    private static final int REGION = 1 << 20;

    private final byte[] key;
    /** Null if the key was deleted. */
    private final byte[] value;
    private final long revision;
    private final int part;
    private final long created;
    private final long number;
    private final long lease;
    private final int checksum;
    /** The previous version, until it is compacted. */
    private Version older;

    Version(
        final byte[] key,
        final byte[] value,
        final long revision,
        final int part,
        final long created,
        final long number,
        final long lease)
    {
        this.key = key;
        this.value = value;
        this.revision = revision;
        this.part = part;
        this.created = created;
        this.number = number;
        this.lease = lease;
        checksum = checksumOf(key, value);
    }

    private static int checksumOf(final byte[] key, final byte[] value)
    {
        final CRC32C crc = new CRC32C();
        crc.update(key);
        if (value != null)
        {
            crc.update(value);
        }
        return (int)crc.getValue() + key.length;
    }

    /** Creates the successor of {@code older}, which is null or a deletion if the key does not exist. */
    static Version after(
        final Version older,
        final byte[] key,
        final byte[] value,
        final long revision,
        final int part,
        final long lease)
    {
        final boolean isNew = older == null || older.isDeleted();
        final Version next = value == null ? new Version(key, null, revision, part, 0, 0, 0) :
            new Version(key, value, revision, part, isNew ? revision : older.created, isNew ? 1 : older.number + 1,
                lease);
        next.older = older;
        return next;
    }

    @Override
    public byte[] key()
    {
        return key;
    }

    public byte[] value()
    {
        return value;
    }

    public boolean isDeleted()
    {
        return value == null;
    }

    public long revision()
    {
        return revision;
    }

    /** Number of the change within its revision, from 0. */
    public int part()
    {
        return part;
    }

    /** The revision at which the key was created; 0 for a deletion. */
    public long created()
    {
        return created;
    }

    /** How many times the key was set since its creation; 0 for a deletion. */
    public long number()
    {
        return number;
    }

    /** The id of the key's lease; 0 if none. */
    public long lease()
    {
        return lease;
    }

    /** The key's previous version; null if there was none, or it was compacted. */
    public Version older()
    {
        return older;
    }

    void forgetOlder()
    {
        older = null;
    }

    /** Approximate size in bytes; the same on all members. */
    long size()
    {
        return (long)OVERHEAD + key.length + (value == null ? 0 : value.length);
    }

    /** Approximate heap bytes, rounded up to G1 regions for long values. */
    long heapSize()
    {
        return value == null || value.length < HUMONGOUS ? size() :
            OVERHEAD + key.length + BitUtil.align(value.length + 16L, REGION);
    }

    /** The heap bytes that compacting this change frees. */
    long retainedHeap()
    {
        return (older == null || older.isDeleted() ? 0 : older.heapSize()) + (isDeleted() ? heapSize() : 0);
    }

    long digest()
    {
        long mixed = checksum ^ revision * 0x9e3779b97f4a7c15L ^ lease * 0xc2b2ae3d27d4eb4fL ^ number << 40 ^ created;
        mixed = (mixed ^ mixed >>> 32) * 0xd6e8feb86659fd93L;
        return mixed ^ mixed >>> 29;
    }
}
