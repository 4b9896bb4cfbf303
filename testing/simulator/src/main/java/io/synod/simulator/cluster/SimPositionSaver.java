// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import io.synod.client.ClientCore;
import io.synod.client.PositionSaver;
import io.synod.simulator.check.Violation;
import io.synod.simulator.plan.SimRandom;

/**
 * Looks up and saves the position of a named subscription, using the production {@link ClientCore} on a separate
 * connection. Once a leader has confirmed a position, this class checks that no later leader loses it.
 */
final class SimPositionSaver
{
    private static final double SAVE_CHANCE = 0.2;
    /** The probability that a newer position replaces one whose save is still in flight. */
    private static final double REPLACE_CHANCE = 0.1;

    private final String name;
    private final SimClients clients;
    private final SimRandom random;
    private SimLinks links;
    private ClientCore core;
    private PositionSaver saver;
    private long requested;
    /** The greatest position that a leader has confirmed. */
    private long confirmed;

    SimPositionSaver(final String name, final SimClients clients, final SimRandom random)
    {
        this.name = name;
        this.clients = clients;
        this.random = random;
    }

    SimLinks links()
    {
        return links;
    }

    void start()
    {
        links = clients.newLinks(random);
        core = ClientCore.withoutCommands(links, clients.times(), 0);
        saver = new PositionSaver(core);
        links.deliverRepliesTo(core);
        save(1);
    }

    /** Forgets the confirmed position, because a restore may lose it. */
    void restore()
    {
        confirmed = 0;
    }

    private void save(final long nextSequence)
    {
        requested = nextSequence;
        saver.save(name, nextSequence);
    }

    /** The position at which a restarted subscriber resumes; 0 until it is known. */
    long position()
    {
        return saver.savedSequence();
    }

    void poll(final long localNs, final long nextSequence)
    {
        core.onTime(localNs);
        final boolean wasWaiting = saver.isWaiting();
        links.pollReplies();
        if (wasWaiting && !saver.isWaiting())
        {
            final long decided = clients.order.positions().positionOf(name);
            Violation.check(position() >= requested && position() >= confirmed && position() <= decided, "I15",
                "the reported position {} must be at least the requested {} and the confirmed {}, and at " +
                "most the decided {}", position(), requested, confirmed, decided);
            confirmed = position();
        }
        final boolean isDue = saver.isWaiting() ?
            nextSequence > requested && random.chance(REPLACE_CHANCE) :
            nextSequence > position() && random.chance(SAVE_CHANCE);
        if (isDue)
        {
            save(nextSequence);
        }
        core.work();
    }
}
