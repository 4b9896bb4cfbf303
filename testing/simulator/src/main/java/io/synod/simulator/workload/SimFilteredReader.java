// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.workload;

import java.util.List;

import org.agrona.DirectBuffer;

import io.synod.CommandHandler;
import io.synod.client.SubscriberCore;
import io.synod.simulator.check.Violation;
import io.synod.simulator.cluster.SimClients;
import io.synod.simulator.cluster.SimPolled;
import io.synod.simulator.plan.SimRandom;
import io.synod.support.SubjectFilter;

/**
 * A subscriber with a filter. It must get exactly the commands that match, and its position must reach the end of the
 * log (U3).
 */
public final class SimFilteredReader extends SimPolled implements CommandHandler
{
    private final List<String> patterns;
    private SubscriberCore core;
    /** The commands before this one are checked. */
    private long checked;
    private long filterFrom;

    public SimFilteredReader(final SimClients clients, final SimRandom random)
    {
        super(clients, random);
        patterns = random.pick(
            List.of(List.of("a"), List.of("a.*"), List.of("b.1", "c"), List.of("*"), List.of("none")));
        start();
        pollEvery(options.timing().heartbeatIntervalNs());
    }

    @Override
    public void start()
    {
        start(random.chance(0.5) ? 1 : random.between(1, clients.order.commandCount() + 1));
    }

    private void start(final long fromSequence)
    {
        checked = fromSequence;
        filterFrom = fromSequence + random.between(0, 1);
        links = clients.newLinks(random);
        core = new SubscriberCore(links, clients.times(), checked, this, random.between(0, options.memberCount() - 1));
        core.filter(SubjectFilter.of(patterns.toArray(String[]::new)).from(filterFrom));
        links.deliverRepliesTo(core);
        links.deliverCommandsTo(core);
    }

    @Override
    public void poll(final long nowNs)
    {
        if (core.isTruncated())
        {
            links.crash();
            start(core.firstSequence());
        }
        core.onTime(nowNs, isDone ? 32 : random.pick(0, 1, 4, 100));
        links.pollReplies();
        links.pollCommands();
        core.work();
        passUntil(core.nextSequence());
    }

    @Override
    public void onCommand(
        final long sequence,
        final long timeNs,
        final long sessionId,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        passUntil(sequence);
        clients.order.onRead(sequence, timeNs, sessionId, buffer, offset, length);
        Violation.check(isWanted(sequence), "U3", "a filter has passed sequence {}", sequence);
        checked++;
    }

    private void passUntil(final long sequence)
    {
        Violation.check(sequence >= checked && sequence <= clients.order.commandCount() + 1, "U3",
            "the position of a filtered reader has moved from {} to {}", checked, sequence);
        for (; checked < sequence; checked++)
        {
            Violation.check(!isWanted(checked), "U3", "a filter has dropped sequence {}", checked);
        }
    }

    private boolean isWanted(final long sequence)
    {
        final String subject = clients.order.conditions().subjectAt(sequence);
        return sequence < filterFrom || !subject.isEmpty() && patterns.stream().anyMatch(pattern ->
            pattern.endsWith("*") ? subject.startsWith(pattern.replace("*", "")) : subject.equals(pattern));
    }

    @Override
    public boolean isSatisfied()
    {
        return checked > clients.order.commandCount();
    }

    @Override
    public void restore()
    {
        crash();
    }

    @Override
    public boolean keepsFeed()
    {
        return true;
    }
}
