// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.util.concurrent.CompletableFuture;

import io.synod.Appender;
import io.synod.CommandHandler;
import io.synod.OrderedLog;
import io.synod.Subscription;

/** A log for tests that use a part of it. All else refuses. */
public abstract class PartialLog implements OrderedLog
{
    @Override
    public CompletableFuture<Long> append(final byte[] command)
    {
        throw new UnsupportedOperationException();
    }

    @Override
    public Appender newAppender()
    {
        throw new UnsupportedOperationException();
    }

    @Override
    public Subscription subscribe(final long fromSequence, final CommandHandler handler)
    {
        throw new UnsupportedOperationException();
    }

    @Override
    public Subscription subscribe(final String name, final long fromSequence, final CommandHandler handler)
    {
        throw new UnsupportedOperationException();
    }

    @Override
    public void close()
    {
        throw new UnsupportedOperationException();
    }
}
