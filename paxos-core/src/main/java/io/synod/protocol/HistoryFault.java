// SPDX-License-Identifier: Apache-2.0
package io.synod.protocol;

import io.synod.annotation.Internal;

/** Signals that a member's journal contradicts what the cluster has seen. The member must never take part again. */
@Internal
public final class HistoryFault extends RuntimeException
{
    private static final long serialVersionUID = 1L;

    private final boolean isOutdated;

    private HistoryFault(final boolean isOutdated, final String message)
    {
        super(message);
        this.isOutdated = isOutdated;
    }

    /** The journal holds less than the member has acknowledged. */
    public static HistoryFault outdated(final String message)
    {
        return new HistoryFault(true, message);
    }

    /** The journal has decided other values than the cluster, and may be their only copy. */
    public static HistoryFault diverged(final String message)
    {
        return new HistoryFault(false, message);
    }

    public boolean isOutdated()
    {
        return isOutdated;
    }
}
