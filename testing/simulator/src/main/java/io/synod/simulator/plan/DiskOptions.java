// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.plan;

import io.synod.journal.Durability;
import io.synod.protocol.MemberSet;
import io.synod.quorum.Membership;

/**
 * The disk settings of a simulated run, chosen at random from its seed.
 *
 * @param segmentLength    bytes per journal file.
 * @param durability       the journals' durability. With {@code WRITTEN}, processes crash, but power never fails.
 * @param rotten           bit set of the members whose disks corrupt durable data. The others still form a quorum.
 * @param rots             number of such corruptions.
 * @param keptLength       bytes of the log that are retained; {@code Long.MAX_VALUE} if it is never truncated.
 * @param snapshotInterval bytes of the log between two snapshots.
 * @param heldLength       the most bytes of the log that are retained for the sake of named subscriptions.
 * @param size             bytes of each disk; {@code Long.MAX_VALUE} if only injected faults make it full.
 */
public record DiskOptions(
    int segmentLength, Durability durability, long rotten, int rots, long keptLength, long snapshotInterval,
    long heldLength, long size)
{
    /** Disks of unlimited size, which only injected faults make full. */
    public DiskOptions(
        final int segmentLength, final Durability durability, final long rotten, final int rots, final long keptLength,
        final long snapshotInterval, final long heldLength)
    {
        this(segmentLength, durability, rotten, rots, keptLength, snapshotInterval, heldLength, Long.MAX_VALUE);
    }

    static DiskOptions draw(final SimRandom random, final Membership membership)
    {
        final int voters = membership.quorum().memberCount();
        final int spare = voters - membership.quorum().both();
        final boolean isRotten = spare > 0 && random.chance(0.4);
        long rotten = 0;
        while (isRotten && MemberSet.size(rotten) < random.between(1, spare))
        {
            rotten |= MemberSet.of(random.between(0, voters - 1));
        }
        final int segmentLength = random.pick(4096, 8192, 16384);
        return new DiskOptions(
            segmentLength,
            random.chance(0.2) ? Durability.WRITTEN : Durability.FLUSHED,
            rotten,
            rotten == 0 ? 0 : random.between(1, 6),
            random.chance(0.6) ? (long)segmentLength * random.pick(0, 0, 1, 4) : Long.MAX_VALUE,
            segmentLength / 4L * random.pick(1, 2, 4, 8),
            random.chance(0.5) ? segmentLength * 2L : Long.MAX_VALUE);
    }

    public DiskOptions withoutRot()
    {
        return new DiskOptions(
            segmentLength, durability, 0, 0, keptLength, snapshotInterval, heldLength, size);
    }

    public boolean isLimited()
    {
        return size != Long.MAX_VALUE;
    }
}
