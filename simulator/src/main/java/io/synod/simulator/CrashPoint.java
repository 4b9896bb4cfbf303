// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

/** Counts a member's calls of its ports, and makes the machine die at one of them. */
final class CrashPoint
{
    private static final int NEVER = Integer.MAX_VALUE;

    private int callsLeft = NEVER;

    /** Dies at the n-th call from now, counted from 1. */
    void arm(final int calls)
    {
        callsLeft = calls;
    }

    void disarm()
    {
        callsLeft = NEVER;
    }

    void onCall()
    {
        if (callsLeft != NEVER && --callsLeft <= 0)
        {
            disarm();
            throw new CrashNow();
        }
    }
}
