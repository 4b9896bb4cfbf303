// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

/**
 * Limits the concurrent campaigns of a node's named logs. Without it, a slow node could run so many at once that all of
 * them time out, repeatedly. Used only by the thread that runs the replicas.
 */
public final class CampaignLimit
{
    private final int limit;
    private int running;

    public CampaignLimit(final int limit)
    {
        this.limit = limit;
    }

    boolean isReached()
    {
        return running >= limit;
    }

    void add(final int campaigns)
    {
        running += campaigns;
    }
}
