// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cluster;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import io.synod.diagnosis.Diagnosis;
import io.synod.diagnosis.Probes;
import io.synod.diagnosis.StatusWords;
import io.synod.diagnosis.Symptom;
import io.synod.node.ClientConfig;
import io.synod.node.ClusterAdmin;
import io.synod.node.ClusterAdmin.Answer;
import io.synod.node.ClusterAdmin.Reach;
import io.synod.transport.client.Alarm;
import io.synod.transport.client.AlarmKind;
import io.synod.transport.keys.KeyFile;

/** Prints what is wrong with a cluster, what it means and what to do. */
@Command(
    name = "doctor",
    description = {
        "Says what is wrong with a cluster, what that means and what to do.",
        "It looks twice, and finds: no leader, a member that is behind, a link that works in one direction, a disk " +
            "that stands still or will be full within 12 hours, a journal that is damaged or full, snapshots that " +
            "fail."
    },
    footer = {"", "Exit codes: 0 healthy; 1 something was found; 2 wrong usage; 3 no member is reachable."})
public final class DoctorCommand extends ToolCommand implements Callable<Integer>
{
    static final String MEANS = "   means  ";
    static final String REMEDY = "   do     ";

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Option(
        names = "--timeout",
        paramLabel = "TIME",
        converter = TimeOption.Milliseconds.class,
        description = "Waits so long for answers, as in 10s. A number without a unit is milliseconds. Default: 1s.")
    private long timeoutNs = TimeUnit.SECONDS.toNanos(1);

    @Option(
        names = "--pause",
        paramLabel = "TIME",
        converter = TimeOption.Milliseconds.class,
        description = "Waits so long between the two looks. A number without a unit is milliseconds. Default: 1s.")
    private long pauseNs = TimeUnit.SECONDS.toNanos(1);

    @Override
    public Integer call() throws InterruptedException
    {
        final List<Answer> before;
        final ClientConfig present;
        // Another client for each look: the media driver would drop one that does no work during a long pause.
        try (ClusterAdmin admin = ClusterAdmin.connect(cluster.toConfig()))
        {
            before = admin.status(Duration.ofNanos(timeoutNs));
            present = admin.config();
        }
        TimeUnit.NANOSECONDS.sleep(pauseNs);
        final List<Answer> now;
        try (ClusterAdmin admin = ClusterAdmin.connect(present))
        {
            now = admin.status(Duration.ofNanos(timeoutNs));
        }
        final PrintWriter out = out();
        final int exitCode = tell(before, now, Probes.ask(
            present.clusterName(), KeyFile.readIfNamed(present.transport().keys()), now, timeoutNs), out);
        StatusWords.tellOfKeys(present.transport().keys(), now, out);
        out.flush();
        return exitCode;
    }

    private static int tell(
        final List<Answer> before, final List<Answer> now, final Probes probes, final PrintWriter out)
    {
        if (now.stream().allMatch(answer -> answer.reach() == Reach.NOBODY) && !probes.areAnyAnswered())
        {
            out.println("no member is reachable from here:");
            now.forEach(answer -> out.println("  member " + answer.address().memberId() + " at " +
                answer.address().endpoint()));
            out.println("Either none runs, or --members names wrong addresses, or UDP does not come through, or they " +
                "have other keys than this command, or all stand still, as with disks that do not answer.");
            return Exit.UNREACHABLE;
        }
        final List<Symptom> symptoms = Diagnosis.of(before, now, probes);
        if (symptoms.isEmpty())
        {
            final Answer leader = StatusWords.leader(now);
            out.println("healthy: all " + now.size() + " members answer and hear each other, member " +
                leader.address().memberId() + " leads with ballot " +
                StatusWords.ballot(leader.status().leaderBallot) + ", all know the log up to sequence " +
                StatusWords.number(StatusWords.decidedSequence(before)) + " or further");
            tellErrors(now, out);
            return Exit.OK;
        }
        print(symptoms, out);
        tellErrors(now, out);
        return Exit.FINDING;
    }

    private static void print(final List<Symptom> symptoms, final PrintWriter out)
    {
        for (int i = 0; i < symptoms.size(); i++)
        {
            final Symptom symptom = symptoms.get(i);
            out.println(i + 1 + ". " + symptom.found());
            out.println(MEANS + symptom.means());
            out.println(REMEDY + symptom.remedy());
        }
    }

    /** A member that goes on after an error is healthy, but whoever looks for a cause wants to know. */
    private static void tellErrors(final List<Answer> now, final PrintWriter out)
    {
        for (final Answer answer : now)
        {
            final List<Alarm> alarms = answer.status() == null ? List.of() : answer.status().alarms;
            alarms.stream().filter(alarm -> alarm.kind() == AlarmKind.ERRORS).forEach(alarm -> out.println(
                "member " + answer.address().memberId() + " has logged errors, the last new one " +
                    StatusWords.duration(alarm.ageMs() / 1000) + " ago: " + alarm.cause()));
        }
    }
}
