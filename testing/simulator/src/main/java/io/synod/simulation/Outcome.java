// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Objects;

/**
 * The observable behaviour of a state machine after a command or timer.
 *
 * @param answer the state machine's answer; null if it gave none.
 * @param timers   the timers that it set, with their deadlines, and those that it cancelled.
 * @param snapshot the snapshot that it would write; null if it takes none, or was not asked.
 */
record Outcome(ByteBuffer answer, Map<Long, Long> timers, long digest, ByteBuffer snapshot)
{
    /**
     * Describes the first difference between two outcomes; returns null if they are equal. The description labels this
     * outcome with {@code mine}, and the other one with {@code others}.
     */
    String differenceFrom(final Outcome other, final String mine, final String others)
    {
        if (!Objects.equals(answer, other.answer))
        {
            return lines("results", mine, Texts.ofAnswer(answer), others, Texts.ofAnswer(other.answer));
        }
        if (!timers.equals(other.timers))
        {
            return lines("timers", mine, Texts.ofTimers(timers), others, Texts.ofTimers(other.timers));
        }
        return stateDifferenceFrom(other, mine, others);
    }

    String stateDifferenceFrom(final Outcome other, final String mine, final String others)
    {
        if (digest != other.digest)
        {
            return lines("digests", mine, Long.toString(digest), others, Long.toString(other.digest));
        }
        if (snapshot != null && other.snapshot != null && !snapshot.equals(other.snapshot))
        {
            final int at = Math.max(0, snapshot.mismatch(other.snapshot));
            return lines("snapshots (from byte " + at + " on)", mine, Texts.ofBytes(snapshot, at), others,
                Texts.ofBytes(other.snapshot, at));
        }
        return null;
    }

    static String lines(
        final String what, final String mine, final String text, final String others, final String otherText)
    {
        final String form = "%n    %-" + Math.max(mine.length(), others.length()) + "s  %s";
        return "; their " + what + " differ:" + String.format(form, mine, text) +
            String.format(form, others, otherText);
    }

    /** Returns a copy for comparing different code, which need not write the same bytes for the same state. */
    Outcome withoutSnapshot()
    {
        return new Outcome(answer, timers, digest, null);
    }
}
