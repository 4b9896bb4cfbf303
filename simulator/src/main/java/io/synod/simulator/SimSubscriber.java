// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import java.util.List;

import org.agrona.DirectBuffer;

import io.synod.CommandHandler;
import io.synod.client.SubscriberCore;
import io.synod.simulator.check.Violation;
import io.synod.transport.client.CommandsAdapter;
import io.synod.transport.client.ReplyAdapter;

/**
 * A subscribing client: the production subscriber core, polled at intervals with varying limits. It begins at the start
 * of the log or later, and may pause, or crash and be replaced. If it has a name, the replacement resumes at the saved
 * position.
 */
final class SimSubscriber extends SimPolled implements CommandHandler
{
    private static final int LAST_ROOM = 32;

    private final int subscriberId;
    private final int maxRoom;
    /** Null if the subscriber has no name. */
    private final SimPlace place;
    /** Null until a named subscriber has looked up its position. */
    private SubscriberCore core;
    private ReplyAdapter answers;
    private CommandsAdapter commands;
    private long expected;

    SimSubscriber(final int subscriberId, final SimClients clients, final SimRandom random)
    {
        super(clients, random);
        this.subscriberId = subscriberId;
        maxRoom = random.pick(1, 4, 100);
        // A named subscriber needs a second connection.
        final ClientOptions all = options.clients();
        final boolean hasRoom = all.maxConnections() >= all.appenders() + 2 * all.subscribers();
        place = hasRoom && random.chance(0.5) ?
            new SimPlace("subscriber" + subscriberId, clients, random) : null;
        appear();
        pollEvery(options.timing().heartbeatIntervalNs());
    }

    private void appear()
    {
        if (place != null)
        {
            core = null;
            links = null;
            expected = 0;
            place.appear();
            return;
        }
        final long inOrder = clients.order.commandCount();
        appear(random.chance(0.6) ? 1 : random.between(1, inOrder + 20));
    }

    private void appear(final long fromSequence)
    {
        expected = fromSequence;
        links = clients.newLinks(random);
        core = new SubscriberCore(
            links, clients.times(), expected, this, random.between(0, options.memberCount() - 1));
        answers = links.answersTo(core);
        commands = links.commandsTo(core);
    }

    @Override
    public void vanish()
    {
        if (!isDone)
        {
            vanishLinks();
            appear();
        }
    }

    /** Restarts the subscriber, because a restore loses what was read or saved after the backup. */
    void restore()
    {
        if (place != null)
        {
            place.restore();
        }
        vanish();
    }

    private void vanishLinks()
    {
        if (core != null)
        {
            links.vanish();
        }
        if (place != null)
        {
            place.links().vanish();
        }
    }

    boolean isNamed()
    {
        return place != null;
    }

    @Override
    public void finish()
    {
        super.finish();
        if (place != null)
        {
            place.links().calm();
        }
    }

    /** Whether it has read the whole log, or is waiting at a start position beyond the end. */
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
        final SimLinks struck = core == null || place != null && random.chance(0.5) ? place.links() : links;
        return List.of(struck.link(memberId));
    }

    @Override
    void poll(final long nowNs)
    {
        if (place != null)
        {
            place.poll(nowNs, expected);
        }
        if (core == null)
        {
            if (place.position() > 0)
            {
                appear(place.position());
            }
            return;
        }
        if (core.isTruncated())
        {
            Violation.check(core.firstSequence() > expected, "I9", "a subscriber is told wrongly what is truncated",
                subscriberId, expected, core.firstSequence());
            final long first = core.firstSequence();
            links.vanish();
            appear(first);
        }
        core.onTime(nowNs, isDone ? LAST_ROOM : random.between(0, maxRoom));
        links.pollReplies(answers);
        links.pollCommands(commands);
        core.work();
        Violation.check(core.nextSequence() == expected, "I9", "a subscriber counts otherwise", subscriberId,
            core.nextSequence(), expected);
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
        Violation.check(sequence == expected, "I9", "a subscriber gets a gap or a duplicate", subscriberId, sequence,
            expected);
        expected++;
        clients.order.onRead(sequence, timeNs, sessionId, buffer, offset, length);
    }

    String describe()
    {
        return "subscriber " + subscriberId + " at " + expected + " of " + clients.order.commandCount() +
            (core == null ? " without a place" : links.describe(core.members()));
    }
}
