// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.run;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

import io.synod.simulator.application.Application;
import io.synod.simulator.application.SimProgram;
import io.synod.simulator.application.SimQuerier;
import io.synod.simulator.application.SimRollout;
import io.synod.simulator.application.SimSubmitter;
import io.synod.simulator.application.SimUser;
import io.synod.simulator.check.Violation;
import io.synod.simulator.cluster.FaultInjector;
import io.synod.simulator.cluster.SimCluster;
import io.synod.simulator.cluster.SimMember;
import io.synod.simulator.plan.MachinePlan;
import io.synod.simulator.plan.SimOptions;

/**
 * One run of a cluster whose members run state machines. Clients send commands and queries while members and links
 * fail. Then all faults are healed: every client must get its answers, every program must finish, and every member must
 * apply the whole log.
 */
public final class MachineRun
{
    private static final int LEADER_TIMEOUTS_TO_END = 200;
    /** The time that programs get to finish after the faults. It is long, because they may wait for each other. */
    private static final long PROGRAMS_TO_END_NS = 180_000_000_000L;

    private final Application application;
    private final SimOptions options;
    private final SimCluster cluster;
    private final List<SimUser> users = new ArrayList<>();
    private final List<SimProgram> programs = new ArrayList<>();

    /** Prepares a run, and starts the members. Only the faults whose numbers {@code isKept} accepts are injected. */
    public MachineRun(final MachinePlan plan, final Application application, final IntPredicate isKept)
    {
        // A member would refuse to start with limits that the application already knows to be too low.
        application.check();
        this.application = application;
        options = plan.options();
        cluster = new SimCluster(options, application, null);
        final FaultInjector injector = new FaultInjector(cluster);
        plan.faults().stream().filter(fault -> isKept.test(fault.number()))
            .forEach(fault -> cluster.events.after(fault.timeNs(), () ->
            {
                application.onFault(fault);
                injector.inject(fault);
            }));
        if (plan.settings().hasUpgrade())
        {
            new SimRollout(cluster, application).scheduleStep();
        }
        plan.commands().forEach(
            commands -> users.add(new SimSubmitter(users.size() + 1, cluster.clients, application, commands)));
        plan.queries().forEach(queries -> users.add(new SimQuerier(users.size() + 1, cluster.clients, application,
            queries, plan.settings().hasAnyConsistency())));
        for (int i = 1; i <= plan.programs(); i++)
        {
            programs.add(new SimProgram(users.size() + i, cluster.clients, application));
        }
    }

    /**
     * Runs to the end.
     *
     * @throws Violation if Synod breaks one of its own rules. Exceptions from the application propagate unchanged.
     */
    public void run()
    {
        while (cluster.events.nowNs() < options.safetyNs() && !areUsersAtEnd())
        {
            runFor(options.timing().leaderTimeoutNs());
            checkPrograms(false);
        }
        cluster.network.calm(options.membership().members());
        cluster.members.forEach(SimMember::mend);
        cluster.clients.finish();
        final long limitNs = cluster.events.nowNs() + (programs.isEmpty() ?
            LEADER_TIMEOUTS_TO_END * options.timing().leaderTimeoutNs() : PROGRAMS_TO_END_NS);
        while (!areUsersAtEnd() || !hasAppliedAll())
        {
            checkPrograms(cluster.events.nowNs() >= limitNs);
            Violation.check(cluster.events.nowNs() < limitNs, "V2", "the run did not finish in time; " + describe());
            runFor(options.timing().heartbeatIntervalNs());
        }
    }

    private void runFor(final long durationNs)
    {
        final long limitNs = cluster.events.nowNs() + durationNs;
        while (cluster.events.step(limitNs))
        {
            application.check();
        }
    }

    private boolean areUsersAtEnd()
    {
        return users.stream().allMatch(SimUser::isAtEnd) && programs.stream().allMatch(SimProgram::isAtEnd) &&
            application.isUpgraded();
    }

    /** Reports unfinished programs if they are overdue, or if all are idle and so can never finish. */
    private void checkPrograms(final boolean isOverdue)
    {
        final List<SimProgram> running = programs.stream().filter(program -> !program.isAtEnd()).toList();
        if (!running.isEmpty() && (isOverdue || running.stream().allMatch(SimProgram::isIdle)))
        {
            application.onProgramEndless(running.get(0).client, running.get(0).describe());
            application.check();
        }
    }

    private boolean hasAppliedAll()
    {
        final long decided = cluster.members.get(0).isAlive() ?
            cluster.members.get(0).replica().decidedThrough() : 0;
        return cluster.members.stream().allMatch(member -> member.isAlive() &&
            member.replica().decidedThrough() == decided && member.hasAppliedAll());
    }

    private String describe()
    {
        final StringBuilder text = new StringBuilder(cluster.describe(options.membership().members()));
        users.stream().filter(user -> !user.isAtEnd()).forEach(user -> text.append("; ").append(user.describe()));
        return text.toString();
    }

    public long nowNs()
    {
        return cluster.events.nowNs();
    }
}
