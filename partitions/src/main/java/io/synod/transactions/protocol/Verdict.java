// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions.protocol;

import java.util.List;

import io.synod.messaging.codec.FieldReader;
import io.synod.messaging.codec.FieldWriter;

/** The first field of every reply, and a participant's vote. The ordinals are on the wire and in snapshots. */
public enum Verdict
{
    /** Committed, prepared, or otherwise successful. */
    OK,
    /** Not decided yet: ask again. */
    PENDING,
    /** What was read has changed, or a lock or an older claim is in the way. */
    CONFLICT,
    /** The partition does not have these keys. */
    MOVED,
    /** A split or a backup is in progress, or too much work is open. */
    BUSY,
    /** The stamp's time is too far from the coordinator's. */
    STALE,
    /** A member has no heap for more keys. */
    FULL,
    /** A participant has not voted in time. */
    NO_VOTE,
    /** A client asked for the outcome before the transaction arrived, so it will never commit. */
    FENCED,
    /** The coordinator has no record of the transaction. */
    UNKNOWN,
    /** A check without locks cannot tell whether a key was created and deleted since the read. */
    UNSURE,
    /** A lock in the way is so old that its coordinator or another participant has probably lost its quorum. */
    STUCK,
    /** The request is malformed. A text follows. */
    MALFORMED,
    /** The client's credentials do not allow the request. A text follows. */
    FORBIDDEN;

    private static final List<Verdict> ALL = List.of(values());

    @SuppressWarnings("EnumOrdinal")
    public void write(final FieldWriter out)
    {
        out.putByte(ordinal());
    }

    public static Verdict read(final FieldReader in)
    {
        return in.getOneOf(ALL);
    }
}
