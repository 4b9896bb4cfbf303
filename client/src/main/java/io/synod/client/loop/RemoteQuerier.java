// SPDX-License-Identifier: Apache-2.0
package io.synod.client.loop;

import org.agrona.DirectBuffer;

import io.synod.AnswerHandler;
import io.synod.Consistency;
import io.synod.Querier;
import io.synod.client.ClientCore;

/** Implements {@link Querier} with a connection that is used only for queries. */
public record RemoteQuerier(RemoteAppender client) implements Querier
{
    @Override
    public long ask(final DirectBuffer query, final int offset, final int length, final Consistency consistency)
    {
        return client.ask(query, offset, length, consistency);
    }

    @Override
    public int poll(final AnswerHandler handler)
    {
        return client.poll(ClientCore.NO_COMMANDS, handler);
    }

    @Override
    public int waiting()
    {
        return client.inFlight();
    }

    @Override
    public long obstacle()
    {
        return client.obstacle();
    }

    @Override
    public void close()
    {
        client.close();
    }
}
