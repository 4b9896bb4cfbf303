// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;

import io.synod.annotation.Internal;
import io.synod.store.engine.Version;
import io.synod.support.FieldWriter;

/** A key and its value, as of some revision. */
public final class KeyValue
{
    /**
     * Sent in place of the length of a long value, which exceeds one response and is fetched separately. Releases
     * without long values reject it.
     */
    private static final int FETCH_SEPARATELY = -2;

    private final byte[] key;
    /** A long value is fetched in several parts, but is complete before the application sees this object. */
    private byte[] value;
    private final long revision;
    private final long created;
    private final long version;
    private final long lease;

    private KeyValue(
        final byte[] key,
        final byte[] value,
        final long revision,
        final long created,
        final long version,
        final long lease)
    {
        this.key = key;
        this.value = value;
        this.revision = revision;
        this.created = created;
        this.version = version;
        this.lease = lease;
    }

    public String key()
    {
        return Keys.text(key);
    }

    /** A copy of the key as bytes, for keys that are not text. */
    public byte[] keyBytes()
    {
        return key.clone();
    }

    /** A copy of the value; empty if the read left out values. */
    public byte[] value()
    {
        return value.clone();
    }

    /** The array of {@link #value}, which other watches and caches share. Do not change it. */
    @Internal
    public byte[] valueWithoutCopy()
    {
        return value;
    }

    /** The value, decoded as UTF-8. */
    public String text()
    {
        return new String(value, StandardCharsets.UTF_8);
    }

    /** The revision at which this value was set. */
    public long revision()
    {
        return revision;
    }

    /** The revision at which the key was created. */
    public long created()
    {
        return created;
    }

    /** How often the key was set since it was created; 1 for a new key. */
    public long version()
    {
        return version;
    }

    /** Id of the lease that the key belongs to; 0 if it has none. */
    public long lease()
    {
        return lease;
    }

    /** Creates a key-value pair without a lease, for clients of state machines that wrap a store. */
    @Internal
    public static KeyValue of(
        final byte[] key, final byte[] value, final long revision, final long created, final long version)
    {
        return new KeyValue(Objects.requireNonNull(key, "key must not be null"),
            Objects.requireNonNull(value, "value must not be null"), revision, created, version, 0);
    }

    static boolean isLong(final Version version)
    {
        return version.value().length > Store.MAX_VALUE_LENGTH;
    }

    void append(final byte[] part)
    {
        final int length = value.length;
        value = Arrays.copyOf(value, length + part.length);
        System.arraycopy(part, 0, value, length, part.length);
    }

    /** Writes a version that is not a deletion. */
    static void write(final FieldWriter out, final Version version, final boolean hasValue)
    {
        out.writeBytes(version.key());
        if (hasValue && isLong(version))
        {
            out.writeInt(FETCH_SEPARATELY);
        }
        else
        {
            out.writeBytes(hasValue ? version.value() : null);
        }
        out.writeLong(version.revision());
        out.writeLong(version.created());
        out.writeLong(version.number());
        out.writeLong(version.lease());
    }

    static KeyValue read(final MessageReader in)
    {
        final byte[] key = in.readBytes();
        final boolean isSeparate = in.skipInt(FETCH_SEPARATELY);
        final byte[] value = isSeparate ? null : in.readBytesOrNull();
        final KeyValue found = new KeyValue(key, value == null ? new byte[0] : value, in.readLong(), in.readLong(),
            in.readLong(), in.readLong());
        if (isSeparate)
        {
            in.longValues.add(found);
        }
        return found;
    }

    @Override
    public String toString()
    {
        return key() + "=" + text() + " (revision " + revision + ")";
    }
}
