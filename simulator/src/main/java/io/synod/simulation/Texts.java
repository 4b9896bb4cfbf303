// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.stream.Collectors;

/** Formats bytes and times for failure reports. */
final class Texts
{
    private static final int MAX_BYTES = 32;
    private static final double SECOND_NS = 1e9;

    private Texts()
    {
    }

    /** Formats bytes as text if they are printable, and otherwise in hexadecimal. */
    static String ofBytes(final byte[] bytes)
    {
        return ofBytes(ByteBuffer.wrap(bytes), 0);
    }

    static String ofBytes(final ByteBuffer buffer, final int from)
    {
        final int length = Math.min(MAX_BYTES, buffer.limit() - from);
        final byte[] bytes = new byte[length];
        buffer.get(from, bytes);
        final String rest = buffer.limit() - from > length ? " ... (" + buffer.limit() + " bytes)" : "";
        final String text = new String(bytes, StandardCharsets.ISO_8859_1);
        if (text.chars().allMatch(c -> c >= ' ' && c < 0x7f))
        {
            return '"' + text + '"' + rest;
        }
        return "[" + HexFormat.ofDelimiter(" ").formatHex(bytes) + "]" + rest;
    }

    static String ofAnswer(final ByteBuffer answer)
    {
        return answer == null ? "none" : ofBytes(answer, 0);
    }

    static String ofTimers(final Map<Long, Long> timers)
    {
        return timers.isEmpty() ? "none" : timers.entrySet().stream()
            .map(timer -> timer.getKey() + (timer.getValue() == Subject.CANCELLED ? " cancelled" :
                " at " + timer.getValue()))
            .collect(Collectors.joining(", "));
    }

    static String ofTime(final long nowNs)
    {
        return String.format("%.3f s", nowNs / SECOND_NS);
    }
}
