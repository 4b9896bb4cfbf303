// SPDX-License-Identifier: Apache-2.0
package io.synod.server;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;

import io.synod.feed.Selection;
import io.synod.feed.TimeSearch;
import io.synod.transport.client.BackupKind;
import io.synod.transport.client.ReplyOutbox;

/** The response channels to clients; there are no subscriptions. */
final class Wires implements ResponseLinks, Feeds
{
    final List<Long> closed = new ArrayList<>();
    int opened;
    boolean areFailed;
    boolean isNamedLog;
    NodeClients nodeClients = new NodeClients();
    Runnable onClose;
    private final LongFunction<ReplyOutbox> clients;

    Wires(final LongFunction<ReplyOutbox> clients)
    {
        this.clients = clients;
    }

    @Override
    public ReplyOutbox open(
        final long connectionId, final int repliesStreamId, final int commandsStreamId, final String channel,
        final int version)
    {
        opened++;
        return clients.apply(connectionId);
    }

    @Override
    public boolean isNamedLog()
    {
        return isNamedLog;
    }

    @Override
    public NodeClients clients()
    {
        return nodeClients;
    }

    @Override
    public void onClose(final Runnable action)
    {
        onClose = action;
    }

    @Override
    public boolean isFailed(final long connectionId)
    {
        return areFailed;
    }

    @Override
    public void close(final long connectionId)
    {
        closed.add(connectionId);
    }

    @Override
    public void subscribe(
        final long connectionId, final long subscriptionId, final long fromSequence, final Selection selection)
    {
        throw new AssertionError("nobody subscribes");
    }

    @Override
    public void search(final TimeSearch search)
    {
        search.run((slot, into) -> false, 0);
    }

    @Override
    public void unsubscribe(final long connectionId, final long subscriptionId)
    {
        throw new AssertionError("nobody subscribes");
    }

    @Override
    public void backUp(
        final long connectionId, final BackupKind kind, final long backupId, final long leastSlot,
        final long bytesPerSecond)
    {
        throw new AssertionError("nobody wants a backup");
    }
}
