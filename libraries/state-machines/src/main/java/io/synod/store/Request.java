// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.util.List;

import org.agrona.DirectBuffer;

import io.synod.support.FieldWriter;

/**
 * Encodes commands and queries. The first byte is the kind of request; the kinds of {@link Txn} and {@link Read} are
 * defined in {@link Op}. A release refuses kinds that it does not know, without changing anything.
 */
final class Request
{
    /**
     * Every command's kind is below this value, in every release. The log can thus also carry plain text, which is not
     * mistaken for a command.
     */
    static final int COMMAND_LIMIT = 32;

    static final int COMPACT = 16;
    static final int GRANT = 17;
    static final int REVOKE = 18;
    static final int RENEW = 19;
    static final int KEEP_HISTORY = 20;
    /** Goes into the log instead of a command that was rejected because the store is at its heap limit. */
    static final int NO_SPACE = 21;
    /** A member reports its heap limit. */
    static final int LIMIT = 22;

    /** Raises the limit of a value's length. */
    static final int ALLOW_VALUES = 23;

    /** Is run instead of a request that the client's credentials do not allow, and returns the refusal. */
    static final int NO_RIGHT = 24;
    /** Wraps a request about a lease. The request runs only if all keys of the lease begin with a given prefix. */
    static final int BELOW = 25;

    /** Stores the next version of a gateway's user list. */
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
        return new FieldWriter().writeByte(kind);
    }

    static byte[] of(final Op op)
    {
        final FieldWriter out = new FieldWriter();
        op.write(out);
        return out.toBytes();
    }

    /** Asks for a lease, and for those of its keys that follow the key {@code after}; null starts at the first key. */
    static byte[] lease(final long id, final byte[] after)
    {
        return after == null ? of(LEASE, id) : begin(LEASE).writeLong(id).writeBytes(after).toBytes();
    }

    /** Asks for the rest of a value that exceeds one response. */
    static byte[] value(final KeyValue key)
    {
        return begin(VALUE).writeBytes(key.keyBytes()).writeLong(key.revision()).writeLong(key.version())
            .writeInt(key.valueWithoutCopy().length).toBytes();
    }

    static byte[] of(final int kind, final long number)
    {
        return begin(kind).writeLong(number).toBytes();
    }

    static byte[] grant(final long id, final long ttlNs)
    {
        return begin(GRANT).writeLong(id).writeLong(ttlNs).toBytes();
    }

    static byte[] noSpace(final long used, final long limit)
    {
        return begin(NO_SPACE).writeLong(used).writeLong(limit).toBytes();
    }

    static byte[] replaceUsers(final byte[] next)
    {
        return begin(REPLACE_USERS).writeBytes(next).toBytes();
    }

    static byte[] noRight(final String why)
    {
        return begin(NO_RIGHT).writeText(why).toBytes();
    }

    static byte[] below(final String prefix, final DirectBuffer request, final int offset, final int length)
    {
        return wrap(begin(BELOW).writeText(prefix), request, offset, length);
    }

    static byte[] ofTenant(final Tenant tenant, final DirectBuffer request, final int offset, final int length)
    {
        final FieldWriter out = begin(OF_TENANT);
        tenant.write(out);
        return wrap(out, request, offset, length);
    }

    /** Reads the kind of a request. For {@link #OF_TENANT}, returns the kind of the wrapped request. */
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
        return begin(LIMIT).writeInt(memberId).writeLong(limit).toBytes();
    }

    static byte[] renew(final List<Long> ids)
    {
        return begin(RENEW).writeAll(ids, (id, out) -> out.writeLong(id)).toBytes();
    }

    static byte[] changes(
        final long fromRevision, final int fromPart, final boolean hasOld, final List<KeyRange> ranges)
    {
        return begin(CHANGES).writeLong(fromRevision).writeInt(fromPart).writeBoolean(hasOld)
            .writeAll(ranges, KeyRange::write).toBytes();
    }

    /** Reads the key ranges at the end of a {@link #changes} request. */
    static List<KeyRange> readRanges(final MessageReader in)
    {
        return in.readList(MIN_RANGE_LENGTH, KeyRange::read);
    }
}
