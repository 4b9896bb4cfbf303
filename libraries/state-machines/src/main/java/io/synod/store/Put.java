// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.util.Objects;

import io.synod.support.FieldWriter;

/** A transaction step that sets a key. Created by {@link Op#put(String, byte[])}. */
public final class Put extends Op
{
    private static final int IS_IN_ORDER = 1;
    private static final int RETURNS_OLD = 2;
    private static final int KEEPS_VALUE = 4;
    private static final int KEEPS_LEASE = 8;

    final byte[] key;
    final byte[] value;
    final long lease;
    private final int flags;

    Put(final byte[] key, final byte[] value)
    {
        this(key, value, 0, 0);
    }

    private Put(final byte[] key, final byte[] value, final long lease, final int flags)
    {
        this.key = key;
        this.value = value;
        this.lease = lease;
        this.flags = flags;
    }

    /**
     * Attaches the key to a lease, so that it is deleted when the lease ends.
     *
     * @param newLease the {@link HeldLease#id}; 0 for none, so that the key stays.
     */
    public Put withLease(final long newLease)
    {
        return new Put(key, value, newLease, flags);
    }

    /** Attaches the key to a lease, so that it is deleted when the lease ends. */
    public Put withLease(final HeldLease newLease)
    {
        Objects.requireNonNull(newLease, "lease must not be null");
        return withLease(newLease.id());
    }

    /**
     * Appends the revision to the key, so that keys with the same prefix sort in the order in which they were made. The
     * result of the step has the whole key.
     */
    public Put inOrder()
    {
        return new Put(key, value, lease, flags | IS_IN_ORDER);
    }

    /** Returns the previous key and value in the result, if there was one. */
    public Put returningOld()
    {
        return new Put(key, value, lease, flags | RETURNS_OLD);
    }

    /** Changes only the lease. If the key does not exist, the whole transaction fails. */
    public Put keepingValue()
    {
        return new Put(key, new byte[0], lease, flags | KEEPS_VALUE);
    }

    /** Changes only the value. If the key does not exist, the whole transaction fails. */
    public Put keepingLease()
    {
        return new Put(key, value, 0, flags | KEEPS_LEASE);
    }

    boolean isInOrder()
    {
        return (flags & IS_IN_ORDER) != 0;
    }

    boolean returnsOld()
    {
        return (flags & RETURNS_OLD) != 0;
    }

    boolean keepsValue()
    {
        return (flags & KEEPS_VALUE) != 0;
    }

    boolean keepsLease()
    {
        return (flags & KEEPS_LEASE) != 0;
    }

    @Override
    void write(final FieldWriter out)
    {
        out.writeByte(PUT);
        out.writeByte(flags);
        out.writeLong(lease);
        out.writeBytes(key);
        out.writeBytes(value);
    }

    static Put read(final MessageReader in)
    {
        final int flags = in.readFlags(IS_IN_ORDER | RETURNS_OLD | KEEPS_VALUE | KEEPS_LEASE);
        final long lease = in.readLong();
        return new Put(in.readBytes(), in.readBytes(), lease, flags);
    }
}
