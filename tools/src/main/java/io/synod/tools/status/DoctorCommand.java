// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.status;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import io.synod.LogInfo;
import io.synod.NamedLogs;
import io.synod.SynodException;
import io.synod.diagnosis.Diagnosis;
import io.synod.diagnosis.LinkFormat;
import io.synod.diagnosis.NamedLogsView;
import io.synod.diagnosis.Probes;
import io.synod.diagnosis.Redundancy;
import io.synod.diagnosis.RetainedCommands;
import io.synod.diagnosis.StatusFormat;
import io.synod.diagnosis.Symptom;
import io.synod.diagnosis.VersionDiagnosis;
import io.synod.diagnosis.ZoneDiagnosis;
import io.synod.messaging.codec.MalformedException;
import io.synod.node.ClientConfig;
import io.synod.node.ClusterAdmin;
import io.synod.node.ClusterAdmin.Answer;
import io.synod.node.ClusterAdmin.Reach;
import io.synod.node.SynodClient;
import io.synod.protocol.ConfigException;
import io.synod.support.Causes;
import io.synod.tools.cli.ClientCommand;
import io.synod.tools.cli.Exit;
import io.synod.tools.cli.TimeOption;
import io.synod.tools.cli.TimeoutDiagnosis;
import io.synod.transport.aeron.Credentials;
import io.synod.transport.client.Alarm;
import io.synod.transport.client.AlarmKind;
import io.synod.transport.client.MemberStatus;

/** Prints what is wrong with a cluster, what it means and what to do. */
@Command(
    name = "doctor",
    description = {
        "Reports what is wrong with a cluster, what it means and what to do.",
        "It polls the members twice, and detects a missing leader, lagging members, broken links, key files that " +
            "differ, disks that are stalled or will be full within 12 hours, damaged or full journals, failing " +
            "snapshots, named logs that lack a leader or a replica, logs that would not survive the loss of a zone, " +
            "topics and stores that lack a log, Kafka transactions that hold readers back, and compaction that " +
            "fails or is far behind. It also reports when one more failure would stop the cluster or a named log."
    },
    footer = {"", "Exit codes: 0 healthy; 1 a problem was found; 2 usage error; 3 no member is reachable."})
public final class DoctorCommand extends ClientCommand
{
    static final String MEANS = "   means  ";
    static final String REMEDY = "   do     ";

    private static final long CATALOG_WAIT_NS = TimeUnit.SECONDS.toNanos(20);
    private static final long SHORT_CATALOG_WAIT_NS = TimeUnit.SECONDS.toNanos(7);

    @Option(
        names = "--timeout",
        paramLabel = "TIME",
        converter = TimeOption.class,
        description = "How long to wait for responses, such as 10s. Default: 1s.")
    private long timeoutNs = TimeUnit.SECONDS.toNanos(1);

    @Option(
        names = "--pause",
        paramLabel = "TIME",
        converter = TimeOption.class,
        description = "Time between the two polls. Default: 1s.")
    private long pauseNs = TimeUnit.SECONDS.toNanos(1);

    @Option(names = "--ignore-zones", description = "Does not report logs that would not survive the loss of a zone.")
    private boolean areZonesIgnored;

    @Override
    public Integer call() throws InterruptedException
    {
        final List<Answer> before;
        final ClientConfig current;
        // Use a new client for each poll: the media driver would drop a client that stays idle during a long pause.
        try (ClusterAdmin admin = config().connectAdmin())
        {
            before = admin.status(Duration.ofNanos(timeoutNs));
            current = admin.config();
        }
        TimeUnit.NANOSECONDS.sleep(pauseNs);
        final List<Answer> now;
        try (ClusterAdmin admin = current.connectAdmin())
        {
            now = admin.status(Duration.ofNanos(timeoutNs));
        }
        final PrintWriter out = out();
        final TimeoutDiagnosis diagnosis = new TimeoutDiagnosis(now.stream().map(Answer::address).toList(),
            Probes.ask(current.clusterName(), Credentials.read(current.transport()), now, timeoutNs));
        final int exitCode = report(before, now, diagnosis, current, out);
        new VersionDiagnosis(now).notes().forEach(note -> out.println("note: " + note));
        RetainedCommands.note(now).ifPresent(note -> out.println("note: " + note));
        if (diagnosis.cause().isEmpty() || now.stream().anyMatch(answer -> answer.status() != null))
        {
            StatusFormat.printKeyAdvice(current.transport(), now, out);
        }
        LinkFormat.print(out, now);
        return exitCode;
    }

    private int report(
        final List<Answer> before, final List<Answer> now, final TimeoutDiagnosis diagnosis, final ClientConfig config,
        final PrintWriter out) throws InterruptedException
    {
        final Probes probes = diagnosis.probes();
        if (now.stream().allMatch(answer -> answer.reach() == Reach.NOBODY) && !probes.areAnyAnswered())
        {
            out.println("no member is reachable from here:");
            now.forEach(answer -> out.println("  member " + answer.address().memberId() + " at " +
                answer.address().endpoint()));
            out.println(diagnosis.causeOr(
                "Possible causes: no member is running, --members has wrong addresses, UDP is blocked, the " +
                "members do not accept this command's credentials, or all of them are stalled by their disks."));
            return Exit.UNREACHABLE;
        }
        final List<Symptom> symptoms = new ArrayList<>(Diagnosis.of(before, now, probes));
        if (areZonesIgnored)
        {
            symptoms.removeAll(ZoneDiagnosis.of(now));
        }
        final NamedLogsView named = new NamedLogsView(now);
        if (named.isEnabled() && StatusFormat.leader(now) != null)
        {
            symptoms.addAll(checkParts(config, now, symptoms.isEmpty()));
        }
        if (symptoms.isEmpty())
        {
            final Answer leader = StatusFormat.leader(now);
            out.println("healthy: all " + now.size() + " members answer and hear each other, member " +
                leader.address().memberId() + " leads with ballot " +
                StatusFormat.ballot(leader.status().leaderBallot) + ", and all have decided at least up to sequence " +
                StatusFormat.number(StatusFormat.decidedSequence(before)));
            Redundancy.note(now).ifPresent(note -> out.println("note: " + note));
            if (named.isEnabled())
            {
                out.println("named logs: " + named.totals());
            }
            if (!areZonesIgnored && !ZoneDiagnosis.zones(now).isEmpty())
            {
                out.println("zones: every log survives the loss of any one zone (" + ZoneDiagnosis.layout(now) + ")");
            }
            printErrors(now, out);
            return Exit.OK;
        }
        for (int i = 0; i < symptoms.size(); i++)
        {
            final Symptom symptom = symptoms.get(i);
            out.println(i + 1 + ". " + symptom.found());
            out.println(MEANS + symptom.means());
            out.println(REMEDY + symptom.remedy());
        }
        printErrors(now, out);
        return Exit.FINDING;
    }

    /**
     * Checks the topics and stores. It looks twice for missing logs, with a pause in between, because a log is also
     * briefly missing while its topic or store is being created or dropped.
     */
    private List<Symptom> checkParts(
        final ClientConfig config, final List<Answer> now, final boolean isOtherwiseHealthy)
        throws InterruptedException
    {
        final long waitNs = isOtherwiseHealthy ? Math.max(timeoutNs, CATALOG_WAIT_NS) : SHORT_CATALOG_WAIT_NS;
        try (SynodClient client = config.connect())
        {
            final List<String> gaps =
                new ArrayList<>(MissingParts.find(client.logs(), "").get(waitNs, TimeUnit.NANOSECONDS));
            if (!gaps.isEmpty())
            {
                TimeUnit.NANOSECONDS.sleep(pauseNs);
                gaps.retainAll(MissingParts.find(client.logs(), "").get(waitNs, TimeUnit.NANOSECONDS));
            }
            final List<Symptom> symptoms = new ArrayList<>(gaps.stream().map(DoctorCommand::symptomOf).toList());
            final NamedLogs logs = client.logs();
            final List<LogInfo> listed = logs.list("").get(waitNs, TimeUnit.NANOSECONDS);
            final List<MemberStatus> members = now.stream().map(Answer::status).filter(Objects::nonNull).toList();
            Redundancy.ofLogs(now, listed).ifPresent(symptoms::add);
            final HeldReaders held = new HeldReaders(logs, waitNs, HeldReaders.ENDING_LIMIT);
            symptoms.addAll(check("Kafka transactions", () -> held.find(listed)));
            symptoms.addAll(check("compacted topics", () -> CleanerBacklog.find(logs, listed, members, waitNs)));
            return symptoms;
        }
        catch (final TimeoutException ex)
        {
            return List.of(new Symptom("the catalog of named logs gave no result within " + TimeOption.text(waitNs),
                "logs cannot be looked up, and topics and stores were not checked for missing logs",
                "fix any other finding; otherwise read the members' logs"));
        }
        catch (final ExecutionException | ConfigException | SynodException ex)
        {
            printError("topics and stores were not checked for missing logs: " +
                (ex instanceof ExecutionException ? ex.getCause() : ex).getMessage());
            return List.of();
        }
    }

    @FunctionalInterface
    private interface Check
    {
        List<Symptom> run() throws InterruptedException, ExecutionException, TimeoutException;
    }

    /** Runs a check that reads logs, which the credentials may not allow. */
    private List<Symptom> check(final String what, final Check check) throws InterruptedException
    {
        try
        {
            return check.run();
        }
        catch (final TimeoutException ex)
        {
            return List.of(new Symptom(what + " were not checked, because a log does not respond",
                "their problems are not known", "fix any other finding; otherwise read the members' logs"));
        }
        catch (final ExecutionException | ConfigException | SynodException | MalformedException ex)
        {
            printError(what + " were not checked: " + Causes.unwrapAll(ex).getMessage());
            return List.of();
        }
    }

    /** Converts a message from {@link MissingParts}, which has the form "problem: remedy". */
    private static Symptom symptomOf(final String gap)
    {
        final String[] parts = gap.split(": ", 2);
        return new Symptom(parts[0], "a part of it was dropped, or its creation or drop was interrupted",
            parts[parts.length - 1]);
    }

    /** Prints the errors that members have logged. They do not make a member unhealthy, but help to find causes. */
    private static void printErrors(final List<Answer> now, final PrintWriter out)
    {
        for (final Answer answer : now)
        {
            final List<Alarm> alarms = answer.status() == null ? List.of() : answer.status().alarms;
            alarms.stream().filter(alarm -> alarm.kind() == AlarmKind.ERRORS).forEach(alarm -> out.println(
                "member " + answer.address().memberId() + " has logged errors, most recently " +
                    StatusFormat.duration(alarm.ageMs() / 1000) + " ago: " + alarm.cause()));
        }
    }
}
