// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.application;

import java.util.List;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.AnswerHandler;
import io.synod.Appender;
import io.synod.Consistency;
import io.synod.Querier;
import io.synod.simulator.cluster.SimClients;
import io.synod.support.Buffers;

/** A client that queries the members' state machine, one query at a time. */
public final class SimQuerier extends SimUser implements AnswerHandler
{
    private final List<byte[]> queries;
    private final boolean hasAnyConsistency;
    private Querier querier;
    private int asked;
    private boolean isAsking;

    /**
     * Creates a client that sends the queries in order, skipping null ones. With {@code hasAnyConsistency}, some
     * queries allow stale answers.
     */
    public SimQuerier(
        final int id,
        final SimClients clients,
        final Application application,
        final List<byte[]> queries,
        final boolean hasAnyConsistency)
    {
        super(id, clients, application, queries.size());
        this.queries = queries;
        this.hasAnyConsistency = hasAnyConsistency;
        start();
    }

    @Override
    protected void onStart()
    {
        querier = client.log().newQuerier();
    }

    @Override
    protected void poll()
    {
        querier.poll(this);
        while (!isAsking && asked < queries.size() && application.maySend(id, asked + 1, queries.size()) && tryBegin())
        {
            final byte[] query = queries.get(asked++);
            if (query != null)
            {
                ask(query, hasAnyConsistency ? anyConsistency() : Consistency.LINEARIZABLE);
            }
        }
    }

    private void ask(final byte[] query, final Consistency consistency)
    {
        application.onQuery(id, asked, query, consistency);
        isAsking = true;
        final long queryId = querier.ask(new UnsafeBuffer(query), 0, query.length, consistency);
        if (queryId < 0)
        {
            onRefused(0, queryId);
        }
    }

    @Override
    public void onAnswer(
        final long queryId, final long sequence, final DirectBuffer buffer, final int offset, final int length)
    {
        isAsking = false;
        application.onAnswer(id, asked, sequence, Buffers.copy(buffer, offset, length));
    }

    @Override
    public void onRefused(final long queryId, final long reason)
    {
        isAsking = false;
        application.onNoAnswer(id, asked);
    }

    @Override
    protected void onCrash()
    {
        if (isAsking)
        {
            onRefused(0, Appender.CLOSED);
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
        return asked == queries.size() && !isAsking;
    }
}
