// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.zip.CRC32C;

import io.synod.ReplicatedStateMachine;

/**
 * The digest of a service: a hash of all its responses, events and timers so far. A difference in the state that none
 * of those has shown is found by hashing the whole state now and then.
 */
final class DigestChain
{
    /** The state is hashed after this many bytes of commands for each of its own bytes, which bounds the cost. */
    private static final int COMMAND_BYTES_PER_STATE_BYTE = 32;
    private static final int MIN_COMMAND_BYTES = 64 << 10;
    private static final int COMMAND_OVERHEAD = 64;

    private final CRC32C checksum = new CRC32C();
    private long value;
    private long commandBytes;
    private long stateBytes;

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

    static long mix(final long number)
    {
        final long product = (number + 1) * 0x9E3779B97F4A7C15L;
        return product ^ product >>> 29;
    }

    /** Counts a command, and returns whether {@link #addState} is due. */
    boolean onCommand(final int length)
    {
        commandBytes += length + COMMAND_OVERHEAD;
        return commandBytes >= Math.max(MIN_COMMAND_BYTES, COMMAND_BYTES_PER_STATE_BYTE * stateBytes);
    }

    void addState(final ReplicatedStateMachine.Snapshot state) throws IOException
    {
        commandBytes = 0;
        checksum.reset();
        stateBytes = 0;
        state.writeTo(new OutputStream()
        {
            @Override
            public void write(final int next)
            {
                write(new byte[] {(byte)next}, 0, 1);
            }

            @Override
            public void write(final byte[] bytes, final int offset, final int count)
            {
                checksum.update(bytes, offset, count);
                stateBytes += count;
            }
        });
        add(checksum.getValue());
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
