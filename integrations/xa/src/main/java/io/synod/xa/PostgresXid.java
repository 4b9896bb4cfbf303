// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import java.util.Base64;
import java.util.Optional;

import javax.transaction.xa.Xid;

/** An Xid from {@code pg_prepared_xacts}, where the driver stores its three parts separated by underscores. */
@SuppressWarnings("ArrayRecordComponent")
record PostgresXid(byte[] global, byte[] qualifier) implements Xid
{
    /** Parses the name of a prepared transaction; empty unless it is Narayana's. */
    static Optional<Xid> parse(final String gid)
    {
        final String[] parts = gid.split("_", -1);
        if (parts.length != 3 || !Integer.toString(Branch.FORMAT_ID).equals(parts[0]))
        {
            return Optional.empty();
        }
        try
        {
            return Optional.of(
                new PostgresXid(Base64.getDecoder().decode(parts[1]), Base64.getDecoder().decode(parts[2])));
        }
        catch (final IllegalArgumentException ex)
        {
            return Optional.empty();
        }
    }

    @Override
    public int getFormatId()
    {
        return Branch.FORMAT_ID;
    }

    @Override
    public byte[] getGlobalTransactionId()
    {
        return global.clone();
    }

    @Override
    public byte[] getBranchQualifier()
    {
        return qualifier.clone();
    }
}
