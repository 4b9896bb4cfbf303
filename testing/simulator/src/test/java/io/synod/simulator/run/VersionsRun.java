// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.run;

import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;

import io.synod.StateMachineFault;
import io.synod.protocol.MemberSet;
import io.synod.simulator.check.Violation;
import io.synod.simulator.cluster.FaultInjector;
import io.synod.simulator.cluster.SimCluster;
import io.synod.simulator.cluster.SimMember;
import io.synod.simulator.cluster.SimReport;
import io.synod.simulator.plan.Fault;
import io.synod.simulator.plan.MachinePlan;
import io.synod.simulator.plan.MachineSettings;
import io.synod.simulator.plan.SimRandom;
import io.synod.simulator.workload.SimProber;
import io.synod.simulator.workload.VersionedMachines;

/**
 * A run in which the members are upgraded several times, under load. The first upgrades happen during crashes and
 * network faults. The later ones include a rollback, a different build, or manual activation. The invariants {@code U1}
 * to {@code U6} are in {@code docs/internals/machine-versions.md}.
 */
public final class VersionsRun
{
    private static final long SECOND_NS = 1_000_000_000L;

    /** Longer than two rounds of polls. */
    private static final long ROUNDS_NS = 5 * SECOND_NS / 2;
    private static final long LIMIT_NS = 15 * SECOND_NS;

    private final SimRandom random;
    private final MachinePlan plan;
    private final VersionedMachines machines;
    private final SimCluster cluster;
    private final SimProber client;
    private final long all;
    private int version = 1;

    private VersionsRun(final long seed)
    {
        random = new SimRandom(seed, "versions");
        final int size = random.pick(3, 3, 5);
        all = MemberSet.ofFirst(size);
        plan = new MachinePlan(seed, new MachineSettings(size, true, true, true, false, true), Long.BYTES,
            List.of(Collections.emptyList()), List.of(), 0);
        machines = new VersionedMachines(size);
        machines.manual = random.chance(0.3) ? all : MemberSet.EMPTY;
        cluster = new SimCluster(plan.options(), machines, null);
        client = new SimProber(cluster.clients, new SimRandom(seed, "prober"));
    }

    public static SimReport run(final long seed)
    {
        final VersionsRun run = new VersionsRun(seed);
        return run.cluster.report(SimRun.failureOf(run::play));
    }

    private void play()
    {
        sendFirstCommand();
        upgradeDuringFaults();
        for (int episode = 0; episode < 2; episode++)
        {
            version += random.between(1, 2);
            client.load = random.pick(List.of(SimProber.Load.COMMANDS, SimProber.Load.NONE));
            switch (random.between(0, 2))
            {
                case 0 -> upgradeWithRollback();
                case 1 -> upgradeWithOtherBuild();
                default -> upgradeManually();
            }
            awaitActivation();
        }
        rollBackTooLate();
    }

    /** In some runs, one member is down until the first command has been answered. */
    private void sendFirstCommand()
    {
        final SimMember absent = random.pick(cluster.members);
        if (random.chance(0.5))
        {
            absent.crash(2 * LIMIT_NS);
        }
        client.load = SimProber.Load.COMMANDS;
        await("U4", "the first command is not answered", () -> client.answers > 0);
        absent.start();
    }

    private void upgradeDuringFaults()
    {
        final FaultInjector injector = new FaultInjector(cluster);
        plan.faults().forEach(fault -> cluster.events.after(fault.timeNs(), () -> injector.inject(fault)));
        final long endNs = cluster.events.nowNs() + SECOND_NS +
            Math.max(cluster.options.safetyNs(), plan.faults().stream().mapToLong(Fault::timeNs).max().orElse(0));
        machines.manual = MemberSet.EMPTY;
        version++;
        for (final SimMember member : cluster.members)
        {
            runFor(random.between(0, cluster.options.safetyNs() / cluster.members.size()));
            deploy(member, version, 0);
        }
        runFor(endNs - cluster.events.nowNs());
        cluster.network.calm(all);
        cluster.members.forEach(SimMember::mend);
        cluster.clients.finish();
        awaitActivation();
    }

    /** A member that has reported the new version goes down, to return with the old code. */
    private void upgradeWithRollback()
    {
        final SimMember last = random.pick(cluster.members);
        final VersionedMachines.Build old = machines.builds[last.memberId];
        deployExcept(last);
        final SimMember rolledBack = random.pick(cluster.members.stream()
            .filter(member -> member.memberId != last.memberId && !member.leads()).toList());
        machines.builds[rolledBack.memberId] = old;
        rolledBack.crash(3 * ROUNDS_NS);
        runFor(ROUNDS_NS);
        deploy(last, version, 0);
        runFor(3 * ROUNDS_NS);
        deploy(rolledBack, version, 0);
    }

    private void upgradeWithOtherBuild()
    {
        final SimMember odd = random.pick(cluster.members);
        deploy(odd, version, 1);
        deployExcept(odd);
        deploy(odd, version, 0);
    }

    private void upgradeManually()
    {
        final SimMember careful = random.pick(cluster.members);
        machines.manual = MemberSet.of(careful.memberId);
        deploy(careful, version, 0);
        deployExcept(careful);
        machines.ordered = version;
        await("U3", "an operator cannot activate version " + version, () ->
        {
            cluster.leader().ifPresent(leader -> leader.input(leader.parts.services::activateVersions));
            return machines.activated == version;
        });
        // Let the order expire, so that it does not apply to the next version.
        runFor(ROUNDS_NS);
        machines.manual = MemberSet.EMPTY;
        deploy(careful, version, 0);
    }

    private void rollBackTooLate()
    {
        deploy(random.pick(cluster.members), version - 1, 0);
        try
        {
            runFor(LIMIT_NS);
        }
        catch (final StateMachineFault fault)
        {
            Violation.check(fault.getCause() == null, "U6",
                "a state machine was called although its code is older than the active version: " + fault.getMessage());
            return;
        }
        throw new Violation("U6", "a member runs with code that is older than the active version");
    }

    private void deployExcept(final SimMember other)
    {
        cluster.members.stream().filter(member -> member.memberId != other.memberId).forEach(member ->
        {
            deploy(member, version, 0);
            runFor(random.between(0, SECOND_NS / 2));
        });
        runFor(SECOND_NS + ROUNDS_NS);
    }

    private void deploy(final SimMember member, final int newVersion, final int variant)
    {
        machines.builds[member.memberId] = new VersionedMachines.Build(newVersion, variant);
        member.crash(random.between(0, SECOND_NS / 2));
    }

    private void awaitActivation()
    {
        await("U3", "version " + version + " is not activated", () ->
            cluster.setOf(SimMember::isAlive) == all && machines.isActiveEverywhere(version));
        final long before = client.answers;
        client.load = SimProber.Load.COMMANDS;
        await("V2", "commands are not answered after an activation", () -> client.answers > before + 1);
    }

    private void await(final String invariant, final String what, final BooleanSupplier isDone)
    {
        final long endNs = cluster.events.nowNs() + LIMIT_NS;
        while (!isDone.getAsBoolean())
        {
            if (cluster.events.nowNs() >= endNs)
            {
                throw new Violation(invariant, what + "; " + cluster.describe(all));
            }
            runFor(cluster.options.timing().heartbeatIntervalNs());
        }
    }

    private void runFor(final long durationNs)
    {
        final long limitNs = cluster.events.nowNs() + durationNs;
        while (cluster.events.step(limitNs))
        {
            machines.throwViolation();
        }
    }
}
