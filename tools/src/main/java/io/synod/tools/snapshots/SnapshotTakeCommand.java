// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.snapshots;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import io.synod.diagnosis.StatusFormat;
import io.synod.node.ClientConfig;
import io.synod.node.ClusterAdmin;
import io.synod.node.ClusterAdmin.Answer;
import io.synod.tools.cli.ClientCommand;
import io.synod.tools.cli.Exit;
import io.synod.tools.cli.LogChoice;
import io.synod.tools.cli.TimeOption;
import io.synod.tools.cli.TimeoutDiagnosis;
import io.synod.transport.client.Alarm;
import io.synod.transport.client.AlarmKind;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.client.SnapshotAnswer;
import io.synod.transport.client.SnapshotOutcome;

/** Asks members to take a snapshot now. */
@Command(
    name = "take",
    description = {
        "Takes a snapshot on each member in turn, the leader last, and waits until each is written.",
        "Members also take snapshots automatically. Use this command before a risky operation."
    },
    footer = {
        "",
        "Exit codes: 0 all snapshots were written; 1 a member did not respond or could not take one; 2 usage error; " +
            "3 no member responds."
    })
final class SnapshotTakeCommand extends ClientCommand
{
    /** How long to wait for truncation. The member verifies the snapshot before it removes older data. */
    private static final long TRUNCATION_NS = TimeUnit.SECONDS.toNanos(3);
    private static final long PAUSE_MS = 200;

    @Mixin
    private LogChoice log = new LogChoice();

    @Option(names = "--id", paramLabel = "N", description = "Only this member. Default: all.")
    private Integer memberId;

    @Option(
        names = "--timeout",
        paramLabel = "TIME",
        converter = TimeOption.class,
        description = "Gives up on a member that does not respond for this long, for example 10s. Default: 5s.")
    private long timeoutNs = TimeUnit.SECONDS.toNanos(5);

    @Override
    public Integer call() throws InterruptedException
    {
        final Duration timeout = Duration.ofNanos(timeoutNs);
        int written = 0;
        int silent = 0;
        final List<Answer> members;
        final ClientConfig config = config();
        try (LogChoice.Admin open = log.openAdmin(config, timeoutNs))
        {
            final ClusterAdmin admin = open.admin();
            members = wanted(admin.status(timeout));
            for (final Answer member : members)
            {
                final int id = member.address().memberId();
                final SnapshotAnswer answer = member.status() == null ? null :
                    admin.takeSnapshot(id, timeout).orElse(null);
                out().println("member " + id + ": " + describe(answer));
                if (answer != null && answer.outcome() == SnapshotOutcome.WRITTEN)
                {
                    printIfNothingIsRemoved(admin, member, timeout);
                }
                written += answer != null && answer.outcome() == SnapshotOutcome.WRITTEN ? 1 : 0;
                silent += answer == null ? 1 : 0;
            }
        }
        if (silent == members.size())
        {
            TimeoutDiagnosis.probe(config).cause().ifPresent(this::printError);
            return Exit.UNREACHABLE;
        }
        return written == members.size() ? Exit.OK : Exit.FINDING;
    }

    /** Warns if a member is low on disk space and the new snapshot does not cause it to truncate its log. */
    private void printIfNothingIsRemoved(final ClusterAdmin admin, final Answer member, final Duration timeout)
        throws InterruptedException
    {
        final long startNs = System.nanoTime();
        MemberStatus now = member.status();
        while (lowDiskAlarm(now) != null && now.log.firstSequence() == member.status().log.firstSequence())
        {
            if (System.nanoTime() - startNs >= TRUNCATION_NS)
            {
                out().println("  its log was not truncated: " + lowDiskAlarm(now).cause());
                return;
            }
            Thread.sleep(PAUSE_MS);
            now = admin.status(timeout).stream()
                .filter(answer -> answer.address().memberId() == member.address().memberId())
                .map(Answer::status).findFirst().orElse(null);
        }
    }

    /** The member's alarm about low disk space; null if it has none, or did not respond. */
    private static Alarm lowDiskAlarm(final MemberStatus status)
    {
        return status == null || status.log == null ? null :
            status.alarms.stream().filter(alarm -> alarm.kind() == AlarmKind.LOW_ROOM).findFirst().orElse(null);
    }

    /** Returns the selected members. The leader comes last, because a snapshot pauses a member's state machine. */
    private List<Answer> wanted(final List<Answer> answers)
    {
        final List<Answer> wanted = new ArrayList<>(answers);
        wanted.removeIf(answer -> memberId != null && answer.address().memberId() != memberId);
        if (wanted.isEmpty())
        {
            throw mistake("--id=" + memberId + " is not a member: see 'synod member list'");
        }
        wanted.sort(Comparator.comparing(
            answer -> answer.status() != null && answer.status().role() == MemberStatus.Role.LEADER));
        return wanted;
    }

    private static String describe(final SnapshotAnswer answer)
    {
        if (answer == null)
        {
            return "no response";
        }
        return switch (answer.outcome())
        {
            case WRITTEN -> "snapshot up to sequence " + StatusFormat.number(answer.sequence()) + " written, " +
                StatusFormat.bytes(answer.length());
            case UNSUPPORTED -> "no snapshot: its state machine does not implement 'snapshot', or needs a trial " +
                "restore: see 'synod doctor'";
            case BUSY -> "no snapshot: another one is being written; try again when 'synod status' shows it";
            case NONE -> "no snapshot: nothing is decided yet, or its journal is full";
            case DISK_FULL -> "no snapshot: its disk is full; free space on the disk that holds its --dir";
            case FAILED -> "no snapshot: writing it failed; 'synod status --dir DIR' there shows the error";
            case UNDER_WAY -> "it stopped responding while writing a snapshot; 'synod status' shows whether it " +
                "finished";
        };
    }
}
