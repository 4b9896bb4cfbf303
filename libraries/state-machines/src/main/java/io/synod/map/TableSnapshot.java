// SPDX-License-Identifier: Apache-2.0
package io.synod.map;

import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

import io.synod.ReplicatedStateMachine;

/** A snapshot of the map as it was between two commands. Later commands can be applied while it is written. */
record TableSnapshot(Table table, long limit, long entries) implements ReplicatedStateMachine.Snapshot
{
    static final int FORMAT = 1;

    TableSnapshot
    {
        table.freeze();
    }

    @Override
    public void writeTo(final OutputStream out) throws IOException
    {
        final DataOutputStream data = new DataOutputStream(out);
        data.writeByte(FORMAT);
        data.writeLong(limit);
        data.writeLong(entries);
        for (List<Map.Entry<byte[], byte[]>> part = table.thaw(); part != null; part = table.thaw())
        {
            // Sort, because the order in the table depends on its history.
            part.sort((one, other) -> Arrays.compareUnsigned(one.getKey(), other.getKey()));
            for (final Map.Entry<byte[], byte[]> entry : part)
            {
                data.writeInt(entry.getKey().length);
                data.writeInt(entry.getValue().length);
                data.write(entry.getKey());
                data.write(entry.getValue());
            }
        }
        data.flush();
    }

    @Override
    public void close()
    {
        table.endSnapshot();
    }
}
