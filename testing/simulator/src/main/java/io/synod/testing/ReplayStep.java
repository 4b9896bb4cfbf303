// SPDX-License-Identifier: Apache-2.0
package io.synod.testing;

/**
 * One step of a {@link Replay}, as texts without tabs or line breaks.
 *
 * @param event  what the state machine was given, such as {@code command 17}.
 * @param input  identifies the event's data, which comes from the log and not from the code.
 * @param timers the timers that the step has scheduled or cancelled.
 */
record ReplayStep(String event, String input, String result, String timers, String digest)
{
    private static final int FIELDS = 5;

    String line()
    {
        return String.join("\t", event, input, result, timers, digest);
    }

    /** {@code line} is null at the end of the file. */
    static ReplayStep parse(final String line)
    {
        final String[] fields = line == null ? new String[0] : line.split("\t", -1);
        if (fields.length != FIELDS)
        {
            throw new AssertionError("the recording is incomplete or damaged: record it again with the old code");
        }
        return new ReplayStep(fields[0], fields[1], fields[2], fields[3], fields[4]);
    }

    /** Throws unless the new code's step equals this one, which is the old code's. */
    void assertSame(final ReplayStep other)
    {
        if (!event.equals(other.event) || !input.equals(other.input))
        {
            throw new AssertionError("the recording has " + event + " " + input + " where the replay has " +
                other.event + " " + other.input + ": record again if the log has changed. Otherwise the new code " +
                "lacks a state machine of the old code");
        }
        assertSame("results", result, other.result);
        assertSame("timers", timers, other.timers);
        assertSame("digests", digest, other.digest);
    }

    private void assertSame(final String what, final String ofOld, final String ofNew)
    {
        if (!ofOld.equals(ofNew))
        {
            throw new AssertionError("the new code differs from the old code at " + event + "; their " + what +
                " differ:\n    old code  " + ofOld + "\n    new code  " + ofNew);
        }
    }
}
