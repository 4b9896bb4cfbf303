// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import io.synod.annotation.Internal;

/**
 * The rules for credit-based flow control of subscriptions to named logs. A process's subscriptions share one stream,
 * so a slow subscription must not fill it. The client sets a limit for each subscription. A member sends the next part
 * of an entry only while the total {@linkplain #costOf cost} of the parts already sent is below that limit.
 */
@Internal
public final class SubscriptionCredit
{
    /** The limit until the client sends one. */
    public static final int INITIAL = 32 << 10;

    /** The approximate memory that a frame uses on the client in addition to the entry bytes that it carries. */
    private static final int FRAME_COST = 96;

    private SubscriptionCredit()
    {
    }

    public static int costOf(final int partLength)
    {
        return FRAME_COST + partLength;
    }
}
