// SPDX-License-Identifier: Apache-2.0
package io.synod.scripts;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.synod.feed.FeedTable;
import io.synod.feed.Selection;
import io.synod.protocol.AppendRequest;
import io.synod.protocol.BatchDescriptor;
import io.synod.protocol.CommandList;
import io.synod.protocol.Entry;
import io.synod.quorum.Membership;
import io.synod.replica.Replica;
import io.synod.replica.ReplicaConfig;
import io.synod.server.ClientService;
import io.synod.server.DeskConfig;
import io.synod.server.Feeds;
import io.synod.server.MemberServices;
import io.synod.server.ResponseLinks;
import io.synod.simulator.mutant.TestScript;
import io.synod.testkit.DirectCluster;
import io.synod.transport.client.BatchCursor;
import io.synod.transport.client.CommandsOutbox;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.client.ReplyOutbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** An atomic append whose empty commands would not fit an entry with a header each. */
public final class PackedBatchTest implements ResponseLinks, MemberServices
{
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long CLIENT = 1;
    private static final int CLIENT_VERSION = 7;
    private static final int PREVIOUS_CLIENT_VERSION = 6;
    private static final int COUNT = 100_000;
    /** So each group of empty commands ends with one that shares no header. */
    private static final int GROUP = 4 * 256 + 2;

    private final DirectCluster cluster = new DirectCluster(
        IntStream.range(0, 3).mapToObj(id -> ReplicaConfig.defaults(id, Membership.ofVoters(3))).toList());
    private boolean isUpgraded = true;
    private int leader;
    private ClientService service;
    private long session;
    private Selection selection;

    public static TestScript.Result run(final long seed) throws Exception
    {
        return TestScript.run(PackedBatchTest.class);
    }

    @BeforeEach
    void openSession()
    {
        cluster.run(3 * SECOND_NS);
        connect(CLIENT_VERSION);
        service.onOpenSession(CLIENT, 1);
        pass();
    }

    private void connect(final int version)
    {
        leader = cluster.leader();
        final Feeds feeds = (Feeds)Proxy.newProxyInstance(Feeds.class.getClassLoader(), new Class<?>[]{Feeds.class},
            (proxy, method, arguments) -> selection =
            method.getName().equals("subscribe") ? (Selection)arguments[3] : selection);
        service = new ClientService(replica(), new DeskConfig(1, 60 * SECOND_NS, 8, 1024, 4), this, feeds, this);
        service.work(cluster.nowNs());
        service.onConnect(CLIENT, 1, 2, "somewhere", version);
    }

    private Replica replica()
    {
        return cluster.replica(leader);
    }

    private void pass()
    {
        for (int i = 0; i < 5; i++)
        {
            service.work(cluster.nowNs());
            cluster.run(SECOND_NS / 50);
        }
    }

    private static int lengthOf(final long sequence)
    {
        return sequence % GROUP == 0 ? 3 : 0;
    }

    private static DirectBuffer commands()
    {
        final byte[][] commands = new byte[COUNT][];
        Arrays.setAll(commands, index -> new byte[lengthOf(index + 1L)]);
        return CommandList.of(commands);
    }

    private void append()
    {
        final DirectBuffer list = commands();
        service.onAppend(CLIENT, AppendRequest.of(session, 1, AppendRequest.ATOMIC, list));
        pass();
    }

    /** Returns the first batch that a client of this version is sent. */
    private Entry fed(final int version)
    {
        connect(version);
        service.onSubscribe(CLIENT, 1, 1);
        final List<Entry> sent = new ArrayList<>();
        final FeedTable feeds = new FeedTable(cluster.journal(leader)::read, Integer.MAX_VALUE, Long.MAX_VALUE);
        feeds.subscribe(CLIENT, new CommandsOutbox()
        {
            @Override
            public boolean sendCommands(final long id, final Entry entry, final int partOffset, final int partLength)
            {
                return sent.add(new Entry().kind(entry.kind()).firstSequence(entry.firstSequence())
                    .commandCount(entry.commandCount()).body(entry.buffer(), entry.offset(), entry.length())
                    .copyBody());
            }

            @Override
            public boolean sendFeedState(final long id, final long nextSequence, final int refusal)
            {
                return true;
            }
        }, 1, 1, selection);
        feeds.work(replica().decidedThrough(), 0);
        return sent.get(0);
    }

    private static BatchCursor cursorOf(final Entry entry)
    {
        return new BatchCursor().wrap(entry.buffer(), entry.offset(), entry.length(), entry.firstSequence());
    }

    private void assertHasAll(final Entry entry)
    {
        assertTrue(BatchDescriptor.isWellFormed(entry));
        final BatchCursor cursor = cursorOf(entry);
        for (long sequence = 1; sequence <= COUNT; sequence++)
        {
            assertTrue(cursor.next());
            assertEquals(List.of(sequence, sequence, session, lengthOf(sequence)),
                List.of(cursor.sequence(), cursor.requestId(), cursor.sessionId(), cursor.length()));
        }
        assertFalse(cursor.next());
    }

    @Test
    void aLaterLeaderRecognizesAResend()
    {
        append();
        cluster.cut(leader);
        cluster.run(3 * SECOND_NS);
        cluster.mend(leader);
        cluster.run(SECOND_NS);
        connect(CLIENT_VERSION);

        append();

        assertEquals(COUNT, replica().decidedSequence());
        assertEquals(COUNT, replica().sessions().lookUp(session, COUNT));
        assertHasAll(fed(CLIENT_VERSION));
    }

    @Test
    void nothingIsPackedBeforeAllMembersAreUpgraded()
    {
        isUpgraded = false;
        append();
        assertEquals(0, replica().decidedSequence());
    }

    @Test
    void noOtherCommandJoinsTheEntry()
    {
        final DirectBuffer list = commands();
        replica().offerPacked(AppendRequest.of(session, 1, AppendRequest.ATOMIC, list));
        replica().offer(session, COUNT + 1, new UnsafeBuffer(new byte[1]), 0, 1);
        pass();

        assertEquals(COUNT + 1, replica().decidedSequence());
        assertHasAll(fed(CLIENT_VERSION));
    }

    @Test
    void aClientOfThePreviousReleaseGetsAHeaderForEachCommand()
    {
        append();
        assertTrue(BatchDescriptor.isPacked(fed(CLIENT_VERSION)));

        final Entry unpacked = fed(PREVIOUS_CLIENT_VERSION);

        assertFalse(BatchDescriptor.isPacked(unpacked));
        assertHasAll(unpacked);
    }

    @Test
    void aReaderStartsAnywhereAndTakesEmptyCommandsInRuns()
    {
        append();
        final BatchCursor cursor = cursorOf(fed(CLIENT_VERSION)).skipTo(300);
        long next = 300;
        while (cursor.next())
        {
            assertEquals(List.of(next, lengthOf(next)), List.of(cursor.sequence(), cursor.length()));
            if (cursor.length() == 0)
            {
                final int count = cursor.emptyRun(100);
                cursor.passEmpty(count);
                next += count - 1;
                assertEquals(List.of(next, 0), List.of(cursor.requestId(), lengthOf(next)));
            }
            next++;
        }
        assertEquals(COUNT + 1, next);
    }

    @Override
    public void fill(final MemberStatus status)
    {
        // Nobody asks.
    }

    @Override
    public boolean allowsPacking()
    {
        return isUpgraded;
    }

    @Override
    public ReplyOutbox open(
        final long connectionId, final int repliesStreamId, final int commandsStreamId, final String responseChannel,
        final int version)
    {
        return (ReplyOutbox)Proxy.newProxyInstance(
            ReplyOutbox.class.getClassLoader(), new Class<?>[]{ReplyOutbox.class}, (proxy, method, arguments) ->
            {
                session = method.getName().equals("sendSessionOpened") ? (long)arguments[1] : session;
                return true;
            });
    }

    @Override
    public boolean isFailed(final long connectionId)
    {
        return false;
    }

    @Override
    public void close(final long connectionId)
    {
        // There is no channel.
    }
}
