// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.environment;

/** Counts a node's journal, disk and network calls, and crashes the node at a chosen one. */
public final class CrashPoint
{
    private static final int NEVER = Integer.MAX_VALUE;

    private int callsLeft = NEVER;

    /** Crashes at the n-th call from now, counted from 1. */
    public void arm(final int calls)
    {
        callsLeft = calls;
    }

    public void disarm()
    {
        callsLeft = NEVER;
    }

    /** Whether the node is dead. Its code may have caught the exception, so all later calls fail too. */
    public boolean isReached()
    {
        return callsLeft <= 0;
    }

    public void onCall()
    {
        if (callsLeft != NEVER && --callsLeft <= 0)
        {
            throw new CrashNow();
        }
    }
}
