// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.synod.client.ClientTimes;
import io.synod.simulator.check.ClientChecker;
import io.synod.simulator.check.OrderChecker;
import io.synod.simulator.check.Violation;
import io.synod.simulator.environment.EventQueue;
import io.synod.simulator.plan.Fault;
import io.synod.simulator.plan.SimOptions;
import io.synod.simulator.plan.SimRandom;

/** All clients of a run, and their shared settings and checks. */
public final class SimClients
{
    public final SimOptions options;
    public final EventQueue events;
    public final SimCluster cluster;
    public final OrderChecker order;
    public final ClientChecker checker;
    public final List<SimClient> appenders = new ArrayList<>();
    private final List<SimSubscriber> subscribers = new ArrayList<>();
    /** The appenders, the subscribers, and clients of other kinds. */
    public final List<SimParticipant> all = new ArrayList<>();
    private final SimPositions positions;
    private final SimOwners owners;
    final SimReleases releases;
    private long instances;
    /** The bytes of all commands that appenders have offered. */
    public long offeredBytes;
    /** Whether appenders send commands only rarely, and otherwise just keep their sessions alive. */
    public boolean areRare;
    /** Whether appenders with wide windows send short bursts, so that their commands alternate in the log. */
    public boolean areInterleaved;

    SimClients(final SimCluster cluster)
    {
        this.cluster = cluster;
        options = cluster.options;
        events = cluster.events;
        order = cluster.order;
        checker = new ClientChecker(order);
        positions = new SimPositions(cluster);
        owners = new SimOwners(cluster);
        releases = new SimReleases(cluster);
        for (int i = 0; i < options.clients().appenders(); i++)
        {
            appenders.add(new SimClient(i, this, new SimRandom(options.seed(), "client" + i)));
        }
        for (int i = 0; i < options.clients().subscribers(); i++)
        {
            subscribers.add(new SimSubscriber(i, this, new SimRandom(options.seed(), "subscriber" + i)));
        }
        all.addAll(appenders);
        all.addAll(subscribers);
    }

    public ClientTimes times()
    {
        return options.clientTimes();
    }

    public SimLinks newLinks(final SimRandom random)
    {
        return new SimLinks(this, random, cluster.nodes.newConnectionId());
    }

    /** Returns a new id for a producer instance. A producer gets a new id each time it starts. */
    public long newInstance()
    {
        return ++instances;
    }

    void inject(final Fault fault)
    {
        final SimParticipant who = all.get((fault.other() & 0xffff) % all.size());
        final List<SimLink> links = who.linksTo(fault.member());
        switch (fault.kind())
        {
            case CLIENT_CUT -> links.forEach(link ->
            {
                link.cut();
                events.after(fault.amount(), link::heal);
            });
            case CLIENT_LOSS -> links.forEach(link -> link.loseSilently(1 + (fault.other() >>> 16) % 7));
            case CLIENT_PAUSE -> who.pause(fault.amount());
            default -> who.crash();
        }
    }

    public void add(final SimParticipant client)
    {
        all.add(client);
    }

    /** Keeps applications from releasing commands for truncation. */
    public void releaseNothing()
    {
        releases.finish();
    }

    void restore()
    {
        checker.restore();
        all.forEach(SimParticipant::restore);
    }

    public void finish()
    {
        positions.finish();
        owners.finish();
        releases.finish();
        all.forEach(SimParticipant::finish);
    }

    public void leave()
    {
        appenders.forEach(SimPolled::leave);
        subscribers.forEach(SimPolled::leave);
    }

    public boolean isSatisfied()
    {
        return appenders.stream().allMatch(SimClient::isIdle) &&
            subscribers.stream().allMatch(SimSubscriber::isAtEnd) &&
            all.stream().allMatch(SimParticipant::isSatisfied);
    }

    /** A measure of the subscribers' progress, which grows as they read. */
    public long commandsRead()
    {
        return subscribers.stream().mapToLong(SimSubscriber::commandsRead).sum();
    }

    /** The number of sessions that ended without their client closing them. */
    public long sessionsLost()
    {
        return appenders.stream().mapToLong(SimClient::sessionsLost).sum();
    }

    /** Checks, after a long quiet period, that members keep no connections or subscriptions of dead clients. */
    public void checkForgotten(final List<ClientSide> sides)
    {
        long feeds = 0;
        for (final ClientSide side : sides)
        {
            final long living = writers() + readers() +
                subscribers.stream().filter(SimSubscriber::isNamed).count();
            Violation.check(side.connectionCount() <= living, "B3",
                "a member has {} connections, but only {} live clients need one", side.connectionCount(), living);
            feeds += side.feedCount();
        }
        Violation.check(feeds <= readers(), "B3",
            "the members have {} feeds, but there are only {} subscribers", feeds, readers());
    }

    /** Checks, after a long quiet period under one leader, that only live clients have open sessions. */
    public void checkSessions(final long openSessions)
    {
        Violation.check(openSessions <= writers(), "B3", "{} sessions are open, but there are only {} appenders",
            openSessions, writers());
    }

    private long writers()
    {
        return all.stream().filter(SimParticipant::keepsSession).count();
    }

    private long readers()
    {
        return all.stream().filter(SimParticipant::keepsFeed).count();
    }

    public void checkEnd()
    {
        appenders.forEach(client -> client.acknowledged
            .forEach(done -> order.onAcknowledged(done[0], done[1])));
        checker.checkOrder();
    }

    String describe()
    {
        return Stream.of(
            appenders.stream().filter(client -> !client.isIdle()).map(SimClient::describe),
            subscribers.stream().filter(subscriber -> !subscriber.isAtEnd()).map(SimSubscriber::describe),
            all.stream().filter(client -> client instanceof SimApplication && !client.isSatisfied())
                .map(client -> ((SimApplication)client).describe()))
            .flatMap(texts -> texts).map(text -> "; " + text).collect(Collectors.joining());
    }
}
