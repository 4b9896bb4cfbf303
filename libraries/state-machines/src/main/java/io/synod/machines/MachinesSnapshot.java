// SPDX-License-Identifier: Apache-2.0
package io.synod.machines;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

import org.agrona.CloseHelper;

import io.synod.ReplicatedStateMachine;
import io.synod.machines.oldformats.OldMachinesSnapshot;

/** The snapshot of a {@link StateMachines}: the concatenated snapshots of all its machines. */
record MachinesSnapshot(List<MachinePart> parts, long restoredNs) implements ReplicatedStateMachine.Snapshot
{
    /** "SYNODSM" and the version. */
    private static final long FORMAT = 0x53594e4f44534d02L;

    /** Returns a snapshot without any parts, which means that all machines are unused. */
    static byte[] ofNothing()
    {
        return ByteBuffer.allocate(2 * Long.BYTES + Integer.BYTES).putLong(FORMAT).putLong(0).putInt(0).array();
    }

    /**
     * Takes a snapshot of all machines. Returns null if any of them does not support snapshots, in which case all of
     * them must be rebuilt from the log.
     */
    static MachinesSnapshot take(final MachineEntry[] machines, final long restoredNs)
    {
        final MachinesSnapshot taken = new MachinesSnapshot(new ArrayList<>(), restoredNs);
        boolean isComplete = false;
        try
        {
            for (final MachineEntry machine : machines)
            {
                final MachinePart part = machine.snapshot();
                if (part == null)
                {
                    return null;
                }
                taken.parts.add(part);
                machine.checkRestores();
            }
            isComplete = true;
            return taken;
        }
        finally
        {
            if (!isComplete)
            {
                taken.close();
            }
        }
    }

    @Override
    public void writeTo(final OutputStream out) throws IOException
    {
        final DataOutputStream data = new DataOutputStream(out);
        data.writeLong(FORMAT);
        data.writeLong(restoredNs);
        data.writeInt(parts.size());
        for (final MachinePart part : parts)
        {
            part.writeTo(data);
        }
        data.flush();
    }

    /** Reads the header, and returns when the cluster was restored from a backup; 0 if never. */
    static long readHead(final DataInputStream in) throws IOException
    {
        final long format = in.readLong();
        if (format != FORMAT && format != OldMachinesSnapshot.FORMAT)
        {
            throw new IOException(format >> 8 == FORMAT >> 8 ?
                "the snapshot has format " + (format & 0xff) + ", and this release reads up to " + (FORMAT & 0xff) :
                "the snapshot was not written by StateMachines, but by a single state machine: start a new log");
        }
        return format == FORMAT ? in.readLong() : 0;
    }

    @Override
    public boolean isFrozen()
    {
        return parts.stream().allMatch(part -> part.snapshot().isFrozen());
    }

    /** Closes every part, even if one throws. */
    @Override
    public void close()
    {
        CloseHelper.closeAll(parts.stream().map(MachinePart::snapshot).toList());
    }
}
