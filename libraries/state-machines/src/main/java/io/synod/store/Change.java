// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.util.Optional;

import io.synod.store.engine.Version;
import io.synod.support.FieldWriter;

/** A key that was set or deleted, as reported by a {@link Watch}. */
public final class Change
{
    private final long revision;
    final int part;
    final byte[] key;
    /** Null if the key was deleted. */
    private final KeyValue now;
    private final KeyValue before;

    private Change(final long revision, final int part, final byte[] key, final KeyValue now, final KeyValue before)
    {
        this.revision = revision;
        this.part = part;
        this.key = key;
        this.now = now;
        this.before = before;
    }

    /**
     * Creates a change from two reads of a key, for a cache that has missed the changes in between.
     *
     * @param revision the revision at which the difference was found.
     * @param before   null if the key did not exist.
     * @param now      null if the key does not exist. At least one of the two must not be null.
     */
    public static Change between(final long revision, final KeyValue before, final KeyValue now)
    {
        return new Change(revision, 0, (now == null ? before : now).keyBytes(), now, before);
    }

    /** The revision of the change. All changes of a transaction have the same revision. */
    public long revision()
    {
        return revision;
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

    public boolean isDeleted()
    {
        return now == null;
    }

    /** The key with its new value; empty if it was deleted. */
    public Optional<KeyValue> now()
    {
        return Optional.ofNullable(now);
    }

    /**
     * The key with its previous value, if the watch was made by {@link Store#watchWithOld}. Empty if the key is new, or
     * if the store no longer has the previous value.
     */
    public Optional<KeyValue> before()
    {
        return Optional.ofNullable(before);
    }

    /** Whether the key had a previous value that this change does not carry. */
    boolean lacksOld()
    {
        return before == null && (now == null || now.version() > 1);
    }

    Change withBefore(final KeyValue old)
    {
        return new Change(revision, part, key, now, old);
    }

    /** Approximate bytes of keys and values. */
    int length()
    {
        return key.length + (now == null ? 0 : now.valueWithoutCopy().length) +
            (before == null ? 0 : before.valueWithoutCopy().length);
    }

    static void write(final FieldWriter out, final Version version, final boolean hasOld)
    {
        out.writeLong(version.revision());
        out.writeInt(version.part());
        out.writeBytes(version.key());
        out.writeBoolean(version.isDeleted());
        if (!version.isDeleted())
        {
            KeyValue.write(out, version, true);
        }
        final Version old = hasOld ? version.older() : null;
        final boolean isThere = old != null && !old.isDeleted() &&
            old.value().length + 2 * version.key().length + (version.isDeleted() ? 0 : version.value().length) <=
                Store.MAX_VALUE_LENGTH;
        out.writeBoolean(isThere);
        if (isThere)
        {
            KeyValue.write(out, old, true);
        }
    }

    static Change read(final MessageReader in)
    {
        final long revision = in.readLong();
        final int part = in.readInt();
        final byte[] key = in.readBytes();
        final KeyValue now = in.readBoolean() ? null : KeyValue.read(in);
        return new Change(revision, part, key, now, in.readBoolean() ? KeyValue.read(in) : null);
    }

    @Override
    public String toString()
    {
        return isDeleted() ? key() + " deleted (revision " + revision + ")" : now.toString();
    }
}
