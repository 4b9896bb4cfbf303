// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.application;

import java.util.List;

import io.synod.Consistency;
import io.synod.simulator.cluster.SimClients;
import io.synod.simulator.cluster.SimSession;

/** A client that queries the members' state machine, one query at a time. */
public final class SimQuerier extends SimUser
{
    private final List<byte[]> queries;
    private final boolean hasAnyConsistency;
    private int asked;

    /**
     * Creates a client that sends the queries in order, skipping null ones. With {@code hasAnyConsistency}, some
     * queries allow stale answers.
     */
    public SimQuerier(
        final int client,
        final SimClients clients,
        final Application application,
        final List<byte[]> queries,
        final boolean hasAnyConsistency)
    {
        super(client, clients, application, queries.size());
        this.queries = queries;
        this.hasAnyConsistency = hasAnyConsistency;
        start();
    }

    @Override
    public void start()
    {
        connect();
        session = new SimSession(client, clients, links, client, application);
    }

    @Override
    public void poll(final long nowNs)
    {
        session.poll(nowNs);
        while (!session.isAsking() && asked < queries.size() &&
            application.maySend(client, asked + 1, queries.size()) && tryBegin())
        {
            final byte[] query = queries.get(asked++);
            if (query != null)
            {
                final Consistency consistency = hasAnyConsistency ? anyConsistency() : Consistency.LINEARIZABLE;
                application.onQuery(client, asked, query, consistency);
                session.ask(asked, query, consistency);
            }
        }
    }

    private Consistency anyConsistency()
    {
        final long known = application.lastKnown();
        return switch (random.between(0, 2))
        {
            case 0 -> Consistency.LINEARIZABLE;
            case 1 -> Consistency.LOCAL;
            default -> known == 0 ? Consistency.LOCAL : Consistency.atLeast(known);
        };
    }

    @Override
    public boolean isAtEnd()
    {
        return asked == queries.size() && !session.isAsking();
    }
}
