// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.List;
import java.util.Objects;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.OrderedLog;
import io.synod.protocol.CommandList;

/**
 * The commands of an atomic append or of a producer.
 *
 * @param number the producer's number of the first command, or {@link #NO_NUMBER}.
 * @param bytes  a {@link CommandList} if there are several commands, and otherwise the command.
 */
record Commands(long number, int count, DirectBuffer bytes)
{
    static final long NO_NUMBER = 0;

    /** No configuration allows a longer append, so it is rejected before it is copied. */
    private static final long MAX_LENGTH = 1 << 28;

    static Commands of(final long number, final byte[] command)
    {
        return new Commands(number, 1, new UnsafeBuffer(Objects.requireNonNull(command, "command must not be null")));
    }

    /**
     * Copies commands.
     *
     * @throws TooLongException if there are too many.
     */
    static Commands copyOf(final long number, final List<byte[]> commands)
    {
        if (Objects.requireNonNull(commands, "commands must not be null").isEmpty())
        {
            throw new IllegalArgumentException("an atomic append needs at least one command");
        }
        long length = 0;
        for (final byte[] command : commands)
        {
            length += Objects.requireNonNull(command, "a command must not be null").length;
        }
        if (commands.size() > OrderedLog.MAX_ATOMIC_COMMANDS || length > MAX_LENGTH)
        {
            throw new TooLongException("an atomic append of " + commands.size() + " commands and " + length +
                " bytes exceeds " + OrderedLog.MAX_ATOMIC_COMMANDS + " commands or limits.maxCommandLength: split it");
        }
        return commands.size() == 1 ? of(number, commands.get(0).clone()) :
            new Commands(number, commands.size(), CommandList.of(commands.toArray(byte[][]::new)));
    }
}
