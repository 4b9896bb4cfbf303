// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import io.synod.client.ClientCore;
import io.synod.client.PositionSaver;
import io.synod.simulator.check.Violation;
import io.synod.transport.client.ReplyAdapter;

/**
 * The position of a named subscriber: the production core that finds and saves it, with a connection of its own. What a
 * leader has told stays true, whoever leads later.
 */
final class SimPlace
{
    private static final double SAVE_CHANCE = 0.2;
    /** That a newer position takes the place of one whose reply is still to come. */
    private static final double REPLACE_CHANCE = 0.1;

    private final String name;
    private final SimClients clients;
    private final SimRandom random;
    private SimLinks links;
    private ClientCore core;
    private PositionSaver saver;
    private ReplyAdapter answers;
    private long asked;
    /** The greatest position that was told. */
    private long told;

    SimPlace(final String name, final SimClients clients, final SimRandom random)
    {
        this.name = name;
        this.clients = clients;
        this.random = random;
    }

    SimLinks links()
    {
        return links;
    }

    /** A new client asks where the subscription stopped. */
    void appear()
    {
        links = clients.newLinks(random);
        core = ClientCore.withoutCommands(links, clients.times(), 0);
        saver = new PositionSaver(core);
        answers = links.answersTo(core);
        save(1);
    }

    /** The cluster may have forgotten what it has told. */
    void restore()
    {
        told = 0;
    }

    private void save(final long nextSequence)
    {
        asked = nextSequence;
        saver.save(name, nextSequence);
    }

    /** Where the new client goes on; 0 until it knows. */
    long position()
    {
        return saver.savedSequence();
    }

    void poll(final long localNs, final long nextSequence)
    {
        core.onTime(localNs);
        final boolean wasWaiting = saver.isWaiting();
        links.pollReplies(answers);
        if (wasWaiting && !saver.isWaiting())
        {
            check(position());
        }
        final boolean isDue = saver.isWaiting() ?
            nextSequence > asked && random.chance(REPLACE_CHANCE) :
            nextSequence > position() && random.chance(SAVE_CHANCE);
        if (isDue)
        {
            save(nextSequence);
        }
        core.work();
    }

    private void check(final long position)
    {
        final long decided = clients.order.positions().positionOf(name);
        Violation.check(position >= asked && position >= told && position <= decided, "I15",
            "a position is told that is not saved", position, asked, told, decided);
        told = position;
    }
}
