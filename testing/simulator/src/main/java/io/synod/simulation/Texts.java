// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.stream.Collectors;

import io.synod.simulator.plan.Fault;

/** Formats bytes, times and faults for failure reports. */
final class Texts
{
    private static final int MAX_BYTES = 32;
    private static final double SECOND_NS = 1e9;

    private Texts()
    {
    }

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
            .map(timer -> timer.getKey() + (timer.getValue() == MachineInstance.CANCELLED ? " cancelled" :
                " at " + timer.getValue()))
            .collect(Collectors.joining(", "));
    }

    static String ofTime(final long nowNs)
    {
        return String.format("%.3f s", nowNs / SECOND_NS);
    }

    static String ofFault(final Fault fault)
    {
        final String member = "member " + fault.member();
        final String time = ofTime(fault.amount());
        return "FAULT: " + switch (fault.kind())
        {
            case CRASH -> member + " crashes for " + time;
            case CRASH_INSIDE -> member + " will crash in the middle of an operation";
            case CRASH_ALL -> "all members crash for " + time;
            case PAUSE -> member + " pauses for " + time;
            case SHAPE -> member + " is cut off from the others";
            case CUT -> "the link between members " + fault.member() + " and " + fault.other() + " is cut";
            case HEAL_ALL -> "all links are up again";
            case HAND_OVER -> "the leader transfers leadership to member " + fault.other();
            case CLOCK_STEP -> "the clock of " + member + " jumps by " + time;
            case EXPIRE -> "a session is closed by the leader";
            case CLIENT_CUT -> "a client is cut off from " + member + " for " + time;
            case CLIENT_LOSS -> "messages in flight between a client and " + member + " are lost";
            case CLIENT_PAUSE -> "a client pauses for " + time;
            case CLIENT_VANISH -> "a client crashes and restarts";
            case RESTORE -> "a backup is taken; in " + time + " the cluster is restored from it";
            default -> fault.kind() + " at " + member;
        };
    }
}
