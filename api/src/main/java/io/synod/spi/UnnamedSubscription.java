// SPDX-License-Identifier: Apache-2.0
package io.synod.spi;

import java.time.Duration;

import io.synod.Subscription;

/** A subscription without a name, for which the cluster stores no position. */
public interface UnnamedSubscription extends Subscription
{
    @Override
    default boolean savePosition(final Duration timeout) throws InterruptedException
    {
        throw new UnsupportedOperationException(
            "this subscription has no name, so its position is not saved: use subscribe(name, start, handler)");
    }
}
