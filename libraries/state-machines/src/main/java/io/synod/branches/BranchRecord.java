// SPDX-License-Identifier: Apache-2.0
package io.synod.branches;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The stored record of one branch of an XA transaction, that is, of one database's part in it. A commit decision
 * consists of one record for each branch, all written at one revision. A record that is not part of such a decision
 * only reports a branch that recovery cannot finish.
 *
 * @param id        {@code <process>.<transaction>.<branch>}, where the process is the one that began the branch.
 * @param resource  the name of its database.
 * @param xid       the format id, and the global id and branch qualifier in hexadecimal, separated by colons.
 * @param database  identifies the database that has prepared the branch, in one line; empty if that is unknown.
 * @param isForeign whether another application or cluster began the branch. It is derived from the record's key.
 * @param sinceMs   when the record was created, or when it became {@link State#FINISHED}.
 * @param detail    the error that caused the state; may be empty.
 */
public record BranchRecord(
    String id,
    Verdict verdict,
    State state,
    String resource,
    String xid,
    String database,
    boolean isForeign,
    long sinceMs,
    String detail)
{
    private static final String FORMAT = "1";
    private static final int FIELDS = 7;
    private static final int MAX_DETAIL_LENGTH = 500;

    /** How the branch must end. */
    public enum Verdict
    {
        COMMIT,
        ROLLBACK,
        /** An operator must decide: the decision may have been lost in a restore, or is in another store. */
        UNKNOWN
    }

    /** How far the branch has come. */
    public enum State
    {
        /** No attempt has failed yet. */
        PENDING,
        /** Recovery cannot reach the database. */
        UNREACHABLE,
        /** The database lists the branch, but lets only the connection that prepared it finish it. */
        ATTACHED,
        /** The database has returned another error. */
        FAILED,
        /** The database, or its administrator, has ended the branch, possibly against the verdict. */
        HEURISTIC,
        /** An operator has given up on the database. The verdict is kept in case the database returns. */
        DISMISSED,
        /**
         * The branch has ended. The record is kept for at least an hour, because the process that began the branch may
         * have stalled, and may still ask whether its decision was logged.
         */
        FINISHED
    }

    /** The name of the process that began the branch. */
    public String owner()
    {
        return id.substring(0, Math.max(0, id.indexOf('.')));
    }

    public BranchRecord with(final State newState, final String newDetail)
    {
        return new BranchRecord(id, verdict, newState, resource, xid, database, isForeign, sinceMs, newDetail);
    }

    public BranchRecord with(final Verdict newVerdict)
    {
        return new BranchRecord(id, newVerdict, State.PENDING, resource, xid, database, isForeign, sinceMs, "");
    }

    public BranchRecord finishedAt(final long nowMs)
    {
        return new BranchRecord(id, verdict, State.FINISHED, resource, xid, database, isForeign, nowMs, detail);
    }

    /** Whether {@link #parse} has understood the record. An unreadable record must not be changed. */
    public boolean isReadable()
    {
        return !resource.isEmpty();
    }

    /** Encodes the record. {@code database} is appended to the Xid field. */
    public byte[] toBytes()
    {
        return String.join("\n", FORMAT, verdict.name(), state.name(), resource,
            database.isEmpty() ? xid : xid + '@' + database, Long.toString(sinceMs),
            detail.substring(0, Math.min(detail.length(), MAX_DETAIL_LENGTH))).getBytes(UTF_8);
    }

    /** Decodes a record. A value that this release cannot read yields a record whose verdict is unknown. */
    public static BranchRecord parse(final String id, final boolean isForeign, final byte[] value)
    {
        final String[] fields = new String(value, UTF_8).split("\n", FIELDS);
        if (fields.length != FIELDS || !FORMAT.equals(fields[0]))
        {
            return unreadable(id, isForeign);
        }
        try
        {
            final String[] xid = fields[4].split("@", 2);
            return new BranchRecord(id, Verdict.valueOf(fields[1]), State.valueOf(fields[2]), fields[3], xid[0],
                namesDatabase(fields[4]) ? xid[1] : "", isForeign, Long.parseLong(fields[5]), fields[6]);
        }
        catch (final IllegalArgumentException ex)
        {
            return unreadable(id, isForeign);
        }
    }

    private static boolean namesDatabase(final String xidField)
    {
        return xidField.contains("@");
    }

    private static BranchRecord unreadable(final String id, final boolean isForeign)
    {
        return new BranchRecord(
            id, Verdict.UNKNOWN, State.FAILED, "", "", "", isForeign, 0, "this release cannot read the record");
    }
}
