// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.plan;

import io.synod.catalog.Catalog;
import io.synod.client.catalog.CatalogEntry;
import io.synod.journal.Durability;
import io.synod.quorum.Membership;
import io.synod.role.Limits;
import io.synod.role.Timing;

/**
 * The settings that the caller of {@code WholeNodes} chooses. The seed determines the rest.
 *
 * @param nodes       the number of nodes at the start.
 * @param clients     the maximum number of clients per log.
 * @param longest     the maximum command length, a power of two. A low value makes replicas truncate their logs.
 * @param isLossy     whether the network drops, duplicates and delays messages until the run's faults end.
 * @param mayLoseLogs whether the cluster may shrink below three nodes, and disk losses may leave a log without a
 *     majority.
 */
public record NodeSettings(int nodes, int clients, int longest, boolean isLossy, boolean mayLoseLogs)
{
    private static final long MS = 1_000_000L;
    private static final int MIN_MACHINES = 6;
    private static final int SNAPSHOT_INTERVAL = 8 << 10;

    /** Draws the options of the nodes. The membership includes spare nodes, which are unused at the start. */
    public SimOptions draw(final SimRandom random)
    {
        final Timing timing = Timing.ofHeartbeat(random.between(60 * MS, 120 * MS));
        final int batchLength = 2 * longest;
        final int lossy = isLossy ? 1 : 0;
        return new SimOptions(
            // The seed's last two bits would enable priorities or continuous reads; 2 disables both.
            random.nextLong() << 2 | 2,
            Membership.ofVoters(Math.max(MIN_MACHINES, nodes + 1)),
            timing,
            new Limits(random.pick(4, 16, 64), 4L * batchLength, batchLength, longest, clients, 16,
                random.pick(4, 16), 16),
            Long.MAX_VALUE,
            lossy * random.between(0.0, 0.05),
            lossy * random.between(0.0, 0.1),
            lossy * random.between(0.0, 0.05),
            random.between(MS / 10, MS),
            lossy * random.between(0.0, 0.01),
            random.between(MS / 20, MS),
            new ClientOptions(1, 200 * MS, 2, 1, 4 * timing.leaderTimeoutNs(), clients, 1024, 64, 0, 0),
            0,
            1,
            0,
            0,
            1,
            lossy * 0.5,
            new DiskOptions(8 * batchLength, Durability.FLUSHED, 0, 0, 0, SNAPSHOT_INTERVAL, Long.MAX_VALUE),
            true);
    }

    /**
     * Returns the options of one log. {@code entry} is null for the main log, which is the only log with built-in
     * clients. If no retention limit is set, a log with a state machine keeps as little as it can, so that replicas
     * have to install snapshots. A log with neither a limit nor a state machine keeps everything.
     */
    public static SimOptions ofLog(final SimOptions nodes, final int logId, final CatalogEntry entry)
    {
        if (entry == null)
        {
            return nodes;
        }
        final boolean hasMachine = logId == Catalog.ID || entry.options().machine().isPresent();
        final long kept = entry.options().retentionBytes().orElse(hasMachine ? 0 : Long.MAX_VALUE);
        return nodes.forLog(logId, nodes.clients().none()).withDisks(new DiskOptions(
            nodes.disks().segmentLength(), Durability.FLUSHED, 0, 0, kept, SNAPSHOT_INTERVAL, Long.MAX_VALUE));
    }
}
