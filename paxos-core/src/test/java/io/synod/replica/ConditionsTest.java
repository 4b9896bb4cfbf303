// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import java.util.stream.IntStream;
import java.util.stream.LongStream;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.synod.protocol.AppendRequest;
import io.synod.protocol.CommandList;
import io.synod.protocol.Rejection;
import io.synod.protocol.TaggedCommand;
import io.synod.quorum.Membership;
import io.synod.testkit.DirectCluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ConditionsTest
{
    private final DirectCluster cluster = new DirectCluster(IntStream.range(0, 3)
        .mapToObj(i -> ReplicaConfig.defaults(i, Membership.ofVoters(3))).toList(), 1);
    private Replica leader;
    private long sessionId;

    @BeforeEach
    void openSession()
    {
        cluster.run(1_000_000_000L);
        leader = cluster.replica(cluster.leader());
        sessionId = leader.openSession();
    }

    private static DirectBuffer unlessAnyAfter(final long... sequences)
    {
        return CommandList.of(LongStream.of(sequences).mapToObj(sequence ->
        {
            final UnsafeBuffer command = new UnsafeBuffer(new byte[TaggedCommand.TRAILER_LENGTH]);
            TaggedCommand.putTrailer(command, 0, 0, TaggedCommand.UNLESS_ANY_AFTER, sequence);
            return command.byteArray();
        }).toArray(byte[][]::new));
    }

    private long offer(final long requestId, final long after)
    {
        final DirectBuffer list = unlessAnyAfter(after);
        return leader.offer(AppendRequest.of(sessionId, requestId, AppendRequest.TAGGED, list));
    }

    @Test
    void aRunJudgesEachCommandAgainstThoseBeforeIt()
    {
        final DirectBuffer run = unlessAnyAfter(1, 2, 1, 3);
        assertEquals(1, offer(1, 0));

        assertEquals(2, leader.offerRun(AppendRequest.of(sessionId, 2, AppendRequest.TAGGED, run), 10));
    }

    @Test
    void aRetryGetsItsFirstRejectionFromTheNextLeader()
    {
        assertEquals(1, offer(1, 0));
        final long rejection = offer(2, 0);
        assertEquals(2, offer(3, 1));
        cluster.run(1_000_000_000L);
        cluster.cut(leader.memberId());
        cluster.run(1_000_000_000L);
        leader = cluster.replica(cluster.leader());

        assertEquals(Rejection.of(Rejection.CONFLICT, 1), rejection);
        assertEquals(rejection, offer(2, 0));
    }
}
