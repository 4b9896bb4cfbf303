// SPDX-License-Identifier: Apache-2.0
package io.synod.client.loop;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.agrona.collections.MutableLong;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.synod.AckHandler;
import io.synod.Acknowledged;
import io.synod.Appender;
import io.synod.client.ClientCore;
import io.synod.client.Members;
import io.synod.protocol.Ballot;
import io.synod.transport.client.AckRuns;
import io.synod.transport.client.MemberState;
import io.synod.transport.client.SessionEnd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** An appender's two rings. The test plays the loop's host and the leader. */
final class RemoteAppenderTest
{
    private static final long SESSION = 7;

    private final FakeTransport transport = new FakeTransport();
    /** What happens while the application waits for the loop. */
    private Runnable whileParked = this::visit;
    private final ClientLoop loop = transport.newLoop(unused -> new LoopHost()
    {
        @Override
        public void wake()
        {
            // The test takes each step.
        }

        @Override
        public void park(final long maxNs)
        {
            whileParked.run();
        }
    });
    private final List<String> outcomes = new ArrayList<>();
    private final AckHandler handler = new AckHandler()
    {
        @Override
        public void onAck(final long requestId, final long sequence, final Acknowledged durability)
        {
            outcomes.add(requestId + " at " + sequence);
        }

        @Override
        public void onUnknown(final long requestId)
        {
            outcomes.add(requestId + " unknown");
        }

        @Override
        public void onRefused(final long requestId, final long reason)
        {
            outcomes.add(requestId + " refused " + reason);
        }
    };
    private RequestTask task;
    private ClientCore core;
    private long nonce;
    private Appender appender;

    private RemoteClient open(final LoopTask opening)
    {
        task = (RequestTask)opening;
        final ClientConnection connection = loop.connect(task, null);
        final RemoteClient client = new RemoteClient(connection, Members.NOBODY, 0);
        core = client.core();
        nonce = connection.seed();
        return client;
    }

    @BeforeEach
    void connect()
    {
        connect(RemoteAppender.Kind.APPENDER);
    }

    private void connect(final RemoteAppender.Kind kind)
    {
        transport.isConnected = true;
        appender = new RemoteAppender(new LogEndpoint(loop, null, this::open, 0), kind, closed -> {});
        visit();
        lead(64);
        core.onSessionOpened(0, nonce, SESSION);
        visit();
    }

    private void lead(final int maxCommandLength)
    {
        core.onMemberState(
            0, new MemberState().leader(Ballot.pack(1, 0), true).limits(1, maxCommandLength, 4).log(1, 0, false));
    }

    private void visit()
    {
        loop.connections.markAllReady();
        loop.doWork();
        loop.doWork();
    }

    private long offer(final int length)
    {
        return appender.offer(new UnsafeBuffer(new byte[length]), 0, length);
    }

    private void acknowledge(final long session, final long number, final long sequence)
    {
        final AckRuns runs = new AckRuns();
        runs.start(session, 1);
        runs.addRun(number, sequence, 1);
        core.onAcks(0, runs);
        visit();
    }

    @Test
    void aCommandThatHasBecomeTooLongIsRefusedInItsTurn()
    {
        assertEquals(List.of(1L, 2L, 3L), List.of(offer(8), offer(64), offer(8)));
        lead(32);
        visit();
        assertEquals(0, appender.poll(handler));

        acknowledge(SESSION, 1, 11);
        acknowledge(SESSION, 2, 12);
        appender.poll(handler);

        assertEquals(List.of("1 at 11", "2 refused " + Appender.TOO_LONG, "3 at 12"), outcomes);
        assertEquals(Appender.TOO_LONG, offer(64));
        assertEquals(0, appender.inFlight());
    }

    @Test
    void aCommandInTheRingDoesNotPassAnUnknownOutcome()
    {
        offer(8);
        visit();
        assertEquals(2, offer(8));
        core.onSessionClosed(0, SESSION, SessionEnd.UNKNOWN);
        core.onSessionOpened(0, nonce + 1, SESSION + 1);
        visit();
        assertEquals(Appender.BACK_PRESSURED, offer(8));

        appender.poll(handler);
        assertEquals(3, offer(8));
        visit();
        acknowledge(SESSION + 1, 1, 20);
        appender.poll(handler);

        assertEquals(List.of("1 unknown", "2 refused " + Appender.AFTER_GAP, "3 at 20"), outcomes);
    }

    @Test
    void closingKeepsNoResults()
    {
        final UnsafeBuffer result = new UnsafeBuffer(new byte[1 << 20]);
        final MutableLong kept = new MutableLong(-1);
        connect(RemoteAppender.Kind.SUBMITTER);
        offer(8);
        visit();
        whileParked = () ->
        {
            core.onResult(0, SESSION, 1, 11, result, 0, result.capacity());
            acknowledge(SESSION, 1, 11);
            kept.set(task.outcomes.ring.waitingBytes());
            whileParked = () ->
            {
                transport.nowNs += TimeUnit.SECONDS.toNanos(1);
                visit();
            };
        };

        appender.close();

        assertTrue(kept.get() > 0 && kept.get() < result.capacity(), kept + " bytes");
    }
}
