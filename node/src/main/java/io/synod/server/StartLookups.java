// SPDX-License-Identifier: Apache-2.0
package io.synod.server;

import java.util.ArrayList;
import java.util.List;

import io.synod.feed.TimeSearch;
import io.synod.protocol.Proposal;
import io.synod.protocol.Role;
import io.synod.replica.Replica;
import io.synod.transport.client.StartFound;
import io.synod.transport.upgrade.PreviousClientSchema;

/**
 * Looks up where a subscription starts: at the end of the log, at a named subscription's saved position, or at a time.
 * The first two are linearizable reads on the leader. Any member can search for a time, on the thread that serves
 * subscriptions. A connection has one lookup at a time. A client repeats its request until it has the result, so a
 * lookup that cannot be completed is simply dropped.
 */
final class StartLookups
{
    /** One client's request. */
    private static final class Lookup
    {
        private final Connection connection;
        private final long nonce;
        private final String name;
        /** The search for a time; null if the client asks for the end of the log. */
        private final TimeSearch search;
        /** The number of the linearizable read, which began at {@link #ballot}; 0 until it has begun. */
        private long read;
        private long slot;
        private long ballot;

        private Lookup(final Connection connection, final long nonce, final String name, final TimeSearch search)
        {
            this.connection = connection;
            this.nonce = nonce;
            this.name = name;
            this.search = search;
        }
    }

    private final Replica replica;
    private final ConnectionTable connections;
    private final PositionReplies positions;
    private final Feeds feeds;
    private final List<Lookup> pending = new ArrayList<>();

    StartLookups(
        final Replica replica, final ConnectionTable connections, final PositionReplies positions, final Feeds feeds)
    {
        this.replica = replica;
        this.connections = connections;
        this.positions = positions;
        this.feeds = feeds;
    }

    void onRequest(final Connection connection, final long nonce, final long timeNs, final String name)
    {
        if (PreviousClientSchema.is(connection.version))
        {
            // Without an early response, such a client concludes that this member does not know the request.
            connection.answers.sendStartFound(nonce, StartFound.PENDING);
        }
        if (pending.stream().noneMatch(lookup -> lookup.connection == connection))
        {
            final TimeSearch search = timeNs == StartFound.END_OF_LOG ? null : new TimeSearch(timeNs);
            pending.add(new Lookup(connection, nonce, name, search));
            if (search != null)
            {
                feeds.search(search);
            }
        }
    }

    int work()
    {
        int workCount = 0;
        for (int i = pending.size() - 1; i >= 0; i--)
        {
            final Lookup lookup = pending.get(i);
            if (lookup.search == null && lookup.read == 0)
            {
                workCount += beginRead(lookup);
            }
            if (connections.find(lookup.connection.connectionId) != lookup.connection ||
                (lookup.search == null ? finishRead(lookup) : finishSearch(lookup)))
            {
                pending.remove(i);
                workCount++;
            }
        }
        return workCount;
    }

    boolean isPending()
    {
        return !pending.isEmpty();
    }

    private int beginRead(final Lookup lookup)
    {
        final long read = replica.reads().start();
        lookup.ballot = replica.leaderBallot();
        if (read == Proposal.WINDOW_FULL || read == Proposal.NOT_LEADER)
        {
            return 0;
        }
        lookup.read = read;
        lookup.slot = replica.reads().slot();
        return 1;
    }

    private boolean finishRead(final Lookup lookup)
    {
        if (replica.role() != Role.LEADER || replica.leaderBallot() != lookup.ballot)
        {
            return true;
        }
        final boolean isConfirmed = lookup.read != 0 && replica.reads().isReady(lookup.read, lookup.slot);
        if (isConfirmed)
        {
            lookup.connection.answers.sendStartFound(
                lookup.nonce, new StartFound(replica.decidedSequence() + 1, positions.nextSequence(lookup.name)));
        }
        return isConfirmed;
    }

    private static boolean finishSearch(final Lookup lookup)
    {
        final long sequence = lookup.search.result();
        if (sequence != 0)
        {
            lookup.connection.answers.sendStartFound(lookup.nonce, new StartFound(sequence, 0));
        }
        return sequence != 0;
    }
}
