// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import io.synod.annotation.Internal;
import io.synod.support.SubjectFilter;

/**
 * The rules for credit-based flow control of the subscriptions that share a process's data stream, which a slow one
 * must not fill. The client sets a limit for each subscription. A member sends the next part of an entry only while the
 * total {@linkplain #costOf cost} of the parts already sent is below that limit.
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

    /** Whether a subscription shares the stream, and so uses credit. The filter is null for all commands. */
    public static boolean appliesTo(final boolean isNamedLog, final SubjectFilter filter)
    {
        return isNamedLog || filter != null;
    }

    public static int costOf(final int partLength)
    {
        return FRAME_COST + partLength;
    }
}
