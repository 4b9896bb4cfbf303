// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.util.ArrayList;
import java.util.List;

import org.agrona.DirectBuffer;

import io.synod.support.FieldWriter;

/**
 * Encodes commands and queries. The first byte is the kind; {@link Txn} and {@link Read} each have their own. A release
 * refuses kinds that it does not know, without changing anything.
 */
final class Request
{
    /** The kinds of commands stay below this in every release, so that the log can also carry text. */
    static final int COMMAND_LIMIT = 32;

    static final int COMPACT = 16;
    static final int GRANT = 17;
    static final int REVOKE = 18;
    static final int RENEW = 19;
    static final int KEEP_HISTORY = 20;
    /** Replaces a command for which there was no heap. */
    static final int NO_ROOM = 21;
    /** A member reports its heap limit. */
    static final int LIMIT = 22;

    /** Allows longer values than earlier releases accept. */
    static final int ALLOW_VALUES = 23;

    /** Replaces a request that the client's credentials do not allow. */
    static final int NO_RIGHT = 24;
    /** Wraps a request about a lease, which runs only if all keys of the lease begin with a prefix. */
    static final int BELOW = 25;

    /** Replaces the stored users with their next version. */
    static final int REPLACE_USERS = 26;

    /** Wraps a request about leases with the {@link Tenant} that sent it. Only members create this request. */
    static final int OF_TENANT = 27;

    static final int CHANGES = 32;
    static final int LEASE = 33;
    static final int LEASES = 34;
    static final int STATUS = 35;
    static final int VALUE = 36;
    static final int USERS = 37;

    private static final int MIN_RANGE_LENGTH = 8;

    private Request()
    {
    }

    private static FieldWriter begin(final int kind)
    {
        final FieldWriter out = new FieldWriter(Integer.MAX_VALUE);
        out.writeByte(kind);
        return out;
    }

    static byte[] of(final Op op)
    {
        final FieldWriter out = new FieldWriter(Integer.MAX_VALUE);
        op.write(out);
        return out.toBytes();
    }

    /**
     * Asks for a lease and its keys after {@code behind}; for all keys if that is null. Releases that do not know this
     * field send the first keys again.
     */
    static byte[] lease(final long id, final byte[] behind)
    {
        final FieldWriter out = begin(LEASE);
        out.writeLong(id);
        if (behind != null)
        {
            out.writeBytes(behind);
        }
        return out.toBytes();
    }

    /** Asks for the rest of a value that exceeds one response. */
    static byte[] value(final KeyValue key)
    {
        final FieldWriter out = begin(VALUE);
        out.writeBytes(key.keyBytes());
        out.writeLong(key.revision());
        out.writeLong(key.version());
        out.writeInt(key.value().length);
        return out.toBytes();
    }

    /** Encodes a request whose only field is a number. */
    static byte[] of(final int kind, final long number)
    {
        final FieldWriter out = begin(kind);
        out.writeLong(number);
        return out.toBytes();
    }

    static byte[] grant(final long id, final long ttlNs)
    {
        final FieldWriter out = begin(GRANT);
        out.writeLong(id);
        out.writeLong(ttlNs);
        return out.toBytes();
    }

    static byte[] noRoom(final long used, final long limit)
    {
        final FieldWriter out = begin(NO_ROOM);
        out.writeLong(used);
        out.writeLong(limit);
        return out.toBytes();
    }

    static byte[] replaceUsers(final byte[] next)
    {
        final FieldWriter out = begin(REPLACE_USERS);
        out.writeBytes(next);
        return out.toBytes();
    }

    static byte[] noRight(final String why)
    {
        final FieldWriter out = begin(NO_RIGHT);
        out.writeText(why);
        return out.toBytes();
    }

    static byte[] below(final String prefix, final DirectBuffer request, final int offset, final int length)
    {
        final FieldWriter out = begin(BELOW);
        out.writeText(prefix);
        return wrap(out, request, offset, length);
    }

    static byte[] ofTenant(final Tenant tenant, final DirectBuffer request, final int offset, final int length)
    {
        final FieldWriter out = begin(OF_TENANT);
        tenant.write(out);
        return wrap(out, request, offset, length);
    }

    /** Reads the kind of a request; of a tenant's request, the kind inside the wrapper. */
    static int readInnerKind(final MessageReader in)
    {
        final int kind = in.readByte();
        if (kind != OF_TENANT)
        {
            return kind;
        }
        Tenant.read(in);
        return in.readByte();
    }

    private static byte[] wrap(final FieldWriter out, final DirectBuffer request, final int offset, final int length)
    {
        for (int i = 0; i < length; i++)
        {
            out.writeByte(request.getByte(offset + i));
        }
        return out.toBytes();
    }

    static byte[] limit(final int memberId, final long limit)
    {
        final FieldWriter out = begin(LIMIT);
        out.writeInt(memberId);
        out.writeLong(limit);
        return out.toBytes();
    }

    static byte[] renew(final List<Long> ids)
    {
        final FieldWriter out = begin(RENEW);
        out.writeInt(ids.size());
        ids.forEach(out::writeLong);
        return out.toBytes();
    }

    static byte[] changes(
        final long fromRevision, final int fromPart, final boolean hasOld, final List<KeyRange> ranges)
    {
        final FieldWriter out = begin(CHANGES);
        out.writeLong(fromRevision);
        out.writeInt(fromPart);
        out.writeBoolean(hasOld);
        out.writeInt(ranges.size());
        ranges.forEach(range -> range.write(out));
        return out.toBytes();
    }

    /** Reads the last part of what {@link #changes} has written. */
    static List<KeyRange> readRanges(final MessageReader in)
    {
        final List<KeyRange> ranges = new ArrayList<>();
        for (int left = in.readCount(MIN_RANGE_LENGTH); left > 0; left--)
        {
            ranges.add(KeyRange.read(in));
        }
        return ranges;
    }
}
