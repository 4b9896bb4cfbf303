// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.trace;

/** A line of a trace says what the model does not allow, or cannot be read. */
public final class TraceDeviation extends RuntimeException
{
    private static final long serialVersionUID = 1L;

    private final long lineNumber;
    private final String rule;

    TraceDeviation(final String rule, final String message)
    {
        this(0, rule, message);
    }

    private TraceDeviation(final long lineNumber, final String rule, final String message)
    {
        super(message);
        this.lineNumber = lineNumber;
        this.rule = rule;
    }

    /** The same, found in a line of a trace. */
    TraceDeviation at(final long number, final String text)
    {
        return new TraceDeviation(number, rule, "line " + number + ": " + rule + ": " + getMessage() + " in " + text);
    }

    /** The line at which it was found, counted from 1. */
    public long lineNumber()
    {
        return lineNumber;
    }

    /** What is broken: the name of an action, and what has to hold for it. */
    public String rule()
    {
        return rule;
    }

    /** States a rule. The values say what was found: names and values in turn. */
    static void unless(final boolean holds, final String rule, final Object... values)
    {
        if (holds)
        {
            return;
        }
        final StringBuilder text = new StringBuilder();
        for (int i = 0; i < values.length; i += 2)
        {
            text.append(i == 0 ? "" : ", ").append(values[i]).append(' ').append(values[i + 1]);
        }
        throw new TraceDeviation(rule, text.toString());
    }
}
