// SPDX-License-Identifier: Apache-2.0
package io.synod.feed;

import java.util.ArrayList;
import java.util.List;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import io.synod.protocol.Entry;
import io.synod.protocol.EntryKind;
import io.synod.transport.client.CommandsOutbox;
import io.synod.transport.client.Refusals;
import io.synod.transport.client.SubscriptionCredit;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Subscriptions of two clients, of a log without entries. */
final class FeedTableTest
{
    private final List<Long> refused = new ArrayList<>();
    private final FeedTable feeds = new FeedTable((slot, into) -> false, 1024, 1_000_000L);

    private final CommandsOutbox outbox = new CommandsOutbox()
    {
        @Override
        public boolean sendCommands(
            final long subscriptionId, final Entry entry, final int partOffset, final int partLength)
        {
            throw new AssertionError("there is nothing to send");
        }

        @Override
        public boolean sendFeedState(final long subscriptionId, final long nextSequence, final int refusal)
        {
            assertEquals(Refusals.SUBSCRIPTION_LIMIT, refusal);
            refused.add(subscriptionId);
            return true;
        }
    };

    @Test
    void aClientHasSoManySubscriptionsAndIsToldWhenItWantsMore()
    {
        for (long id = 1; id <= FeedTable.FEEDS_PER_CLIENT + 2; id++)
        {
            feeds.subscribe(7, outbox, id, 1);
        }
        feeds.subscribe(8, outbox, 1, 1);
        feeds.subscribe(7, outbox, 1, 5);

        assertEquals(FeedTable.FEEDS_PER_CLIENT + 1, feeds.feedCount());
        assertEquals(List.of(FeedTable.FEEDS_PER_CLIENT + 1L, FeedTable.FEEDS_PER_CLIENT + 2L), refused);
        assertEquals(2, feeds.refused());

        feeds.unsubscribe(7, 3);
        feeds.subscribe(7, outbox, FeedTable.FEEDS_PER_CLIENT + 1, 1);
        assertEquals(FeedTable.FEEDS_PER_CLIENT + 1, feeds.feedCount());
        assertEquals(2, feeds.refused());
    }

    @Test
    void aSubscriptionWithoutCreditSendsNothingNotEvenAHeartbeat()
    {
        final int length = 8 << 10;
        final UnsafeBuffer body = new UnsafeBuffer(new byte[length]);
        final FeedTable table = new FeedTable((slot, into) ->
        {
            into.slot(slot).kind(EntryKind.BATCH).firstSequence(slot).commandCount(1).body(body, 0, length);
            return true;
        }, length, 200, true);
        final List<Long> sent = new ArrayList<>();
        final CommandsOutbox counting = new CommandsOutbox()
        {
            @Override
            public boolean sendCommands(
                final long subscriptionId, final Entry entry, final int partOffset, final int partLength)
            {
                return sent.add(entry.firstSequence());
            }

            @Override
            public boolean sendFeedState(final long subscriptionId, final long nextSequence, final int refusal)
            {
                throw new AssertionError("a heartbeat hides a lost Credit");
            }
        };
        table.subscribe(7, counting, 1, 1);
        table.work(100, 1_000);
        table.work(100, 2_000);
        assertEquals(List.of(1L, 2L, 3L, 4L), sent);

        table.credit(7, 1, 6L * SubscriptionCredit.costOf(length));
        table.credit(7, 1, 0);
        table.credit(7, 2, Long.MAX_VALUE);
        table.work(100, 3_000);
        assertEquals(6, sent.size());

        table.subscribe(7, counting, 2, 7);
        table.work(100, 4_000);
        assertEquals(10, sent.size());
        assertEquals(1, table.feedCount());
    }

    /** A client may ask again as soon as it is refused. */
    @Test
    void aClientThatAsksAgainForTruncatedCommandsDoesNotSpin()
    {
        final FeedTable table = new FeedTable(new TruncatedLog().cut(0, 5), 1024, 200);
        final List<Long> told = new ArrayList<>();
        final CommandsOutbox older = new CommandsOutbox()
        {
            @Override
            public boolean sendCommands(
                final long subscriptionId, final Entry entry, final int partOffset, final int partLength)
            {
                throw new AssertionError("there is nothing to send");
            }

            @Override
            public boolean sendFeedState(final long subscriptionId, final long nextSequence, final int refusal)
            {
                assertEquals(Refusals.TRUNCATED, refusal);
                return told.add(nextSequence);
            }
        };
        for (long nowNs = 1_000; nowNs < 2_000; nowNs++)
        {
            if (table.feedCount() == 0)
            {
                table.subscribe(7, older, nowNs, 1);
            }
            table.work(TruncatedLog.SLOTS, nowNs);
        }

        assertEquals(List.of(8L, 8L, 8L, 8L, 8L), told);
    }
}
