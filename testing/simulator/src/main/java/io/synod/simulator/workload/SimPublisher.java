// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.workload;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.AckHandler;
import io.synod.Acknowledged;
import io.synod.Append;
import io.synod.Appender;
import io.synod.client.ClientCore;
import io.synod.client.TaggedCommands;
import io.synod.simulator.check.ConditionChecker;
import io.synod.simulator.check.Violation;
import io.synod.simulator.cluster.SimClients;
import io.synod.simulator.cluster.SimPolled;
import io.synod.simulator.plan.SimRandom;
import io.synod.support.AppendPart;

/** A client that mixes plain commands, subjects, conditions and groups in one session, with several in flight. */
public final class SimPublisher extends SimPolled implements AckHandler
{
    static final List<String> SUBJECTS =
        List.of("a", "a.1", "a.2", "b.1", "b.2", "c", "d", "a.longer.subject", "\u00e9");
    public static final int MAX_GROUP = 3;

    private static final int MAX_REQUESTS = 16;
    private static final int MAX_BYTES = 2048;

    /** A command that has no outcome yet. */
    private record Pending(ConditionChecker.Offer offer, List<ConditionChecker.Offer> group, long endAtOffer)
    {
    }

    private final Deque<Pending> pending = new ArrayDeque<>();
    private final int window;
    private ClientCore core;
    private long lastCommand;

    public SimPublisher(final SimClients clients, final SimRandom random, final int number)
    {
        super(clients, random);
        lastCommand = (100L + number) << 32;
        window = random.pick(1, 4, MAX_REQUESTS);
        start();
        pollEvery(options.clients().pauseNs());
    }

    @Override
    public void start()
    {
        pending.clear();
        links = clients.newLinks(random);
        core = new ClientCore(links, clients.times(), links.drawOwnMember(random), MAX_REQUESTS, MAX_BYTES,
            options.limits().maxCommandLength(), random.nextLong());
        core.wantSession();
        links.deliverRepliesTo(core);
    }

    @Override
    public void poll(final long nowNs)
    {
        core.onTime(nowNs, this, ClientCore.NO_QUERIES);
        links.pollReplies();
        core.work();
        for (int left = random.between(0, 3); left > 0 && !isDone && pending.size() < window; left--)
        {
            offer();
        }
        core.flush();
        links.afterOffers(core);
    }

    private void offer()
    {
        final List<ConditionChecker.Offer> group = new ArrayList<>();
        final int size = random.chance(0.2) ? random.between(2, MAX_GROUP) : 1;
        while (group.size() < size)
        {
            group.add(draw(group.size(), size));
        }
        final boolean isPlain = size == 1 && random.chance(0.1);
        final DirectBuffer list = isPlain ? new UnsafeBuffer(bytesOf(group.get(0))) :
            TaggedCommands.of(Append.all(group.stream().map(SimPublisher::appendOf).toList()));
        final long requestId =
            isPlain ? core.offer(list, 0, list.capacity()) : core.offerTagged(list, list.capacity(), size, false);
        Violation.check(requestId != Appender.TOO_LONG, "U2", "command {} is within the limit", lastCommand);
        for (int i = 0; i < size && requestId > 0; i++)
        {
            pending.add(new Pending(group.get(i), group, clients.order.commandCount()));
            if (!isPlain)
            {
                clients.order.conditions().onOffered(group.get(i));
            }
        }
    }

    private ConditionChecker.Offer draw(final int index, final int size)
    {
        final String subject = random.chance(0.1) ? "" : random.pick(SUBJECTS);
        final long end = clients.order.commandCount();
        final long after = random.chance(0.3) ? AppendPart.UNCONDITIONAL :
            Math.max(0, end - random.pick(0, 0, 0, 1, 2, 4, 8, 30, -1, -pending.size(), -pending.size()));
        final boolean isAnySubject = subject.isEmpty() || random.chance(0.1);
        return new ConditionChecker.Offer(++lastCommand, subject, after, isAnySubject, index, size);
    }

    private static byte[] bytesOf(final ConditionChecker.Offer offer)
    {
        final UnsafeBuffer bytes = new UnsafeBuffer(new byte[Long.BYTES + (int)(offer.command() % 9)]);
        bytes.putLong(0, offer.command());
        return bytes.byteArray();
    }

    private static Append appendOf(final ConditionChecker.Offer offer)
    {
        final Append append =
            offer.subject().isEmpty() ? Append.of(bytesOf(offer)) : Append.to(offer.subject(), bytesOf(offer));
        if (offer.unlessAfter() == AppendPart.UNCONDITIONAL)
        {
            return append;
        }
        return offer.isAnySubject() ?
            append.unlessAnyAfter(offer.unlessAfter()) : append.unlessSubjectAfter(offer.unlessAfter());
    }

    @Override
    public void onAck(final long requestId, final long sequence, final Acknowledged durability)
    {
        clients.order.onAcknowledged(pending.remove().offer.command(), sequence);
    }

    @Override
    public void onUnknown(final long requestId)
    {
        pending.remove();
    }

    @Override
    public void onConflict(final long requestId, final long sequence)
    {
        onRejected(Appender.CONFLICT, sequence);
    }

    @Override
    public void onRefused(final long requestId, final long reason)
    {
        onRejected(reason, 0);
    }

    private void onRejected(final long code, final long winner)
    {
        final Pending rejected = pending.remove();
        Violation.check(!clients.order.isInOrder(rejected.offer.command()), "U2",
            "command {} is in the log, but was rejected", rejected.offer.command());
        if (code != Appender.AFTER_GAP)
        {
            clients.order.conditions().onRejected(rejected.group, code, winner, rejected.endAtOffer);
        }
    }

    @Override
    public boolean isSatisfied()
    {
        return pending.isEmpty();
    }

    @Override
    public void restore()
    {
        crash();
    }

    @Override
    public boolean keepsSession()
    {
        return true;
    }
}
