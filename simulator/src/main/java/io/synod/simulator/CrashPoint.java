// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

/** Counts a member's journal, disk and network calls, and crashes the member at a chosen one. */
final class CrashPoint
{
    private static final int NEVER = Integer.MAX_VALUE;

    private int callsLeft = NEVER;

    /** Crashes at the n-th call from now, counted from 1. */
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
