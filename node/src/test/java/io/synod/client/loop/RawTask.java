// SPDX-License-Identifier: Apache-2.0
package io.synod.client.loop;

import java.util.function.Consumer;

import io.synod.client.MemberLinks;

/** A connection without a core, for a test that steps the loop on its own thread and sends any frame in between. */
public final class RawTask extends HandleTask implements AutoCloseable
{
    private final Consumer<ClientConnection> setUp;

    /** The loop must run on its callers. */
    public RawTask(final ClientLoop loop, final LogRoute route, final Consumer<ClientConnection> setUp)
    {
        super(loop, route);
        this.setUp = setUp;
        signal();
        loop.doWork();
        loop.awaitOpen();
    }

    public MemberLinks links()
    {
        return connection.links();
    }

    long connectionId()
    {
        return connection.connectionId();
    }

    @Override
    protected void onTime(final long nowNs)
    {
        // There is no core.
    }

    @Override
    protected int work(final long nowNs)
    {
        if (isClosing())
        {
            finish();
            return 1;
        }
        if (connection == null)
        {
            setUp.accept(loop.connect(this, route));
        }
        return connection.pollCommands();
    }

    @Override
    protected boolean isBusy()
    {
        return false;
    }
}
