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

    /** Throws a violation unless {@code holds} is true. The numbers are added to the message. */
    public static void check(final boolean holds, final String invariant, final String what, final long... numbers)
    {
        if (!holds)
        {
            throw new Violation(invariant, what + " " + java.util.Arrays.toString(numbers));
        }
    }
}
