// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;
import java.util.stream.LongStream;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

import io.synod.simulator.cluster.SimReport;
import io.synod.simulator.run.HostsRun;
import io.synod.simulator.run.ManyLogsRun;
import io.synod.simulator.run.SuspensionRun;
import io.synod.testkit.LongForm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

/** Each mutant undoes the fix of a defect in a node's own code, which only real processes used to show. */
@Tag("mutants-log")
@Tag("once")
@Tag("slow")
class HostMutantTest
{
    private static final String GATE = "member/peers/PeerGate.java";

    private static final List<Mutant> OF_HOSTS = List.of(
        Mutant.of("A journal that has gone back votes before its peers have checked it", "N1",
            "member/HistoryWatch.java", "member.life() == 1", "member.life() > 0"),
        Mutant.of("A directory that has gone back passes the gate", "N1",
            GATE, "records.check(peer, state.recordedMark);", ""),
        Mutant.of("An empty mount point passes for a new disk", "N2",
            GATE, "volume.checkPredecessor(peer, state.recordedVolume);", ""),
        Mutant.of("Quick restarts on an empty mount point add up to a replacement", "N2",
            "member/MemberHost.java", "nanoTime() + DataVolume.CHECK_NS;", "nanoTime();"),
        Mutant.of("A member that has not been heard counts as upgraded", "N3",
            GATE, "records.versionOf(peer) : 0;", "records.versionOf(peer) : FeatureLevel.CURRENT;"));

    private static final Mutant NO_GRACE = Mutant.of("The main log gets no grace in an overload", "V12",
        "process/DutyCycle.java", "main.useGraceOf(named.pulses());", "");

    private static final Mutant NO_WALL_CLOCK = Mutant.of("A read lease survives a suspension", "I18",
        "member/ReplicaState.java", "if (config.readLeaseNs() > 0)", "if (config.readLeaseNs() < 0)");

    @Test
    void seedsFindNothingAndRepeatExactly()
    {
        final List<SimReport> reports =
            LongStream.rangeClosed(1, LongForm.count(4, 100)).mapToObj(HostsRun::run).toList();
        reports.forEach(report -> assertNull(report.failure(), "seed " + report.seed()));
        assertEquals(reports.get(0), HostsRun.run(1));
    }

    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(), MutantGroup.of(HostsRun.class, OF_HOSTS, 200),
            MutantGroup.of(ManyLogsRun.class, List.of(NO_GRACE), 200),
            MutantGroup.of(SuspensionRun.class, List.of(NO_WALL_CLOCK), 1));
    }
}
