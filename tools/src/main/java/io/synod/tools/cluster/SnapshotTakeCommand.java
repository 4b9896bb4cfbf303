// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cluster;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import io.synod.diagnosis.StatusWords;
import io.synod.node.ClusterAdmin;
import io.synod.node.ClusterAdmin.Answer;
import io.synod.transport.client.Alarm;
import io.synod.transport.client.AlarmKind;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.client.SnapshotAnswer;
import io.synod.transport.client.SnapshotOutcome;

/** Has members take a snapshot now. */
@Command(
    name = "take",
    description = {
        "Has the members take a snapshot now, one after the other and the leader last, and waits until it is written.",
        "Members take snapshots by themselves too: this is for the moment before something that may go wrong."
    },
    footer = {
        "",
        "Exit codes: 0 all are written; 1 a member did not answer, or refused, and why; 2 wrong usage; " +
            "3 no member answered."
    })
final class SnapshotTakeCommand extends ToolCommand implements Callable<Integer>
{
    /** The member checks the snapshot before it removes what is older. */
    private static final long TRUNCATION_NS = TimeUnit.SECONDS.toNanos(3);
    private static final long PAUSE_MS = 200;

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Option(names = "--id", paramLabel = "N", description = "Only this member. Default: all.")
    private Integer memberId;

    @Option(
        names = "--timeout",
        paramLabel = "TIME",
        converter = TimeOption.Milliseconds.class,
        description = "Gives a member up that says nothing for so long, as in 10s. A number without a unit is " +
            "milliseconds. Default: 5s.")
    private long timeoutNs = TimeUnit.SECONDS.toNanos(5);

    @Override
    public Integer call() throws InterruptedException
    {
        final PrintWriter out = out();
        final Duration timeout = Duration.ofNanos(timeoutNs);
        int written = 0;
        int silent = 0;
        final List<Answer> members;
        try (ClusterAdmin admin = ClusterAdmin.connect(cluster.toConfig()))
        {
            members = wanted(admin.status(timeout));
            for (final Answer member : members)
            {
                final int id = member.address().memberId();
                final SnapshotAnswer answer = member.status() == null ? null :
                    admin.takeSnapshot(id, timeout).orElse(null);
                out.println("member " + id + ": " + describe(answer));
                if (answer != null && answer.outcome() == SnapshotOutcome.WRITTEN)
                {
                    tellIfNothingIsRemoved(admin, member, timeout, out);
                }
                out.flush();
                written += answer != null && answer.outcome() == SnapshotOutcome.WRITTEN ? 1 : 0;
                silent += answer == null ? 1 : 0;
            }
        }
        if (silent == members.size())
        {
            return Exit.UNREACHABLE;
        }
        return written == members.size() ? Exit.OK : Exit.FINDING;
    }

    /** On a disk with little room, the snapshot was taken so that the log is truncated. */
    private static void tellIfNothingIsRemoved(
        final ClusterAdmin admin, final Answer member, final Duration timeout, final PrintWriter out)
        throws InterruptedException
    {
        final long startNs = System.nanoTime();
        MemberStatus now = member.status();
        while (lowRoom(now) != null && now.log.firstSequence() == member.status().log.firstSequence())
        {
            if (System.nanoTime() - startNs >= TRUNCATION_NS)
            {
                out.println("  nothing of its log was removed: " + lowRoom(now).cause());
                return;
            }
            Thread.sleep(PAUSE_MS);
            now = admin.status(timeout).stream()
                .filter(answer -> answer.address().memberId() == member.address().memberId())
                .map(Answer::status).findFirst().orElse(null);
        }
    }

    /** Null if the member has room, or says nothing. */
    private static Alarm lowRoom(final MemberStatus status)
    {
        return status == null || status.log == null ? null :
            status.alarms.stream().filter(alarm -> alarm.kind() == AlarmKind.LOW_ROOM).findFirst().orElse(null);
    }

    /** The leader last: while a state machine is copied, no command is applied. */
    private List<Answer> wanted(final List<Answer> answers)
    {
        final List<Answer> wanted = new ArrayList<>(answers);
        wanted.removeIf(answer -> memberId != null && answer.address().memberId() != memberId);
        if (wanted.isEmpty())
        {
            throw mistake("--id=" + memberId + " is no member: 'synod member list' shows who is");
        }
        wanted.sort(Comparator.comparing(
            answer -> answer.status() != null && answer.status().role() == MemberStatus.Role.LEADER));
        return wanted;
    }

    private static String describe(final SnapshotAnswer answer)
    {
        if (answer == null)
        {
            return "no answer";
        }
        return switch (answer.outcome())
        {
            case WRITTEN -> "snapshot up to sequence " + StatusWords.number(answer.sequence()) + " written, " +
                StatusWords.bytes(answer.length());
            case UNSUPPORTED -> "no snapshot: its state machine does not implement 'snapshot'";
            case BUSY -> "no snapshot: another one is being written; try again when 'synod status' shows it";
            case NONE -> "no snapshot: nothing is decided yet, or its journal is full";
            case DISK_FULL -> "no snapshot: its disk has no room for one; make room where its --dir is";
            case FAILED -> "no snapshot: writing it failed; 'synod status --dir DIR' there shows the error";
            case UNDER_WAY -> "it fell silent while it wrote a snapshot; 'synod status' shows whether it has ended";
        };
    }
}
