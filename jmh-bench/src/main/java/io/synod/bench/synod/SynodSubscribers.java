// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.synod;

import java.util.List;
import java.util.stream.Stream;

import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingIdleStrategy;

import io.synod.Start;
import io.synod.Subscription;
import io.synod.bench.system.Subscribers;
import io.synod.node.SynodClient;

/** Subscriptions of one client to the main log, which one thread polls in turn. */
final class SynodSubscribers implements Subscribers
{
    private static final int POLL_LIMIT = 256;

    private final IdleStrategy idle = new SleepingIdleStrategy(NAP_NS);
    private final SynodClient client;
    private final Subscription[] subscriptions;

    SynodSubscribers(final SynodClient client, final long firstNumber, final List<? extends Handler> handlers)
    {
        this.client = client;
        subscriptions = handlers.stream().map(handler -> client.subscribe(Start.sequence(firstNumber + 1),
            (sequence, timeNs, sessionId, buffer, offset, length) -> handler.onCommand(buffer, offset)))
            .toArray(Subscription[]::new);
    }

    @Override
    public void poll()
    {
        int delivered = 0;
        for (final Subscription subscription : subscriptions)
        {
            delivered += subscription.poll(POLL_LIMIT);
        }
        idle.idle(delivered);
    }

    @Override
    public boolean isReady()
    {
        return Stream.of(subscriptions).allMatch(Subscription::isServed);
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(() -> CloseHelper.closeAll(subscriptions), client);
    }
}
