// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.util.Arrays;
import java.util.HexFormat;

/**
 * An IP address, or a subnet such as 10.0.0.0/8. This class does its own parsing, because the JDK's parser falls back
 * to a DNS lookup. A lookup would block the state machine, and could give members different results.
 */
@SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
record IpNet(byte[] address, int bits)
{
    private static final int V4_BYTES = 4;
    private static final int V6_BYTES = 16;
    private static final int MAX_LENGTH = "ffff:ffff:ffff:ffff:ffff:ffff:255.255.255.255/128".length();
    /** The prefix of an IPv4-mapped IPv6 address. */
    private static final byte[] MAPPED = {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, -1, -1};

    /** Returns null if the text is neither an address nor a subnet. */
    static IpNet parse(final String text)
    {
        if (text.length() > MAX_LENGTH)
        {
            return null;
        }
        final int slash = text.indexOf('/');
        final String host = slash < 0 ? text : text.substring(0, slash);
        final byte[] address = host.indexOf(':') < 0 ? parseV4(host) : parseV6(host);
        if (address == null)
        {
            return null;
        }
        final int allBits = address.length * Byte.SIZE;
        final int bits = slash < 0 ? allBits : parseDecimal(text.substring(slash + 1), allBits);
        return bits < 0 ? null : new IpNet(address, bits);
    }

    boolean contains(final IpNet other)
    {
        if (address.length != other.address.length)
        {
            return false;
        }
        for (int i = 0; i < bits; i++)
        {
            if (((address[i / Byte.SIZE] ^ other.address[i / Byte.SIZE]) & 0x80 >> i % Byte.SIZE) != 0)
            {
                return false;
            }
        }
        return true;
    }

    /** Parses one to three digits. Returns -1 for other text, or for a value above {@code max}. */
    private static int parseDecimal(final String text, final int max)
    {
        final boolean isNumber =
            !text.isEmpty() && text.length() <= 3 && text.chars().allMatch(digit -> digit >= '0' && digit <= '9');
        return isNumber && Integer.parseInt(text) <= max ? Integer.parseInt(text) : -1;
    }

    private static byte[] parseV4(final String text)
    {
        final String[] parts = text.split("\\.", -1);
        if (parts.length != V4_BYTES)
        {
            return null;
        }
        final byte[] address = new byte[V4_BYTES];
        for (int i = 0; i < V4_BYTES; i++)
        {
            final int part = parseDecimal(parts[i], 0xff);
            if (part < 0)
            {
                return null;
            }
            address[i] = (byte)part;
        }
        return address;
    }

    /** Parses an IPv6 address, in which a double colon stands for one or more groups of zeros. */
    private static byte[] parseV6(final String text)
    {
        final int gap = text.indexOf("::");
        final byte[] head = parseGroups(gap < 0 ? text : text.substring(0, gap));
        final byte[] tail = parseGroups(gap < 0 ? "" : text.substring(gap + 2));
        final int dot = text.indexOf('.');
        if (head == null || tail == null || dot >= 0 && dot < text.lastIndexOf(':') ||
            (gap < 0 ? head.length != V6_BYTES : head.length + tail.length >= V6_BYTES))
        {
            return null;
        }
        final byte[] address = Arrays.copyOf(head, V6_BYTES);
        System.arraycopy(tail, 0, address, V6_BYTES - tail.length, tail.length);
        return Arrays.equals(address, 0, MAPPED.length, MAPPED, 0, MAPPED.length) ?
            Arrays.copyOfRange(address, MAPPED.length, V6_BYTES) : address;
    }

    private static byte[] parseGroups(final String text)
    {
        final RecordWriter bytes = new RecordWriter();
        for (final String group : text.isEmpty() ? new String[0] : text.split(":", -1))
        {
            final byte[] v4 = parseV4(group);
            if (v4 != null)
            {
                bytes.writeInt(RecordReader.of(v4).readInt());
            }
            else if (!group.isEmpty() && group.length() <= 4 && group.chars().allMatch(HexFormat::isHexDigit))
            {
                final int number = HexFormat.fromHexDigits(group);
                bytes.writeByte(number >> Byte.SIZE).writeByte(number);
            }
            else
            {
                return null;
            }
        }
        return bytes.toBytes();
    }
}
