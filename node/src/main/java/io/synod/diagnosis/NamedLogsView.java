// SPDX-License-Identifier: Apache-2.0
package io.synod.diagnosis;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.synod.StateTable;
import io.synod.annotation.Internal;
import io.synod.protocol.MemberSet;
import io.synod.transport.client.AlarmKind;
import io.synod.transport.client.LogNote;
import io.synod.transport.client.NamedLogsStatus;

/**
 * Merges the members' summaries of the named logs into one report: totals first, then the logs that need attention. The
 * size of the report does not depend on the number of logs.
 */
@Internal
public final class NamedLogsView
{
    /** The maximum number of logs, and of lags, that are listed. */
    private static final int LISTED = 10;
    private static final int LARGEST = 5;

    /** A log's most serious problem, and the members that report that kind of problem. */
    private record Trouble(LogNote note, long members)
    {
    }

    private final SortedMap<Integer, NamedLogsStatus> byMember = new TreeMap<>();
    /** The size of each large log or topic on the member where it is largest. */
    private final Map<String, Long> sizes = new TreeMap<>();
    /** The members that respond, but run without the option {@code namedLogs}. */
    private long without;

    public NamedLogsView(final List<? extends MemberAnswer> answers)
    {
        for (final MemberAnswer answer : answers)
        {
            if (answer.status() != null && answer.status().namedLogs != null)
            {
                byMember.put(answer.address().memberId(), answer.status().namedLogs);
                answer.status().placement.largest()
                    .forEach(size -> sizes.merge(StatusFormat.nameOf(size), size.bytes(), Math::max));
            }
            else if (answer.status() != null)
            {
                without = MemberSet.with(without, answer.address().memberId());
            }
        }
    }

    public boolean isEnabled()
    {
        return !byMember.isEmpty();
    }

    /** One line, such as {@code 1,000 logs, 2 being created or moved, 1 needs attention}. */
    public String totals()
    {
        final int logs = greatest(NamedLogsStatus::logs);
        final int moving = greatest(NamedLogsStatus::moving);
        final int troubled = troubled();
        return StatusFormat.number(logs) + (logs == 1 ? " log" : " logs") +
            (moving == 0 ? "" : ", " + StatusFormat.number(moving) + " being created or moved") +
            (troubled == 0 ? "" : ", " + StatusFormat.number(troubled) + (troubled == 1 ? " needs" : " need") +
            " attention");
    }

    private int greatest(final ToIntFunction<NamedLogsStatus> count)
    {
        return byMember.values().stream().mapToInt(count).max().orElse(0);
    }

    /** The number of logs with problems. It may be too low, because each member lists only some of its logs. */
    private int troubled()
    {
        return Math.max(greatest(NamedLogsStatus::troubled), troubles().size());
    }

    /** The totals of each member, without names of logs. */
    public StateTable members()
    {
        final List<List<String>> rows = new ArrayList<>();
        byMember.forEach((id, status) -> rows.add(List.of(id.toString(), StatusFormat.number(status.replicas()),
            StatusFormat.number(status.leaders()), StatusFormat.number(status.commands()),
            StatusFormat.number(status.subscriptions()), StatusFormat.bytes(status.bytes()))));
        return new StateTable("Named logs",
            List.of("member", "replicas", "leaders", "commands", "subscribers", "files"), rows, totals());
    }

    /**
     * Returns tables of the logs that need attention, the largest logs, and the readers that have stopped or lag most.
     * Empty tables are omitted.
     */
    public List<StateTable> details()
    {
        final List<List<String>> troubles = troubles().stream().limit(LISTED).map(trouble -> List.of(
            trouble.note.log(), Wording.of(trouble.note.kind()).brief, MemberSet.toString(trouble.members),
            trouble.note.text())).toList();
        final List<List<String>> largest = sizes.entrySet().stream()
            .sorted(Map.Entry.<String, Long>comparingByValue().reversed()).limit(LARGEST)
            .map(size -> List.of(size.getKey(), StatusFormat.bytes(size.getValue()))).toList();
        final int more = troubled() - troubles.size();
        return Stream.of(
            new StateTable("Logs that need attention", List.of("log", "problem", "seen by", "cause"), troubles,
                more > 0 ? "and " + StatusFormat.number(more) + " more" : ""),
            new StateTable("Largest on one member", List.of("name", "files"), largest, ""),
            new StateTable("Stopped consumers", List.of("log", "reader", "partitions"),
                readers(LogNote.Kind.READER_STOPPED), ""),
            new StateTable("Greatest lags", List.of("log", "reader", "lag"),
                readers(LogNote.Kind.UNKNOWN_LAG, LogNote.Kind.LAG), ""))
            .filter(table -> !table.rows().isEmpty()).toList();
    }

    private List<List<String>> readers(final LogNote.Kind... kinds)
    {
        return byMember.values().stream().flatMap(status -> status.notes().stream())
            .filter(note -> List.of(kinds).contains(note.kind()))
            .sorted(Comparator.comparing(LogNote::kind).thenComparingLong(note -> -note.value())).limit(LISTED)
            .map(note -> List.of(note.log(), note.text(),
                note.kind() == LogNote.Kind.UNKNOWN_LAG ? "unknown" : StatusFormat.number(note.value()))).toList();
    }

    private List<Trouble> troubles()
    {
        final Map<String, Trouble> byLog = new TreeMap<>();
        byMember.forEach((id, status) -> status.notes().stream().filter(note -> !note.kind().isLag())
            .forEach(note -> byLog.merge(note.log(), new Trouble(note, MemberSet.of(id)), NamedLogsView::merge)));
        return byLog.values().stream().sorted(Comparator.comparing(trouble -> trouble.note.kind())).toList();
    }

    private static Trouble merge(final Trouble one, final Trouble other)
    {
        final int order = one.note.kind().compareTo(other.note.kind());
        return order == 0 ? new Trouble(one.note, one.members | other.members) : order < 0 ? one : other;
    }

    /** Adds at most one finding for each kind of problem. */
    void diagnose(final List<Symptom> symptoms, final boolean clusterLacksMajority)
    {
        if (isEnabled() && without != MemberSet.EMPTY)
        {
            symptoms.add(new Symptom("namedLogs is off on " + MemberSet.describe(without) + ", but on elsewhere",
                "named logs are first available when all members have the option; a member without it serves none",
                "restart these members with namedLogs=true"));
        }
        final List<Trouble> troubles = troubles();
        final Map<LogNote.Kind, List<Trouble>> byKind = troubles.stream()
            .collect(Collectors.groupingBy(trouble -> trouble.note.kind(), TreeMap::new, Collectors.toList()));
        byKind.forEach((kind, same) -> symptoms.add(symptom(
            kind == LogNote.Kind.NO_MAJORITY && clusterLacksMajority ? Wording.NO_CATALOG : Wording.of(kind), same)));
        if (troubled() > troubles.size())
        {
            symptoms.add(new Symptom("in all, " + StatusFormat.number(troubled()) + " named logs need attention",
                "each member lists only its first " + LISTED + ", and only those that the credentials may use",
                "fix the problems above and run this again; /metrics/logs on a member lists all of its logs"));
        }
    }

    private static Symptom symptom(final Wording wording, final List<Trouble> same)
    {
        final Trouble first = same.get(0);
        return new Symptom(
            "log " + first.note.log() + ": " + wording.brief + ", seen by " + MemberSet.describe(first.members) +
                (first.note.text().isEmpty() ? "" : ": " + first.note.text()) + (same.size() == 1 ? "" : same.stream()
                .skip(1).limit(LISTED).map(next -> next.note.log()).collect(Collectors.joining(", ", "; also ", ""))),
            wording.means, wording.remedy, "a named log: " + wording.brief);
    }

    private record Wording(String brief, String means, String remedy)
    {
        /**
         * Replaces the NO_MAJORITY wording if the catalog has no majority either, because {@code synod log recover}
         * needs a working catalog.
         */
        static final Wording NO_CATALOG = new Wording("no majority",
            "the log accepts no commands, and the cluster has no majority either",
            "start the unreachable members with their existing data directories. If a majority of them is lost " +
                "for good, 'synod recover' saves all logs from the survivors");

        static Wording of(final LogNote.Kind kind)
        {
            return switch (kind)
            {
                case NO_MAJORITY -> new Wording("no majority", "the log accepts no commands; other logs keep working",
                    "start the unreachable members with their existing data directories. If a majority of the " +
                        "replicas is lost for good, 'synod log recover NAME' continues from a survivor");
                case STOPPED -> new Wording("replica stopped",
                    "the log works while a majority of its replicas runs; other logs keep working",
                    "a replica with damaged files is replaced automatically. Otherwise fix the cause and restart " +
                        "the member, or drop the log; 'synod status --dir DIR' has the details");
                case NO_LEADER -> new Wording("no leader", "the log accepts no commands until it elects a leader",
                    "run this again; if it persists, 'synod log describe NAME' shows which replicas respond");
                case MISSING -> new Wording("replica missing",
                    "the log has one voter fewer, so stopping another member could cost its majority",
                    "wait: the member copies its logs from the others, eight at a time. If that makes no progress, " +
                        "'synod log describe NAME' shows the state of each replica");
                case BEHIND -> new Wording("replica behind",
                    "its subscribers receive commands late, and the log would pause if another replica failed",
                    "'synod log describe NAME' shows its progress; check the member's links, disk and CPU");
                case STUCK -> new Wording("state machine stuck",
                    "until the call returns, this replica cannot apply commands, take a snapshot or do background " +
                        "work, depending on the call; the state machines of other logs keep working",
                    "if the call is only slow, the log resumes automatically; otherwise drop the log, or fix its " +
                        "state machine, and restart the members; 'synod status --dir DIR' has the stack trace");
                case DIVERGED -> new Wording("states differ", AlarmKind.STATES_DIFFER.meaning(),
                    AlarmKind.STATES_DIFFER.remedy());
                case DAMAGED ->
                    new Wording("damaged data", AlarmKind.DAMAGED_DATA.meaning(), AlarmKind.DAMAGED_DATA.remedy());
                case MIGRATION_FAILS -> new Wording(
                    "migration fails", AlarmKind.MIGRATION_FAILS.meaning(), AlarmKind.MIGRATION_FAILS.remedy());
                case ALARM, READER_STOPPED, UNKNOWN_LAG, LAG -> new Wording("alarm",
                    "the log rejects or delays some commands, or is not being truncated or compacted",
                    "remove the cause; the log resumes automatically. To free disk space, lower the retention of the " +
                        "largest topics with 'synod topic alter', or of logs with 'synod log alter'");
            };
        }
    }
}
