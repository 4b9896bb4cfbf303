// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.check;

/** Thrown when a checker finds that an invariant is violated. It fails the simulation run. */
public final class Violation extends RuntimeException
{
    private static final long serialVersionUID = 1L;

    private final String invariant;

    /** {@code invariant} is a name from section 9 of {@code docs/internals/protocol-invariants.md}. */
    public Violation(final String invariant, final String message)
    {
        super(invariant + ": " + message);
        this.invariant = invariant;
    }

    public String invariant()
    {
        return invariant;
    }

    /** Throws a violation unless {@code holds} is true. Each <code>{}</code> in the text stands for a number. */
    public static void check(final boolean holds, final String invariant, final String what, final long... numbers)
    {
        if (!holds)
        {
            throw new Violation(invariant, filled(what, numbers));
        }
    }

    /** Numbers without a placeholder are appended, so that none is lost. */
    private static String filled(final String what, final long[] numbers)
    {
        final StringBuilder text = new StringBuilder(what);
        for (final long number : numbers)
        {
            final int at = text.indexOf("{}");
            if (at < 0)
            {
                text.append(' ').append(number);
            }
            else
            {
                text.replace(at, at + 2, Long.toString(number));
            }
        }
        return text.toString();
    }
}
