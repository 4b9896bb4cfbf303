// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import java.util.List;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.protocol.SubscriptionDescriptor;

/** Moves and removes positions of named subscriptions directly at the leader, as any client could. */
final class SimPositions extends SimPart
{
    private static final int NAMES = 3;
    private static final int MAX_STEP = 30;

    private final List<SimMember> members;
    private final UnsafeBuffer name = new UnsafeBuffer(new byte[1]);
    private final long[] positions = new long[NAMES];
    private boolean isDone;

    SimPositions(final SimOptions options, final EventQueue events, final List<SimMember> members)
    {
        super(options, events, new SimRandom(options.seed(), "positions"));
        this.members = members;
        if (random.chance(0.5))
        {
            saveLater();
        }
    }

    private void saveLater()
    {
        events.after(random.exponential(2 * options.timing().heartbeatIntervalNs()), () ->
        {
            if (!isDone)
            {
                saveLater();
                final int i = random.between(0, NAMES - 1);
                final boolean isRemoved = random.chance(0.02);
                positions[i] = isRemoved ? SubscriptionDescriptor.REMOVED : positions[i] + random.between(0, MAX_STEP);
                members.forEach(member -> member.input(() -> save(member, i)));
            }
        });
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

    void finish()
    {
        isDone = true;
    }
}
