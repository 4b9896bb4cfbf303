// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.workload;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.AckHandler;
import io.synod.Acknowledged;
import io.synod.Appender;
import io.synod.ProducerOptions;
import io.synod.client.ClientCore;
import io.synod.client.ProducerCore;
import io.synod.failure.Reason;
import io.synod.protocol.CommandList;
import io.synod.simulator.check.ProducerChecker;
import io.synod.simulator.check.Violation;
import io.synod.simulator.cluster.SimClients;
import io.synod.simulator.cluster.SimLink;
import io.synod.simulator.cluster.SimPolled;
import io.synod.simulator.plan.SimRandom;

/**
 * A simulated application that appends single commands and atomic appends with the production client. It is either an
 * anonymous appender or a named producer, which numbers its commands so that the log can drop duplicates. After a
 * crash, a producer reopens its name and resends some commands under their earlier numbers.
 */
public final class SimProducer extends SimPolled implements AckHandler
{
    /** The most commands in one atomic append. In some runs, this exceeds the limit on requests in flight. */
    public static final int MAX_ATOMIC = 10;

    private static final int WINDOW_REQUESTS = 32;
    private static final int WINDOW_BYTES = 512;
    private static final int MAX_PADDING = 4;
    private static final int MAX_RESENT = 20;

    /** The producer's name; null for an anonymous appender. */
    private final String name;
    private final boolean choosesEpochs;
    private final ProducerChecker checker;
    /** The numbers of the commands that have no outcome yet. */
    private final Deque<Long> pending = new ArrayDeque<>();
    private ClientCore core;
    private ProducerCore producer;
    private long instance;
    /** The number of the next command; 0 until the producer has opened its name. */
    private long nextNumber;
    private boolean hasLeft;
    /** Whether this poll has had an unknown outcome, after which the unsent requests are refused. */
    private boolean hasGap;

    public SimProducer(final SimClients clients, final SimRandom random, final String name, final boolean choosesEpochs)
    {
        super(clients, random);
        this.name = name;
        this.choosesEpochs = choosesEpochs;
        checker = clients.order.producers();
        start();
        pollEvery(options.clients().pauseNs() / 2);
    }

    @Override
    public void start()
    {
        pending.clear();
        instance = clients.newInstance();
        producer = name == null ? null : new ProducerCore(name, drawOptions(), instance);
        nextNumber = name == null ? 1 : 0;
        connect();
    }

    private ProducerOptions drawOptions()
    {
        final ProducerOptions drawn = ProducerOptions.defaults().withStartAfter(checker.lastNumber(name)).withExpiry(
            Duration.ofNanos(options.timing().leaderTimeoutNs() * random.pick(4, 1000, 1000)));
        return choosesEpochs ?
            drawn.withEpoch(1 + events.nowNs() / options.timing().leaderTimeoutNs() / 4 + random.between(0, 1)) : drawn;
    }

    private void connect()
    {
        links = clients.newLinks(random);
        core = new ClientCore(links, clients.times(), links.drawOwnMember(random), WINDOW_REQUESTS, WINDOW_BYTES,
            options.limits().maxCommandLength(), random.nextLong());
        if (producer == null)
        {
            core.wantSession();
        }
        else
        {
            core.produceAs(producer);
        }
        links.deliverRepliesTo(core);
    }

    @Override
    public void poll(final long nowNs)
    {
        if (hasLeft)
        {
            return;
        }
        hasGap = false;
        core.onTime(nowNs, this, ClientCore.NO_QUERIES);
        final long lastBefore = producer == null ? 0 : producer.lastNumber();
        links.pollReplies();
        Violation.check(producer == null || producer.lastNumber() >= lastBefore, "I22",
            "the last number of producer {} fell below {}", instance, lastBefore);
        core.work();
        Violation.check(core.inFlight() == pending.size(), "I14",
            "client {} counts {} requests in flight, but {} have no outcome yet", instance, core.inFlight(),
            pending.size());
        final boolean hasFailed = producer != null && producer.failure() != null;
        if (hasFailed)
        {
            checkFailure(producer.failure().reason());
        }
        if (isDone)
        {
            hasLeft = pending.isEmpty();
            if (hasLeft)
            {
                links.crash();
            }
        }
        else if (random.chance(hasFailed ? 0.1 : 0.005))
        {
            crash();
        }
        else if (producer != null && producer.hasOpened() && !hasFailed && pending.isEmpty() && random.chance(0.05))
        {
            rest();
        }
        else if (core.sessionId() != 0 && pending.size() < 2 * options.clients().window())
        {
            offer();
            links.afterOffers(core);
        }
    }

    /** Disconnects the idle producer, which later continues on a new connection. */
    private void rest()
    {
        core.closeSession();
        links.crash();
        connect();
        pause(random.exponential(options.timing().leaderTimeoutNs()));
    }

    private void checkFailure(final Reason reason)
    {
        if (reason == Reason.PRODUCER_FENCED)
        {
            checker.onFenced(name, instance, producer.epoch());
        }
        else
        {
            Violation.check(reason == Reason.PRODUCER_EXPIRED || reason == Reason.CLUSTER_REPLACED, "I22",
                "a producer failed for an unexpected reason: " + reason);
            checker.onForgotten(name);
        }
    }

    private void offer()
    {
        if (producer != null && (nextNumber == 0 || random.chance(0.05)))
        {
            nextNumber = Math.max(1, producer.lastNumber() + pending.size() + 2 - random.between(0, MAX_RESENT));
        }
        final int count = random.chance(0.5) ? 1 : random.between(2, random.pick(3, MAX_ATOMIC));
        final byte[][] commands = new byte[count][];
        for (int i = 0; i < count; i++)
        {
            commands[i] =
                ProducerChecker.command(instance, nextNumber + i, count - 1 - i, random.between(0, MAX_PADDING));
        }
        final DirectBuffer bytes = count == 1 ? new UnsafeBuffer(commands[0]) : CommandList.of(commands);
        final long result = producer != null ? core.produce(nextNumber, bytes, 0, bytes.capacity(), count) :
            count == 1 ? core.offer(bytes, 0, bytes.capacity()) : core.offerAll(bytes, 0, bytes.capacity(), count);
        Violation.check(result != Appender.TOO_LONG, "I14",
            "producer {} had {} commands rejected as too long, although they are within the limit", instance, count);
        if (result > 0)
        {
            for (int i = 0; i < count; i++)
            {
                pending.add(nextNumber++);
            }
        }
        else if (result == ProducerCore.DUPLICATE)
        {
            checker.onAcknowledged(name, nextNumber, producer.sequenceOf(nextNumber));
            checker.onAcknowledged(name, nextNumber + count - 1, 0);
            nextNumber += count;
        }
        else if (result == ProducerCore.OUT_OF_ORDER || result == ProducerCore.NO_HISTORY)
        {
            nextNumber = producer.lastNumber() + pending.size() + 1;
        }
    }

    @Override
    public void onAck(final long requestId, final long sequence, final Acknowledged durability)
    {
        if (producer == null)
        {
            clients.order.onAcknowledged(ProducerChecker.idOf(instance, pending.remove()), sequence);
        }
        else
        {
            checker.onAcknowledged(name, pending.remove(), sequence);
        }
    }

    @Override
    public void onUnknown(final long requestId)
    {
        Violation.check(producer == null, "I22",
            "producer {} got an unknown outcome for request {}, which producers must never get", instance, requestId);
        hasGap = true;
        pending.remove();
    }

    @Override
    public void onRefused(final long requestId, final long reason)
    {
        // OUT_OF_ORDER is valid if producers choose their own epochs. Another producer with the same name and epoch may
        // then have used some of the command numbers of an atomic append first.
        Violation.check(reason == ProducerCore.FAILED || reason == ProducerCore.OUT_OF_ORDER && choosesEpochs ||
            reason == Appender.AFTER_GAP && hasGap, "I22",
            "producer {} had request {} rejected in flight with the unexpected code {}", instance, requestId, reason);
        pending.remove();
    }

    @Override
    public List<SimLink> linksTo(final int memberId)
    {
        return hasLeft ? List.of() : super.linksTo(memberId);
    }

    @Override
    public boolean isSatisfied()
    {
        return hasLeft;
    }

    @Override
    public void restore()
    {
        crash();
    }
}
