// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.run;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collections;
import java.util.List;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.ReplicatedStateMachine;
import io.synod.protocol.MemberSet;
import io.synod.simulator.check.Violation;
import io.synod.simulator.cluster.MachineSource;
import io.synod.simulator.cluster.SimCluster;
import io.synod.simulator.cluster.SimReport;
import io.synod.simulator.environment.CrashNow;
import io.synod.simulator.plan.MachinePlan;
import io.synod.simulator.plan.MachineSettings;
import io.synod.simulator.plan.SimRandom;
import io.synod.simulator.workload.FaultyMachine;
import io.synod.simulator.workload.SimProber;

/**
 * A run whose state machines have no digest. Members that crash and restore snapshots must not be reported. Then one
 * member gives a single wrong answer, in a busy or an idle log, and must stop.
 */
public final class AnswersRun implements MachineSource
{
    private static final int SIZE = 3;
    private static final long SECOND_NS = 1_000_000_000L;

    private final SimRandom random;
    private final MachinePlan plan;
    private final SimCluster cluster;
    private final SimProber client;
    private int victim = MemberSet.NOBODY;
    private boolean hasErred;
    private boolean hasStopped;

    private final class Counter implements ReplicatedStateMachine
    {
        private final int memberId;
        private final UnsafeBuffer answer = new UnsafeBuffer(new byte[1 + Long.BYTES]);
        private long count;

        private Counter(final int memberId)
        {
            this.memberId = memberId;
        }

        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            final boolean isWrong = memberId == victim && !hasErred;
            hasErred |= isWrong;
            answer.putLong(1, ++count);
            answer.putByte(isWrong ? random.pick(0, Long.BYTES) : 0, (byte)(isWrong ? 1 : 0));
            reply.reply(answer, 0, answer.capacity());
        }

        @Override
        public boolean needsTrialRestore()
        {
            return false;
        }

        @Override
        public Snapshot snapshot()
        {
            final long copy = count;
            return out -> new DataOutputStream(out).writeLong(copy);
        }

        @Override
        public void restore(final InputStream in) throws IOException
        {
            count = new DataInputStream(in).readLong();
        }
    }

    private AnswersRun(final long seed)
    {
        random = new SimRandom(seed, "answers");
        plan = new MachinePlan(seed, new MachineSettings(SIZE, true, true, true, false, false), Long.BYTES,
            List.of(Collections.emptyList()), List.of(), 0);
        cluster = new SimCluster(plan.options(), this, null);
        client = new SimProber(cluster.clients, new SimRandom(seed, "prober"));
    }

    public static SimReport run(final long seed)
    {
        final AnswersRun run = new AnswersRun(seed);
        return run.cluster.report(SimRun.failureOf(run::play));
    }

    @Override
    public ReplicatedStateMachine newMachine(final int memberId)
    {
        return new Counter(memberId);
    }

    @Override
    public RuntimeException onOutvoted(final int memberId, final Violation violation)
    {
        hasStopped = true;
        return memberId == victim ? new CrashNow() : violation;
    }

    private void play()
    {
        MachineFaultsRun.injectAndHeal(plan, cluster, client);
        client.load = SimProber.Load.NONE;
        // The period of every restored snapshot ends meanwhile.
        cluster.events.runFor(random.between(10 * SECOND_NS, 15 * SECOND_NS));
        victim = random.pick(0, 1, 2);
        client.order(FaultyMachine.PLAIN);
        client.load = random.pick(List.of(SimProber.Load.NONE, SimProber.Load.COMMANDS));
        for (int second = 0; !hasStopped; second++)
        {
            Violation.check(second < 10, "H3", "member {} has given another answer, and keeps running", victim);
            cluster.events.runFor(SECOND_NS);
        }
    }
}
