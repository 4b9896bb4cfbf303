// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import io.synod.annotation.Internal;

/**
 * Bounds the campaigns that the named logs of a node run at one time. Without it, a slow node could delay all of them
 * beyond their timeouts, again and again. Belongs to the replicas' thread.
 */
@Internal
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
