// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.time.Duration;

/** A subscription that may subscribe again when retention has deleted its next command. */
abstract class Resubscribing extends DelegatingSubscription
{
    /** Switches to a subscription after the truncated commands, or throws the exception. */
    abstract void resubscribe(LogTruncatedException truncation);

    @Override
    public final int poll(final int limit, final Duration timeout) throws InterruptedException
    {
        final long startNs = System.nanoTime();
        Duration left = timeout;
        while (true)
        {
            try
            {
                return commands.poll(limit, left);
            }
            catch (final LogTruncatedException ex)
            {
                resubscribe(ex);
                if (returnsOnSkip)
                {
                    return 0;
                }
                left = timeout.isNegative() ? timeout : timeout.minusNanos(System.nanoTime() - startNs);
            }
        }
    }
}
