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

    /** Skips the part of a machine that has been removed. */
    static void skip(final DataInputStream in) throws IOException
    {
        in.skipNBytes(1);
        in.skipNBytes(2L * Long.BYTES * in.readInt());
        new PartInput(in).skipRest();
    }
}
