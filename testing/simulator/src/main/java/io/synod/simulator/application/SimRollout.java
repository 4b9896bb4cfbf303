// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.application;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.stream.IntStream;

import io.synod.protocol.MemberSet;
import io.synod.simulator.cluster.SimCluster;
import io.synod.simulator.plan.SimRandom;

/**
 * Restarts the members one by one with new code, during the first half of the fault phase. In most runs, some of them
 * are rolled back before the last one is upgraded.
 */
public final class SimRollout
{
    private static final double ROLLBACK_CHANCE = 0.7;

    private final SimCluster cluster;
    private final Application application;
    private final SimRandom random;

    /** The member that each step restarts, with the code that it did not have before. */
    private final Queue<Integer> steps = new ArrayDeque<>();
    private final long stepNs;
    private long upgraded = MemberSet.EMPTY;

    public SimRollout(final SimCluster cluster, final Application application)
    {
        this.cluster = cluster;
        this.application = application;
        random = new SimRandom(cluster.options.seed(), "rollout");
        final int size = cluster.members.size();
        final int last = random.between(0, size - 1);
        final List<Integer> others = IntStream.range(1, size).mapToObj(i -> (last + i) % size).toList();
        steps.addAll(others);
        // The last member keeps the old code meanwhile, so no version can be activated before the rollback.
        final List<Integer> rolledBack =
            others.subList(0, size > 1 && random.chance(ROLLBACK_CHANCE) ? random.between(1, size - 1) : 0);
        steps.addAll(rolledBack);
        steps.addAll(rolledBack);
        steps.add(last);
        stepNs = cluster.options.safetyNs() / (2L * steps.size());
    }

    public void scheduleStep()
    {
        cluster.events.after(random.between(stepNs / 2, 3 * stepNs / 2), this::step);
    }

    private void step()
    {
        // An upgrade of a log without commands would test nothing, and does not wait for members that are down.
        if (application.hasCommands() || cluster.events.nowNs() >= 2 * cluster.options.safetyNs())
        {
            final int memberId = steps.remove();
            upgraded ^= MemberSet.of(memberId);
            application.deploy(upgraded, steps.isEmpty());
            cluster.member(memberId).crash(random.between(0, stepNs / 2));
        }
        if (!steps.isEmpty())
        {
            scheduleStep();
        }
    }
}
