// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.workload;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.agrona.DirectBuffer;
import org.agrona.LangUtil;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.ForwardingLog;
import io.synod.Listener;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.protocol.BatchDescriptor;
import io.synod.simulator.check.Violation;
import io.synod.simulator.cluster.SessionSpy;
import io.synod.simulator.cluster.SimApplication;
import io.synod.simulator.cluster.SimClients;
import io.synod.simulator.cluster.SimNode;
import io.synod.simulator.cluster.WholeClient;
import io.synod.simulator.environment.SimClock;
import io.synod.simulator.plan.SimRandom;
import io.synod.support.ListenerScheduler;

/**
 * An application that uses all of one production client at once: futures, an appender, two subscriptions that share a
 * stream, and a named listener. When the faults have ended and it has read its own commands, it closes the client.
 */
public final class SimBus extends SimApplication
{
    private static final int MIN_COMMAND_LENGTH = 8;
    private static final int FINAL_POLL_LIMIT = 32;
    private static final double SESSION_LOSS_CHANCE = 0.03;
    /** The most requests of each kind in flight. Appends that race with the loop have a reserve. */
    private static final int WINDOW = 6;
    private static final int RACING_WINDOW = 32;
    /** Keeps the numbers of these commands apart from those of other clients. */
    private static final int FIRST_ID = 1 << 12;

    private final int id;
    /** Null for an application outside the cluster. */
    private final SimNode node;
    private final String name;
    private SimFutures futures;
    private SimAppender appender;
    private final List<Subscription> subscriptions = new ArrayList<>();
    private SimReader named;
    private Listener listener;
    /** The highest position that the named listener has reached in any process. */
    private long reached = 1;
    /** The sequence through which this process must read; -1 while it still has requests. */
    private long end = -1;
    private long commands;
    /** Until then, the loop may learn that it has lost a session. */
    private long racingUntilNs;
    private boolean isClosed;

    /** The client, with listeners that run in this process. */
    private final class Log extends ForwardingLog implements ListenerScheduler
    {
        private Log()
        {
            super(client.log());
        }

        @Override
        public long nanoTime()
        {
            return events.nowNs();
        }

        @Override
        public void pollLater(final Runnable poll)
        {
            process.after(random.exponential(options.timing().heartbeatIntervalNs()), poll);
        }

        @Override
        public <T> CompletableFuture<T> newFuture()
        {
            return new CompletableFuture<>();
        }
    }

    /**
     * Makes the leader close some sessions that have commands in flight. An expiry would not do, because members
     * remember what an expired session has stored. To the client, this looks like an expiry that they have forgotten.
     */
    private final class SessionLoss implements SessionSpy
    {
        @Override
        public void onSent(final long sessionId, final long requestId, final DirectBuffer buffer, final int offset)
        {
            if (!isDone && events.nowNs() >= racingUntilNs && random.chance(SESSION_LOSS_CHANCE))
            {
                racingUntilNs = events.nowNs() + options.timing().leaderTimeoutNs();
                events.after(0, () -> clients.cluster.leader().ifPresent(leader ->
                    leader.input(() -> leader.replica().closeSession(sessionId, BatchDescriptor.CLOSED))));
            }
        }

        @Override
        public void onOpened(final long nonce, final long sessionId)
        {
            // Only sessions with commands matter.
        }

        @Override
        public void afterAnswer(final long sequence)
        {
            // The application has no queries.
        }
    }

    /** An application with a node embeds that node's client. While it cannot, it runs outside the cluster. */
    public SimBus(final SimClients clients, final int id, final SimNode node)
    {
        super(clients, new SimRandom(clients.options.seed(), "bus" + id));
        this.id = id;
        this.node = node;
        name = "bus" + id;
        start();
    }

    @Override
    protected WholeClient newClient(final SimClock clock)
    {
        return mayEmbed() ? WholeClient.inside(node, random, process) : super.newClient(clock);
    }

    private boolean mayEmbed()
    {
        return node != null && node.lacksClient() && !isDone;
    }

    @Override
    protected void onStart()
    {
        final OrderedLog log = new Log();
        end = -1;
        futures = new SimFutures(this, random);
        appender = new SimAppender(this);
        client.duringSteps(this::race);
        client.observe(new SessionLoss());
        subscriptions.clear();
        for (int i = 0; i < 2; i++)
        {
            final long from = Math.max(1, clients.order.commandCount() + 1 - random.between(0, 50));
            subscriptions.add(log.subscribe(Start.sequence(from), new SimReader(clients.order, from)));
        }
        named = new SimReader(clients.order, 0);
        listener = log.listen(name, Start.beginning(), named);
    }

    @Override
    protected void poll()
    {
        if (client.isDead() || mayEmbed())
        {
            crash();
            return;
        }
        appender.poll();
        futures.poll();
        subscriptions.forEach(subscription -> subscription.poll(isDone ? FINAL_POLL_LIMIT : random.between(1, 8)));
        checkListener();
        if (!isDone)
        {
            append(random.pick(0, 0, 1, 1, 3), WINDOW);
        }
        else if (end < 0 && futures.isIdle() && appender.isIdle())
        {
            end = clients.order.commandCount();
        }
        else if (end >= 0 && listener.nextSequence() > end &&
            subscriptions.stream().allMatch(subscription -> subscription.nextSequence() > end))
        {
            isClosed = true;
            client.log().close();
        }
    }

    /** Appends while the loop may be about to learn that it has lost a session. */
    private void race()
    {
        if (!isDone && events.nowNs() < racingUntilNs)
        {
            append(random.between(0, 2), RACING_WINDOW);
        }
    }

    private void append(final int count, final int window)
    {
        for (int i = 0; i < count; i++)
        {
            final long command = (long)(FIRST_ID + id) << 32 | ++commands;
            final byte[] bytes = new byte[random.between(MIN_COMMAND_LENGTH, options.limits().maxCommandLength())];
            new UnsafeBuffer(bytes).putLong(0, command);
            clients.checker.onOffered(command);
            if (random.chance(0.5))
            {
                futures.append(command, bytes, window);
            }
            else
            {
                appender.append(command, bytes, window);
            }
        }
    }

    private void checkListener()
    {
        if (listener.completion().isDone())
        {
            LangUtil.rethrowUnchecked(listener.completion().handle((nothing, failure) -> failure).getNow(null));
        }
        reached = Math.max(reached, named.expected());
        final long saved = clients.order.positions().positionOf(name);
        Violation.check(saved <= reached, "I15", "position {} was saved, but the listener is only at {}", saved,
            reached);
    }

    @Override
    protected void onCrash()
    {
        reached = Math.max(reached, named.expected());
    }

    /** A restore loses what was read after the backup. */
    @Override
    public void restore()
    {
        crash();
    }

    @Override
    public boolean isAtEnd()
    {
        return isClosed;
    }

    @Override
    public boolean isSatisfied()
    {
        return isClosed;
    }

    @Override
    public String describe()
    {
        return name + (futures.isIdle() ? "" : " has futures") + (appender.isIdle() ? "" : " has requests") +
            " listens at " + listener.nextSequence() + " reads at " +
            subscriptions.stream().map(Subscription::nextSequence).toList() + client.describe();
    }
}
