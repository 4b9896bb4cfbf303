// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions.protocol;

import java.util.List;

import io.synod.messaging.codec.FieldReader;
import io.synod.support.FieldWriter;

/** The first field of every reply, and a participant's vote. The ordinals are on the wire and in snapshots. */
public enum Verdict
{
    /** Committed, prepared, or otherwise successful. */
    OK,
    /** Not decided yet: ask again. */
    PENDING,
    /** The data that was read has changed, or another transaction has locked the keys or queued for them first. */
    CONFLICT,
    /** The partition does not have these keys. */
    MOVED,
    /** A split or a backup is in progress, or too much work is pending. */
    BUSY,
    /** The time in the transaction's id is too far from the coordinator's time. */
    STALE,
    /** A member has no heap for more keys. */
    FULL,
    /** A participant has not voted in time. */
    NO_VOTE,
    /** A client asked for the outcome before the transaction arrived, so it will never commit. */
    FENCED,
    /** The coordinator has no record of the transaction. */
    UNKNOWN,
    /**
     * A read-only transaction cannot be validated without locks, because a key may have been created and deleted since
     * the read.
     */
    UNSURE,
    /** A conflicting lock is so old that its coordinator or another participant has probably lost its quorum. */
    STUCK,
    /** The request is malformed. A text follows. */
    MALFORMED,
    /** The client's credentials do not allow the request. A text follows. */
    FORBIDDEN,
    /** The transaction adds to a key whose value is not a number. */
    NOT_A_NUMBER,
    /** The transaction's range deletes cover too many keys. */
    TOO_MANY_KEYS,
    /** This replica no longer has the history that a snapshot read needs. */
    TRUNCATED,
    /** The partition was restored from a backup after the snapshot read began. */
    RESTORED;

    private static final List<Verdict> ALL = List.of(values());

    @SuppressWarnings("EnumOrdinal")
    public void write(final FieldWriter out)
    {
        out.writeByte(ordinal());
    }

    public static Verdict read(final FieldReader in)
    {
        return in.readOneOf(ALL);
    }
}
