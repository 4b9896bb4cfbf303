// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.workload;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

import io.synod.ReplicatedStateMachine;
import io.synod.protocol.MemberSet;
import io.synod.simulator.check.Violation;
import io.synod.simulator.cluster.MachineSource;

/** The code that each member of a {@code VersionsRun} has, and the checks of what its state machine is given. */
public final class VersionedMachines implements MachineSource
{
    /** A build of the state machine. Builds with different variants define their version differently. */
    public record Build(int version, int variant)
    {
    }

    public final Build[] builds;

    /** The members with the option {@code machineVersions=manual}. */
    public long manual = MemberSet.EMPTY;

    /** The newest version that an operator has asked to activate. */
    public int ordered;

    /** The newest version that any member has activated. */
    public int activated;

    /** The first broken invariant. It is not thrown, because the applier would blame the state machine. */
    private Violation violation;
    private final Machine[] machines;
    private final Map<Long, Integer> versionOfCommand = new HashMap<>();

    public VersionedMachines(final int count)
    {
        builds = new Build[count];
        machines = new Machine[count];
        Arrays.fill(builds, new Build(1, 0));
    }

    @Override
    public ReplicatedStateMachine newMachine(final int memberId)
    {
        machines[memberId] = new Machine(builds[memberId]);
        return machines[memberId];
    }

    @Override
    public boolean isActivationAutomatic(final int memberId)
    {
        return !MemberSet.contains(manual, memberId);
    }

    public boolean isActiveEverywhere(final int version)
    {
        return Stream.of(machines).allMatch(machine -> machine.active() == version);
    }

    public void throwViolation()
    {
        if (violation != null)
        {
            throw violation;
        }
    }

    private void check(final boolean holds, final String invariant, final String what)
    {
        if (!holds && violation == null)
        {
            violation = new Violation(invariant, what + "; builds " + Arrays.toString(builds));
        }
    }

    private final class Machine extends VersionedHash
    {
        private final Build build;

        private Machine(final Build build)
        {
            super(build.version());
            this.build = build;
        }

        @Override
        public byte[] schema()
        {
            return new byte[] {(byte)build.variant()};
        }

        @Override
        public void onActivation(final int version, final byte[] schema, final long timeNs)
        {
            check(version <= build.version(), "U6", "a member activates a version that its code lacks");
            if (version > activated)
            {
                check(Stream.of(builds).allMatch(new Build(version, schema[0])::equals), "U2",
                    "version " + version + " is activated while a member has other code");
                check(activated == 0 || manual == MemberSet.EMPTY || version <= ordered, "U5",
                    "version " + version + " is activated without an operator");
                activated = version;
            }
        }

        @Override
        public void onVersion(final int version)
        {
            check(version <= build.version(), "U6", "a member runs a version that its code lacks");
            super.onVersion(version);
        }

        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            check(versionOfCommand.computeIfAbsent(command.sequence(), sequence -> active()) == active(), "U1",
                "members apply a command with different versions");
            check(active() > 0, "U4", "a command precedes the first activation");
            super.onCommand(command, reply);
        }
    }
}
