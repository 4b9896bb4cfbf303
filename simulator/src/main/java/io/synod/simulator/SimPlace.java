// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import io.synod.client.PositionCore;
import io.synod.simulator.check.Violation;
import io.synod.transport.client.ReplyAdapter;

/**
 * The position of a named subscriber: the production core that finds and saves it, with a connection of its own. What a
 * leader has told stays true, whoever leads later.
 */
final class SimPlace
{
    private static final double SAVE_CHANCE = 0.2;

    private final String name;
    private final SimClients clients;
    private final SimRandom random;
    private SimLinks links;
    private PositionCore core;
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
        core = new PositionCore(links, clients.times(), 0);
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
        core.save(name, nextSequence);
    }

    /** Where the new client goes on; 0 until it knows. */
    long position()
    {
        return core.answer() == null ? 0 : core.answer().nextSequence();
    }

    void poll(final long localNs, final long nextSequence)
    {
        core.onTime(localNs);
        final boolean wasWaiting = core.isWaiting();
        links.pollReplies(answers);
        if (wasWaiting && !core.isWaiting())
        {
            check(position());
        }
        if (!core.isWaiting() && nextSequence > position() && random.chance(SAVE_CHANCE))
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
