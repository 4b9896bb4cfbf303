// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;

import io.synod.AckHandler;
import io.synod.Acknowledged;
import io.synod.Appender;
import io.synod.ProducerOptions;
import io.synod.failure.Reason;
import io.synod.protocol.Ballot;
import io.synod.protocol.CommandList;
import io.synod.protocol.Proposal;
import io.synod.session.ProducerState;
import io.synod.session.RecentSequences;
import io.synod.transport.client.ClientVersions;
import io.synod.transport.client.MemberState;
import io.synod.transport.client.SessionEnd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A producer's client, with the test in the role of the members. */
final class ProducerCoreTest implements AckHandler
{
    private static final DirectBuffer PAIR = CommandList.of(new byte[8], new byte[8]);

    private final ProducerCore producer = new ProducerCore("importer", ProducerOptions.defaults().withEpoch(5), 1);
    private final ClientCore core = new ClientCore(new Said(), ClientTimes.defaults(), Members.NOBODY, 8, 1024, 256, 0);
    private final List<Long> outcomes = new ArrayList<>();
    private long sessionId;
    private long nonce;

    ProducerCoreTest()
    {
        core.produceAs(producer);
        core.onMemberState(0, leader());
        work();
    }

    private static MemberState leader()
    {
        return new MemberState().leader(Ballot.pack(1, 0), true).limits(1, 256, 8).log(1, 0, false);
    }

    @Override
    public void onAck(final long requestId, final long sequence, final Acknowledged durability)
    {
        outcomes.add(sequence);
    }

    @Override
    public void onUnknown(final long requestId)
    {
        outcomes.add(Appender.UNKNOWN);
    }

    @Override
    public void onRefused(final long requestId, final long reason)
    {
        outcomes.add(reason);
    }

    private void work()
    {
        core.onTime(1, this, (queryId, sequence, buffer, offset, length) -> {});
        core.work();
    }

    private void open(final long... storedSequences)
    {
        final RecentSequences recent = new RecentSequences(0);
        LongStream.of(storedSequences).forEach(recent::add);
        core.onProducerOpened(0, nonce++, ++sessionId, 5, new ProducerState("importer", "", 5, 1, 0, 1, recent));
        work();
    }

    private void close(final int reason)
    {
        core.onSessionClosed(0, sessionId, reason);
        work();
    }

    private long producePair(final long firstNumber)
    {
        return core.produce(firstNumber, PAIR, 0, PAIR.capacity(), 2);
    }

    @Test
    void aDuplicateThatIsGroupedDifferentlyGetsTheSequenceOfItsFirstCommand()
    {
        open(10, 20);

        assertEquals(ProducerCore.DUPLICATE, producePair(1));
        assertEquals(10, producer.sequenceOf(1));
    }

    @Test
    void aGroupForWhichTheLeaderClosesTheSessionIsNotResentForever()
    {
        assertGroupIsTooLongAfter(SessionEnd.TOO_LONG);
    }

    @Test
    void aLeaderOfThePreviousReleaseClosesTheSessionWithoutThatReason()
    {
        core.onMemberState(0, leader().version(ClientVersions.OLDEST));
        assertGroupIsTooLongAfter(SessionEnd.CLOSED);
    }

    private void assertGroupIsTooLongAfter(final int reason)
    {
        open();
        LongStream.of(1, 3, 5).forEach(this::producePair);
        close(SessionEnd.UNKNOWN);
        open();
        assertEquals(List.of(), outcomes);

        close(reason);
        open(10, 11);

        assertEquals(List.of(10L, 11L, Appender.TOO_LONG, Appender.TOO_LONG, ProducerCore.OUT_OF_ORDER,
            ProducerCore.OUT_OF_ORDER), outcomes);
        assertTrue(producePair(3) > 0);
    }

    @Test
    void aProducerFailsIfARestoreHasLostAcknowledgedNumbers()
    {
        open(10, 11);
        producePair(3);

        close(SessionEnd.UNKNOWN);
        open(10);

        assertEquals(Reason.CLUSTER_REPLACED, producer.failure().reason());
        assertEquals(List.of(ProducerCore.FAILED, ProducerCore.FAILED), outcomes);
        assertEquals(ProducerCore.FAILED, producePair(3));
    }

    @Test
    void anEpochThatHasFallenPointsToARestore()
    {
        open();
        close(SessionEnd.UNKNOWN);

        core.onProducerOpened(0, nonce, Proposal.STALE_EPOCH, 4, null);

        assertEquals(Reason.PRODUCER_FENCED, producer.failure().reason());
        assertTrue(producer.failure().getMessage().contains("restored"), producer.failure()::getMessage);
    }
}
