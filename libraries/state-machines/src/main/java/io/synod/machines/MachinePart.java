// SPDX-License-Identifier: Apache-2.0
package io.synod.machines;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

import io.synod.ReplicatedStateMachine;

/** One named state machine's part of a {@link MachinesSnapshot}. */
@SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
record MachinePart(long key, int flags, long[] timers, ReplicatedStateMachine.Snapshot snapshot)
{
    /** The flag of a machine that has state. */
    static final int USED = 4;

    void writeTo(final DataOutputStream out) throws IOException
    {
        out.writeLong(key);
        out.writeByte(flags);
        out.writeInt(timers.length / 2);
        for (final long number : timers)
        {
            out.writeLong(number);
        }
        final PartOutput part = new PartOutput(out);
        snapshot.writeTo(part);
        part.finish();
    }

    /** Skips the part of a machine that this member does not run. Returns whether that machine has state. */
    static boolean skip(final DataInputStream in) throws IOException
    {
        final int flags = in.readByte();
        in.skipNBytes(2L * Long.BYTES * in.readInt());
        new PartInput(in).skipRest();
        return (flags & USED) != 0;
    }
}
