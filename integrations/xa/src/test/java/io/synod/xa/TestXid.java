// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import java.nio.ByteBuffer;

import javax.transaction.xa.Xid;

import static java.nio.charset.StandardCharsets.UTF_8;

/** An Xid as Narayana makes it. */
record TestXid(String owner, long transaction, long branch) implements Xid
{
    @Override
    public int getFormatId()
    {
        return Branch.FORMAT_ID;
    }

    @Override
    public byte[] getGlobalTransactionId()
    {
        return uid(transaction, owner.length()).put(owner.getBytes(UTF_8)).array();
    }

    @Override
    public byte[] getBranchQualifier()
    {
        return uid(transaction + branch, Long.BYTES).array();
    }

    private static ByteBuffer uid(final long serial, final int more)
    {
        return ByteBuffer.allocate(Branch.UID_LENGTH + more).position(Branch.UID_LENGTH - Long.BYTES).putLong(serial);
    }

    String id()
    {
        return Branch.of(this).id();
    }
}
