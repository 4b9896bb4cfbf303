// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.IdleStrategy;

import io.synod.runtime.FaultStop;
import io.synod.support.Daemon;
import io.synod.transport.aeron.NapIdleStrategy;

/** Runs an agent on a dedicated thread. There is one thread at a time; the next is started after a fault. */
final class DedicatedThread implements Pollers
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

    @Override
    public Polled start(final Agent agent, final BooleanSupplier isResting, final Consumer<Throwable> onError)
    {
        if (idleStrategy == null)
        {
            idleStrategy = idleStrategies.get();
        }
        if (idleStrategy instanceof NapIdleStrategy naps && agent instanceof FutureClient client)
        {
            naps.resting(REST_NS, workCount -> !client.maySleep(REST_NS));
        }
        final AgentRunner runner = new FaultStop(agent, idleStrategy, onError::accept).newRunner();
        AgentRunner.startOnThread(runner, new Daemon("synod-client"));
        return new Run(runner, idleStrategy, isResting);
    }

    private record Run(AgentRunner runner, IdleStrategy idleStrategy, BooleanSupplier isResting) implements Polled
    {
        @Override
        public void wake()
        {
            if (idleStrategy instanceof NapIdleStrategy naps)
            {
                naps.wake();
            }
            else if (isResting.getAsBoolean())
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
