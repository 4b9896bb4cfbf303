// SPDX-License-Identifier: Apache-2.0
package io.synod.services.runtime;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.zip.CRC32C;

/**
 * The digest of a service: a hash of all its responses, events and timers so far. A difference in the state that none
 * of those has shown is found by hashing the whole state now and then; see {@link WholeState}.
 */
public final class DigestChain
{
    /** The state is hashed after this many bytes of commands for each of its own bytes, which bounds the cost. */
    private static final int COMMAND_BYTES_PER_STATE_BYTE = 32;
    private static final int MIN_COMMAND_BYTES = 64 << 10;
    /** In format 2, so that a growing state is soon known to be large. */
    private static final int MAX_COMMAND_BYTES = 4 << 20;
    static final int COMMAND_OVERHEAD = 64;

    private final CRC32C checksum = new CRC32C();
    private long value;
    private long commandBytes;
    private volatile long stateBytes;

    long value()
    {
        return value;
    }

    /** The length of the state when it was last hashed. */
    long stateBytes()
    {
        return stateBytes;
    }

    void add(final long number)
    {
        value = mix(value + number);
    }

    void add(final byte[] bytes, final int length)
    {
        checksum.reset();
        checksum.update(bytes, 0, length);
        add(checksum.getValue());
    }

    public static long mix(final long number)
    {
        final long product = (number + 1) * 0x9E3779B97F4A7C15L;
        return product ^ product >>> 29;
    }

    /** Counts a command, and returns whether a hash of the state is due. */
    boolean onCommand(final int length, final boolean isFormat2)
    {
        commandBytes += length + COMMAND_OVERHEAD;
        return commandBytes >= Math.max(MIN_COMMAND_BYTES, COMMAND_BYTES_PER_STATE_BYTE * stateBytes) ||
            isFormat2 && commandBytes >= MAX_COMMAND_BYTES;
    }

    /** Called after each attempt to hash the state, with the length that it has reached. */
    void onHashed(final long length)
    {
        commandBytes = 0;
        stateBytes = length;
    }

    void writeTo(final DataOutputStream out) throws IOException
    {
        out.writeLong(value);
        out.writeLong(commandBytes);
        out.writeLong(stateBytes);
    }

    void restore(final DataInputStream in) throws IOException
    {
        value = in.readLong();
        commandBytes = in.readLong();
        stateBytes = in.readLong();
    }
}
