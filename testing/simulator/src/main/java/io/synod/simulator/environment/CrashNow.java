// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.environment;

/** Simulates a crash in the middle of a step. Thrown by a journal, disk or network call; caught by the member. */
public final class CrashNow extends RuntimeException
{
    private static final long serialVersionUID = 1L;

    public CrashNow()
    {
        super("crash", null, false, false);
    }
}
