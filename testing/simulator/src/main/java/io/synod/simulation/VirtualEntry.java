// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

/** A decided entry of a {@link VirtualLog}, with the results of the first replica that applied it. */
final class VirtualEntry
{
    /** The command; null if the entry only advances time, or marks a restore. */
    final VirtualRequest command;
    final long sessionId;
    /** The sequence of this command, or of the last command before this entry. */
    final long sequence;
    final long timeNs;
    final boolean isRestore;
    private final Map<String, ByteBuffer> seen = new HashMap<>();

    VirtualEntry(
        final VirtualRequest command,
        final long sessionId,
        final long sequence,
        final long timeNs,
        final boolean isRestore)
    {
        this.command = command;
        this.sessionId = sessionId;
        this.sequence = sequence;
        this.timeNs = timeNs;
        this.isRestore = isRestore;
    }

    void compare(final String what, final byte[] bytes, final Object replica)
    {
        final ByteBuffer first = seen.putIfAbsent(what, ByteBuffer.wrap(bytes));
        if (first != null && !first.equals(ByteBuffer.wrap(bytes)))
        {
            throw new AssertionError("the " + what + " of " + replica + " differs from another replica's at sequence " +
                sequence + ": the state machine is not deterministic, or its snapshot is incomplete");
        }
    }
}
