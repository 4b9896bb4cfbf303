// SPDX-License-Identifier: Apache-2.0
package io.synod.client.logs;

import io.synod.protocol.SubscriptionDescriptor;

/** Validates the arguments of {@code subscribe}. */
public final class SubscriptionNames
{
    private SubscriptionNames()
    {
    }

    public static void check(final long fromSequence)
    {
        if (fromSequence < 1)
        {
            throw new IllegalArgumentException("fromSequence=" + fromSequence + " must be >= 1");
        }
    }

    public static void check(final String name)
    {
        final boolean isPrintable = name.chars().allMatch(letter -> letter > ' ' && letter <= '~');
        if (name.isEmpty() || name.length() > SubscriptionDescriptor.MAX_NAME_LENGTH || !isPrintable)
        {
            throw new IllegalArgumentException("the name of a subscription, '" + name + "', must have 1 to " +
                SubscriptionDescriptor.MAX_NAME_LENGTH + " printable ASCII characters and no spaces");
        }
    }
}
