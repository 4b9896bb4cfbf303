// SPDX-License-Identifier: Apache-2.0
package io.synod.server;

import java.util.stream.IntStream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.synod.memory.Memberships;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Proposal;
import io.synod.quorum.Membership;
import io.synod.replica.Replica;
import io.synod.replica.ReplicaConfig;
import io.synod.session.NameReader;
import io.synod.testkit.DirectCluster;
import io.synod.transport.client.ClientVersions;
import io.synod.transport.client.MemberChange;
import io.synod.transport.client.MemberOrder;
import io.synod.transport.client.MemberStatus;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Requests for entries of the log that are no commands: what the leader tells, and when. */
final class PendingProposalTest
{
    private static final long SECOND_NS = 1_000_000_000L;
    private static final long CLIENT = 77;

    private DirectCluster cluster;
    private int leader;
    private final Told told = new Told();
    private ClientService service;
    private int changes;

    /** Tells nothing but who takes part. */
    private final class Status implements MemberServices
    {
        @Override
        public void fill(final MemberStatus status)
        {
            throw new AssertionError("nobody asks");
        }

        /** Proposes a membership with the same members, whatever is wanted. */
        @Override
        public long changeMember(final MemberOrder order)
        {
            changes++;
            final Replica replica = cluster.replica(leader);
            final Membership now = replica.view().membership();
            return replica.changeMembership(Memberships.describe(now.epoch() + 1, now.voters(), MemberSet.EMPTY));
        }
    }

    @BeforeEach
    void startsAlone()
    {
        start(1);
    }

    private void start(final int voters)
    {
        cluster = new DirectCluster(IntStream.range(0, voters)
            .mapToObj(id -> ReplicaConfig.defaults(id, Membership.ofVoters(voters))).toList());
        cluster.run(SECOND_NS);
        leader = cluster.leader();
        final Wires wires = new Wires(client -> told);
        service = new ClientService(
            cluster.replica(leader), new DeskConfig(1, 10 * SECOND_NS, 8, 1024, 4), wires, wires, new Status());
        service.onConnect(CLIENT, 1, 2, "somewhere", ClientVersions.CURRENT);
        pass();
    }

    private void pass()
    {
        for (int i = 0; i < 10; i++)
        {
            cluster.run(SECOND_NS / 100);
            service.work(cluster.nowNs());
        }
    }

    private void save(final long nonce, final String name, final long nextSequence)
    {
        service.onSavePosition(CLIENT, nonce, name, nextSequence, NameReader.NONE);
        pass();
    }

    @Test
    void aPositionIsToldWhenItIsDecided()
    {
        cluster.stallDisk(0);
        save(1, "billing", 1);
        assertEquals("", told.last("position"));

        cluster.goOnWithDisk(0);
        pass();
        assertEquals("position 1 billing 1 0", told.last("position"));
    }

    @Test
    void aRequestThatComesAgainIsProposedOnce()
    {
        cluster.stallDisk(0);
        save(1, "a", 1);
        final long slot = cluster.replica(0).view().proposedThrough();
        save(1, "a", 1);
        assertEquals(slot, cluster.replica(0).view().proposedThrough());
    }

    @Test
    void aPositionBehindTheEndOfTheLogIsNotAnswered()
    {
        save(1, "a", 2);
        assertEquals("", told.last("position"), "the client asks again until the log has got so far");
    }

    @Test
    void namesAreToldInTheirOrderAndARemovedOneNoMore()
    {
        save(1, "b", 1);
        save(2, "a", 1);
        save(3, "ab", 1);
        save(4, "ab", 0);
        assertEquals("position 4 ab 0 0", told.last("position"));

        service.onAskPosition(CLIENT, 5, "");
        assertEquals("position 5 a 1 0", told.last("position"));
        service.onAskPosition(CLIENT, 6, "a");
        assertEquals("position 6 b 1 0", told.last("position"));
        service.onAskPosition(CLIENT, 7, "b");
        assertEquals("position 7  0 0", told.last("position"));
    }

    private void admit(final long nonce)
    {
        service.onChangeMember(CLIENT, nonce, new MemberOrder(MemberChange.ADMIT, 5));
        pass();
    }

    @Test
    void aChangeOfMembersIsToldWhenItIsDecided()
    {
        cluster.stallDisk(0);
        admit(1);
        admit(1);
        assertEquals("", told.last("changed"));
        assertEquals(1, changes, "a request that comes again is the same change");

        cluster.goOnWithDisk(0);
        pass();
        assertEquals("changed 1 " + cluster.replica(0).view().currentMembership().fromSlot(), told.last("changed"));

        told.words.clear();
        admit(1);
        assertEquals("changed 1 " + cluster.replica(0).view().currentMembership().fromSlot(), told.last("changed"));
        assertEquals(1, changes, "only the reply was lost");
    }

    @Test
    void aLeaderThatLosesLeadershipDoesNotSayThatAChangeIsDecided()
    {
        start(3);
        cluster.cut(leader);
        admit(1);
        assertEquals("", told.last("changed"));

        cluster.run(5 * SECOND_NS);
        cluster.mend(leader);
        cluster.run(5 * SECOND_NS);
        pass();
        assertEquals("changed 1 " + Proposal.NOT_LEADER, told.last("changed"));
    }
}
