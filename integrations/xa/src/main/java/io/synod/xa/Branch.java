// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.regex.Pattern;

import javax.transaction.xa.Xid;

import io.synod.branches.BranchRecord;
import io.synod.branches.BranchRecord.State;
import io.synod.branches.BranchRecord.Verdict;

import static java.nio.charset.StandardCharsets.US_ASCII;

/**
 * Identifies an XA transaction branch that synod-xa has started, possibly in another process or application. The fields
 * are parsed from the Xid that Narayana, the transaction manager, has generated. The Xid's global id is the
 * transaction's Uid (Narayana's unique id) followed by the name of the process. The branch qualifier starts with
 * another Uid. The last 8 bytes of a Uid are unique within a process.
 *
 * @param owner       the name of the process that started the branch: the application's random id, a dash, and the
 *                    store revision at which the process registered, in base 36.
 * @param transaction the transaction's number, which is unique within that process.
 * @param id          see {@link BranchRecord#id}.
 * @param xid         see {@link BranchRecord#xid}.
 */
record Branch(String owner, long transaction, String id, String xid)
{
    static final int FORMAT_ID = 131_077;
    static final int UID_LENGTH = 28;
    private static final int SERIAL_OFFSET = UID_LENGTH - Long.BYTES;
    private static final int RADIX = Character.MAX_RADIX;
    private static final Pattern OWNER = Pattern.compile("[0-9a-f]{12}-[0-9a-z]{1,12}");

    /** Returns null if the Xid comes from another kind of transaction manager. */
    static Branch of(final Xid xid)
    {
        final byte[] global = xid.getGlobalTransactionId();
        final byte[] qualifier = xid.getBranchQualifier();
        if (xid.getFormatId() != FORMAT_ID || global == null || qualifier == null || global.length <= UID_LENGTH ||
            qualifier.length < UID_LENGTH)
        {
            return null;
        }
        final String owner = new String(global, UID_LENGTH, global.length - UID_LENGTH, US_ASCII);
        if (!OWNER.matcher(owner).matches())
        {
            return null;
        }
        final long transaction = serialOf(global);
        return new Branch(owner, transaction,
            owner + '.' + Long.toUnsignedString(transaction, RADIX) + '.' +
                Long.toUnsignedString(serialOf(qualifier) - transaction, RADIX),
            textOf(xid));
    }

    static long serialOf(final byte[] uid)
    {
        return ByteBuffer.wrap(uid).getLong(SERIAL_OFFSET);
    }

    static String newApplicationId()
    {
        final byte[] random = new byte[6];
        new SecureRandom().nextBytes(random);
        return HexFormat.of().formatHex(random);
    }

    static String ownerName(final String applicationId, final long revision)
    {
        return applicationId + '-' + Long.toString(revision, RADIX);
    }

    /** The store revision at which the owner registered. */
    static long revisionOf(final String owner)
    {
        return Long.parseLong(owner.substring(owner.indexOf('-') + 1), RADIX);
    }

    /** The id that the owner's application had when the owner registered. */
    static String applicationIdOf(final String owner)
    {
        return owner.substring(0, owner.indexOf('-'));
    }

    static String textOf(final Xid xid)
    {
        return xid.getFormatId() + ":" + hex(xid.getGlobalTransactionId()) + ':' + hex(xid.getBranchQualifier());
    }

    private static String hex(final byte[] bytes)
    {
        return bytes == null ? "" : HexFormat.of().formatHex(bytes);
    }

    BranchRecord toRecord(final String resource, final String database, final Verdict verdict, final boolean isForeign)
    {
        return new BranchRecord(
            id, verdict, State.PENDING, resource, xid, database, isForeign, System.currentTimeMillis(), "");
    }
}
