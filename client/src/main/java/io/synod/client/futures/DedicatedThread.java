// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.IdleStrategy;

import io.synod.support.Daemon;
import io.synod.support.FaultStop;
import io.synod.transport.aeron.NapIdleStrategy;

/** Polls a {@link FutureClient} on a dedicated thread. After a fault, a new client gets a new thread. */
final class DedicatedThread
{
    /** The longest sleep without requests. The thread may run the media driver, whose heartbeats are 100 ms apart. */
    private static final long REST_NS = 50_000_000L;

    private final Supplier<IdleStrategy> idleStrategies;
    /** Reused by the next thread. */
    private IdleStrategy idleStrategy;

    DedicatedThread(final Supplier<IdleStrategy> idleStrategies)
    {
        this.idleStrategies = idleStrategies;
    }

    Polled start(final FutureClient client)
    {
        if (idleStrategy == null)
        {
            idleStrategy = idleStrategies.get();
        }
        if (idleStrategy instanceof NapIdleStrategy naps)
        {
            naps.resting(REST_NS, workCount -> !client.maySleep(REST_NS));
        }
        final AgentRunner runner = new FaultStop(client, idleStrategy, client::onError).newRunner();
        AgentRunner.startOnThread(runner, new Daemon("synod-client"));
        return new Run(runner, idleStrategy, client);
    }

    private record Run(AgentRunner runner, IdleStrategy idleStrategy, FutureClient client) implements Polled
    {
        @Override
        public void wake()
        {
            if (idleStrategy instanceof NapIdleStrategy naps)
            {
                naps.wake();
            }
            else if (client.isResting())
            {
                LockSupport.unpark(runner.thread());
            }
        }

        @Override
        public void close()
        {
            runner.close();
        }
    }
}
