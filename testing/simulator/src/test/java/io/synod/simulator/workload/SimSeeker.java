// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.workload;

import java.util.List;

import io.synod.client.AdminRequests;
import io.synod.client.ClientCore;
import io.synod.client.Members;
import io.synod.client.StartFinder;
import io.synod.simulator.check.Violation;
import io.synod.simulator.cluster.SimClients;
import io.synod.simulator.cluster.SimLink;
import io.synod.simulator.cluster.SimPolled;
import io.synod.simulator.plan.SimRandom;
import io.synod.transport.client.StartFound;

/**
 * A client that repeatedly asks where a subscription would start: at the end of the log, or at a given time. It checks
 * each answer against the decided log (invariant I21).
 */
public final class SimSeeker extends SimPolled
{
    private static final String NAME = "subscriber0";

    private ClientCore core;
    private StartFinder finder;
    /** The time that is being looked up, or {@link StartFound#END_OF_LOG}. */
    private long timeNs;
    private long decidedBefore;
    private long savedBefore;
    /** The member to ask. The client keeps asking the same leader, even a deposed one, until that stops answering. */
    private int leader = AdminRequests.LEADER;
    private long askedNs;

    public SimSeeker(final SimClients clients, final SimRandom random)
    {
        super(clients, random);
        start();
        pollEvery(options.timing().heartbeatIntervalNs() / 2);
    }

    @Override
    public void start()
    {
        links = clients.newLinks(random);
        core = ClientCore.withoutCommands(links, clients.times(), 0);
        finder = new StartFinder(core);
        links.deliverRepliesTo(core);
        ask();
    }

    private void ask()
    {
        askedNs = events.nowNs();
        decidedBefore = clients.order.commandCount();
        savedBefore = clients.order.positions().positionOf(NAME);
        if (decidedBefore == 0 || random.chance(0.8))
        {
            timeNs = StartFound.END_OF_LOG;
            finder.findEnd(leader, NAME);
        }
        else
        {
            timeNs = clients.order.timeAt(random.between(1, decidedBefore)) + random.between(0, 1);
            finder.findTime(AdminRequests.ALL, timeNs);
        }
    }

    @Override
    public void poll(final long nowNs)
    {
        if (isDone)
        {
            return;
        }
        core.onTime(nowNs);
        links.pollReplies();
        if (finder.isDone())
        {
            // The result is null if the member seemed to run a release too old for this request. Links that lose single
            // messages can give that impression.
            if (finder.result() != null)
            {
                check(finder.result());
            }
            if (leader == AdminRequests.LEADER && core.members().leader() != Members.NOBODY)
            {
                leader = core.members().leader();
            }
            ask();
        }
        else if (leader != AdminRequests.LEADER && events.nowNs() - askedNs > options.timing().leaderTimeoutNs())
        {
            leader = AdminRequests.LEADER;
            ask();
        }
        core.work();
    }

    private void check(final StartFound found)
    {
        final long last = found.sequence() - 1;
        Violation.check(last <= clients.order.commandCount(), "I21",
            "a lookup returned a start after sequence {}, which is not decided yet", last);
        if (timeNs == StartFound.END_OF_LOG)
        {
            Violation.check(last >= decidedBefore, "I21",
                "a lookup returned {} as the last sequence, but {} was decided before the lookup", last, decidedBefore);
            Violation.check(found.savedSequence() >= savedBefore, "I21",
                "a lookup returned the position {}, but {} was saved before the lookup", found.savedSequence(),
                savedBefore);
        }
        else
        {
            Violation.check(last == 0 || clients.order.timeAt(last) < timeNs, "I21",
                "a lookup by time skipped sequence {}, whose time is not before the requested {} ns", last, timeNs);
        }
    }

    @Override
    public List<SimLink> linksTo(final int memberId)
    {
        return isDone ? List.of() : super.linksTo(memberId);
    }

    /** Disconnects, so that this client does not occupy a connection that other clients need to finish. */
    @Override
    public void finish()
    {
        super.finish();
        links.crash();
    }

    @Override
    public void restore()
    {
        crash();
    }
}
