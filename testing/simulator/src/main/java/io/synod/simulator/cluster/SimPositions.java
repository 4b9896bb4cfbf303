// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.protocol.SubscriptionDescriptor;

/** Moves and removes the saved positions of named subscriptions, by calling the leader directly. */
final class SimPositions extends SimRoutine
{
    private static final int NAMES = 3;
    private static final int MAX_STEP = 30;

    private final UnsafeBuffer name = new UnsafeBuffer(new byte[1]);
    private final long[] positions = new long[NAMES];

    SimPositions(final SimCluster cluster)
    {
        super(cluster, "positions");
        if (random.chance(0.5))
        {
            repeat(2 * options.timing().heartbeatIntervalNs(), this::moveOne);
        }
    }

    private void moveOne()
    {
        final int i = random.between(0, NAMES - 1);
        final boolean isRemoved = random.chance(0.02);
        positions[i] = isRemoved ? SubscriptionDescriptor.REMOVED : positions[i] + random.between(0, MAX_STEP);
        members.forEach(member -> member.input(() -> save(member, i)));
    }

    private void save(final SimMember member, final int i)
    {
        name.putByte(0, (byte)('a' + i));
        // A position beyond the end of the log is refused. Continue from the end in that case.
        if (member.replica().savePosition(name, 0, 1, positions[i]) < 0)
        {
            positions[i] = Math.min(positions[i], member.replica().decidedSequence() + 1);
        }
    }
}
