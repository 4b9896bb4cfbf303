// SPDX-License-Identifier: Apache-2.0
package io.synod.applier;

import java.util.List;

import org.junit.jupiter.api.Test;

import io.synod.memory.MemoryRecord;
import io.synod.protocol.Role;
import io.synod.quorum.Membership;
import io.synod.replica.ReplicaConfig;
import io.synod.testkit.DirectCluster;
import io.synod.transport.MemberIdentity;
import io.synod.transport.PeerIdentity;
import io.synod.transport.aeron.Sleeper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What a timer that waits for time makes of the log, at a member that leads alone. */
final class MachineBridgeTest
{
    private static final long MILLISECOND_NS = 1_000_000L;

    private final DirectCluster cluster =
        new DirectCluster(List.of(ReplicaConfig.defaults(0, Membership.ofVoters(1))));
    private final ApplierMailbox mailbox = new ApplierMailbox(problem ->
    {
        throw new AssertionError(problem);
    }, new Sleeper());

    private MachineBridge host()
    {
        final long[] digests = new long[PeerIdentity.DIGESTS_LENGTH];
        digests[0] = 5;
        // No peers and no clients.
        return new MachineBridge(
            mailbox, cluster.replica(0), null, new PeerIdentity(new MemberIdentity(7, 0, 0), 1, 1, digests), null,
            peer -> -1, () -> true, () -> false);
    }

    private void work(final MachineBridge host, final int milliseconds)
    {
        for (int i = 0; i < milliseconds; i++)
        {
            host.work(cluster.nowNs());
            cluster.run(MILLISECOND_NS);
        }
    }

    private long accepts()
    {
        return cluster.journal(0).records().stream()
            .filter(record -> record.type() == MemoryRecord.Type.ACCEPT)
            .count();
    }

    @Test
    void oneTickAtATimeGoesIntoTheLog()
    {
        // given
        cluster.run(1000 * MILLISECOND_NS);
        assertEquals(Role.LEADER, cluster.replica(0).role());
        final MachineBridge host = host();
        final long before = accepts();

        // when: a timer is due, and nothing is decided
        cluster.stallDisk(0);
        mailbox.outbox().awaitTime(cluster.nowNs());
        work(host, 200);

        // then
        assertEquals(before + 1, accepts());

        // when: it is decided, but there is another timer
        cluster.goOnWithDisk(0);
        work(host, 50);

        // then
        final long ticks = accepts() - before;
        assertTrue(ticks > 1 && ticks <= 7, "ticks: " + ticks);
    }
}
