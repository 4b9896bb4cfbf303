// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

/**
 * The state of a leadership transfer (Ongaro, "Consensus: Bridging Theory and Practice", 3.10). The leader stops taking
 * commands, waits until the chosen peer has accepted the whole log, and asks it to campaign. After a timeout, the
 * leader resumes.
 */
public final class HandOver
{
    private static final int NOBODY = -1;

    private final long timeoutNs;
    private int to = NOBODY;
    private long sinceNs;
    private boolean isAsked;

    public HandOver(final Timing timing)
    {
        timeoutNs = timing.handOverTimeoutNs();
    }

    public void start(final int newTo, final long nowNs)
    {
        to = newTo;
        sinceNs = nowNs;
        isAsked = false;
    }

    public void end()
    {
        to = NOBODY;
    }

    public boolean isActive()
    {
        return to != NOBODY;
    }

    public int to()
    {
        return to;
    }

    /** Whether to ask the peer now: it was not asked yet, has accepted every slot, and every slot is decided. */
    public boolean isReady(final long ackedThrough, final long decidedThrough, final long proposedThrough)
    {
        return !isAsked && ackedThrough == proposedThrough && decidedThrough == proposedThrough;
    }

    public void asked()
    {
        isAsked = true;
    }

    public boolean isLate(final long nowNs)
    {
        return isActive() && nowNs - sinceNs >= timeoutNs;
    }
}
