// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.run;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Collections;
import java.util.List;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.ReplicatedStateMachine;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Slot;
import io.synod.simulator.check.Violation;
import io.synod.simulator.cluster.SimCluster;
import io.synod.simulator.cluster.SimMember;
import io.synod.simulator.cluster.SimReport;
import io.synod.simulator.plan.MachinePlan;
import io.synod.simulator.plan.MachineSettings;
import io.synod.simulator.plan.SimRandom;
import io.synod.simulator.workload.SimProber;

/**
 * A run whose state machines have snapshots that do not restore, and no spare instance to show that. Members crash and
 * lag while many snapshots fall due. The invariant {@code H8} is in {@code docs/internals/machine-health.md}.
 */
public final class UntriedSnapshotsRun
{
    private static final int SIZE = 3;
    private static final long ALL = MemberSet.ofFirst(SIZE);
    private static final long STEP_NS = 100_000_000L;
    private static final int MAX_STEPS = 600;

    private final MachinePlan plan;
    private final SimCluster cluster;
    private final SimProber client;

    private static final class Forgetful implements ReplicatedStateMachine
    {
        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            reply.reply(new UnsafeBuffer(new byte[1]), 0, 1);
        }

        @Override
        public Snapshot snapshot()
        {
            return OutputStream::flush;
        }

        @Override
        public void restore(final InputStream in) throws IOException
        {
            throw new IOException("the snapshot is empty");
        }
    }

    private UntriedSnapshotsRun(final long seed)
    {
        plan = new MachinePlan(seed, new MachineSettings(SIZE, true, true, true, false, false), Long.BYTES,
            List.of(Collections.emptyList()), List.of(), 0);
        cluster = new SimCluster(plan.options(), memberId -> new Forgetful(), null);
        client = new SimProber(cluster.clients, new SimRandom(seed, "prober"));
    }

    public static SimReport run(final long seed)
    {
        final UntriedSnapshotsRun run = new UntriedSnapshotsRun(seed);
        return run.cluster.report(SimRun.failureOf(run::play));
    }

    private void play()
    {
        MachineFaultsRun.injectAndHeal(plan, cluster, client);
        for (int step = 0; cluster.setOf(UntriedSnapshotsRun::hasDeclinedASnapshot) != ALL; step++)
        {
            Violation.check(step < MAX_STEPS, "H8", "a member is down, or does not report its untried snapshots");
            cluster.events.runFor(STEP_NS);
        }
        cluster.events.runFor(10 * STEP_NS);
        cluster.members.forEach(member -> Violation.check(member.parts.journal.firstSlotKept() == Slot.FIRST, "H8",
            "member {} has truncated its log up to a snapshot that nobody has restored", member.memberId));
    }

    private static boolean hasDeclinedASnapshot(final SimMember member)
    {
        return member.isAlive() && member.parts.host.mailbox().snapshots().trial().absence() != null;
    }
}
