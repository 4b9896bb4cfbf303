// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import org.agrona.DirectBuffer;

import io.synod.CommandHandler;
import io.synod.client.SubscriberCore;
import io.synod.protocol.Slot;
import io.synod.simulator.check.Violation;
import io.synod.simulator.plan.ClientOptions;
import io.synod.simulator.plan.SimRandom;

/**
 * A client that subscribes to the log. It polls the production {@code SubscriberCore} at intervals, with a random limit
 * on the commands per poll. It begins at the start of the log or later, and may pause, or crash and be replaced. The
 * replacement of a named subscriber resumes at the saved position.
 */
final class SimSubscriber extends SimPolled implements CommandHandler
{
    private static final int FINAL_POLL_LIMIT = 32;

    private final int subscriberId;
    private final int maxPollLimit;
    /** Saves the subscriber's position; null if the subscriber has no name. */
    private final SimPositionSaver saver;
    /** Null until a named subscriber has looked up its position. */
    private SubscriberCore core;
    private long expected;

    SimSubscriber(final int subscriberId, final SimClients clients, final SimRandom random)
    {
        super(clients, random);
        this.subscriberId = subscriberId;
        maxPollLimit = random.pick(1, 4, 100);
        // A named subscriber needs a second connection, on which it saves its position.
        final ClientOptions all = options.clients();
        final boolean hasSpareConnections = all.maxConnections() >= all.appenders() + 2 * all.subscribers();
        saver = hasSpareConnections && random.chance(0.5) ?
            new SimPositionSaver("subscriber" + subscriberId, clients, random) : null;
        start();
        pollEvery(options.timing().heartbeatIntervalNs());
    }

    @Override
    public void start()
    {
        if (saver != null)
        {
            core = null;
            links = null;
            expected = 0;
            saver.start();
            return;
        }
        final long inOrder = clients.order.commandCount();
        start(random.chance(0.6) ? 1 : random.between(1, inOrder + 20));
    }

    private void start(final long fromSequence)
    {
        expected = fromSequence;
        links = clients.newLinks(random);
        core = new SubscriberCore(
            links, clients.times(), expected, this, random.between(0, options.memberCount() - 1));
        links.deliverRepliesTo(core);
        links.deliverCommandsTo(core);
    }

    @Override
    public void crash()
    {
        if (!isDone)
        {
            Stream.of(links, saver == null ? null : saver.links()).filter(Objects::nonNull).forEach(SimLinks::crash);
            start();
        }
    }

    /** Restarts the subscriber, because a restore loses what was read or saved after the backup. */
    @Override
    public void restore()
    {
        if (saver != null)
        {
            saver.restore();
        }
        crash();
    }

    boolean isNamed()
    {
        return saver != null;
    }

    @Override
    public void finish()
    {
        super.finish();
        if (saver != null)
        {
            saver.links().calm();
        }
    }

    boolean isAtEnd()
    {
        return core != null && expected > clients.order.commandCount();
    }

    long commandsRead()
    {
        return expected;
    }

    @Override
    public List<SimLink> linksTo(final int memberId)
    {
        final SimLinks affected = core == null || saver != null && random.chance(0.5) ? saver.links() : links;
        return List.of(affected.link(memberId));
    }

    @Override
    public void poll(final long nowNs)
    {
        if (saver != null)
        {
            saver.poll(nowNs, expected);
        }
        if (core == null)
        {
            if (saver.position() > 0)
            {
                start(saver.position());
            }
            return;
        }
        if (core.isTruncated())
        {
            Violation.check(core.firstSequence() > expected, "I9",
                "subscriber {} was told that sequence {} is truncated, but the log starts at {}", subscriberId,
                expected, core.firstSequence());
            final long first = core.firstSequence();
            links.crash();
            start(first);
        }
        else if (isDone && core.isDamaged() && isAnyEntryLost())
        {
            // The last copy has decayed. An application gets an error, and may choose to continue after the command.
            links.crash();
            start(expected + 1);
        }
        core.onTime(nowNs, isDone ? FINAL_POLL_LIMIT : random.between(0, maxPollLimit));
        links.pollReplies();
        links.pollCommands();
        core.work();
        Violation.check(core.nextSequence() == expected, "I9",
            "subscriber {} reports {} as its next sequence, but should report {}", subscriberId, core.nextSequence(),
            expected);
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
        Violation.check(sequence == expected, "I9", "subscriber {} received sequence {}, but expected {}", subscriberId,
            sequence, expected);
        expected++;
        clients.order.onRead(sequence, timeNs, sessionId, buffer, offset, length);
    }

    String describe()
    {
        return "subscriber " + subscriberId + " at " + expected + " of " + clients.order.commandCount() +
            (core == null ? " without a member" : links.describe(core.members()));
    }

    @Override
    public boolean keepsFeed()
    {
        return true;
    }

    /** Whether a member has a damaged entry of which no peer has a copy. */
    private boolean isAnyEntryLost()
    {
        return clients.cluster.members.stream().anyMatch(member -> member.isAlive() &&
            member.disk.journal().mapped.repairs().nextDamaged(Slot.FIRST) != Slot.NONE &&
            member.disk.journal().mapped.repairs().isNoCopy());
    }
}
