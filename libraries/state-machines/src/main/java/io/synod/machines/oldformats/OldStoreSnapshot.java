// SPDX-License-Identifier: Apache-2.0
package io.synod.machines.oldformats;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * Converts a store's snapshot of formats 1 to 3 to format 4. Releases up to 1.1.0 wrote the lowest format that could
 * represent the state. Format 2 added the revision that a restore jumped to, and each lease's renewable flag. Format 3
 * added the limit of a value's length, and format 4 the gateways' users.
 */
public final class OldStoreSnapshot
{
    private static final int RESTORED_FORMAT = 2;
    private static final int LONG_VALUES_FORMAT = 3;
    private static final int COMMON_HEAD_FIELDS = 5;
    private static final int COMMON_LEASE_FIELDS = 3;
    private static final long FIRST_REVISION = 1;

    private OldStoreSnapshot()
    {
    }

    public static boolean isOld(final int format)
    {
        return format >= 1 && format <= LONG_VALUES_FORMAT;
    }

    /**
     * Reads the head and the leases, and returns them in format 4. The keys that follow are the same in all formats.
     */
    public static InputStream convertHead(final int format, final DataInputStream in) throws IOException
    {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        final DataOutputStream out = new DataOutputStream(bytes);
        copyLongs(in, out, COMMON_HEAD_FIELDS);
        out.writeLong(format >= RESTORED_FORMAT ? in.readLong() : FIRST_REVISION);
        out.writeInt(format >= LONG_VALUES_FORMAT ? in.readInt() : 0);
        // The length of the users.
        out.writeInt(0);
        final int leases = in.readInt();
        out.writeInt(leases);
        for (int left = leases; left > 0; left--)
        {
            copyLongs(in, out, COMMON_LEASE_FIELDS);
            out.writeBoolean(format < RESTORED_FORMAT || in.readBoolean());
        }
        return new ByteArrayInputStream(bytes.toByteArray());
    }

    private static void copyLongs(final DataInputStream in, final DataOutputStream out, final int count)
        throws IOException
    {
        for (int i = 0; i < count; i++)
        {
            out.writeLong(in.readLong());
        }
    }
}
