// SPDX-License-Identifier: Apache-2.0
package io.synod.fuzz;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Several messages in one input, for parsers that have state. A marker separates them, so that the fuzzer can make one
 * longer or shorter without damaging the others.
 */
public final class Messages
{
    private static final byte[] MARKER = { (byte)0xF5, (byte)0xEA, 0x17, (byte)0xC3 };

    private Messages()
    {
    }

    /** Makes one input of messages. */
    public static byte[] join(final List<byte[]> messages)
    {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (final byte[] message : messages)
        {
            out.writeBytes(message);
            out.writeBytes(MARKER);
        }
        return Arrays.copyOf(out.toByteArray(), out.size() - MARKER.length);
    }

    /** Returns the messages of an input; at least one. */
    public static List<byte[]> split(final byte[] input)
    {
        final List<byte[]> messages = new ArrayList<>();
        int from = 0;
        int at = 0;
        while (at + MARKER.length <= input.length)
        {
            if (input[at] == MARKER[0] && Arrays.equals(input, at, at + MARKER.length, MARKER, 0, MARKER.length))
            {
                messages.add(Arrays.copyOfRange(input, from, at));
                at += MARKER.length;
                from = at;
            }
            else
            {
                at++;
            }
        }
        messages.add(Arrays.copyOfRange(input, from, input.length));
        return messages;
    }

    /** Puts a byte before a message, which tells the target what to do with it. */
    public static byte[] tagged(final int tag, final byte[] message)
    {
        final byte[] tagged = new byte[1 + message.length];
        tagged[0] = (byte)tag;
        System.arraycopy(message, 0, tagged, 1, message.length);
        return tagged;
    }

    /** The tag of a message, from 0 to {@code tags - 1}. */
    public static int tagOf(final byte[] tagged, final int tags)
    {
        return tagged.length == 0 ? 0 : Math.floorMod(tagged[0], tags);
    }

    /** A message without its tag. */
    public static byte[] untagged(final byte[] tagged)
    {
        return Arrays.copyOfRange(tagged, Math.min(1, tagged.length), tagged.length);
    }
}
