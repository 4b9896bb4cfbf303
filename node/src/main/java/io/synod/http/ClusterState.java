// SPDX-License-Identifier: Apache-2.0
package io.synod.http;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.synod.StateTable;
import io.synod.diagnosis.ClusterSample;
import io.synod.diagnosis.MemberAnswer;
import io.synod.diagnosis.NamedLogsView;
import io.synod.diagnosis.StatusFormat;
import io.synod.diagnosis.VersionDiagnosis;
import io.synod.process.LeaderChange;
import io.synod.support.Json;
import io.synod.transport.client.LogStatus;
import io.synod.transport.client.MemberStatus;

/** The data of the status page, as JSON. A negative number means unknown. */
final class ClusterState
{
    private static final int MAX_SUBSCRIPTIONS = 100;

    private final Map<String, Object> state = new LinkedHashMap<>();
    private final PageAccess.Names names;

    ClusterState(final int memberId, final String clusterName, final PageAccess.Names names)
    {
        this.names = names;
        state.put("self", memberId);
        state.put("cluster", clusterName);
        state.put("names", names.name().toLowerCase(Locale.ROOT));
    }

    /** Adds what only this member knows. The state machine is asked for its tables only if they may be shown. */
    ClusterState add(final List<LeaderChange> changes, final Supplier<List<StateTable>> tables)
    {
        state.put("changes", changes.stream().map(change ->
            Map.of("timeMs", change.timeMs(), "text", change.text())).toList());
        state.put("tables", names != PageAccess.Names.SHOWN ? List.of() : toJson(tables.get()));
        return this;
    }

    private static List<Map<String, Object>> toJson(final List<StateTable> tables)
    {
        return tables.stream().map(table -> Map.of(
            "title", table.title(), "columns", table.columns(), "rows", table.rows(), "note", table.note())).toList();
    }

    ClusterState add(final ClusterView view)
    {
        final ClusterSample sample = view.sample();
        if (sample != null)
        {
            final MemberAnswer leader = StatusFormat.leader(sample.now());
            state.put("ageMs", System.currentTimeMillis() - sample.timeMs());
            state.put("leader", leader == null ? null : leader.address().memberId());
            state.put("backup", StatusFormat.lastBackup(sample.now()));
            final NamedLogsView named = new NamedLogsView(sample.now());
            final boolean isShown = names == PageAccess.Names.SHOWN;
            state.put("namedLogs", !named.isEnabled() ? List.of() : toJson(
                Stream.concat(Stream.of(named.members()), named.details().stream().filter(table -> isShown)).toList()));
            state.put("versions", toJson(new VersionDiagnosis(sample.now()).table().stream().toList()));
            state.put("findings", sample.symptoms().stream().map(symptom -> Map.of(
                "found", isShown ? symptom.found() : symptom.withoutNames(),
                "means", symptom.means(), "remedy", symptom.remedy())).toList());
            final List<Object> members = new ArrayList<>();
            for (int i = 0; i < sample.now().size(); i++)
            {
                members.add(member(sample.now().get(i), sample.pace(i), StatusFormat.decidedSequence(sample.now())));
            }
            state.put("members", members);
        }
        if (view.subscriptions() != null)
        {
            state.put("namedSubscriptions", view.subscriptions().size());
            state.put("subscriptionLags", view.subscriptions().stream()
                .sorted(Comparator.comparingLong(ClusterView.Lag::commands).reversed())
                .limit(MAX_SUBSCRIPTIONS).map(this::subscription).toList());
        }
        state.put("problem", view.problem());
        return this;
    }

    @Override
    public String toString()
    {
        return Json.of(state);
    }

    private Map<String, Object> subscription(final ClusterView.Lag lag)
    {
        final Map<String, Object> subscription = new LinkedHashMap<>();
        subscription.put("name", names == PageAccess.Names.SHOWN ? lag.name() : null);
        subscription.put("next", lag.nextSequence());
        subscription.put("lag", lag.commands());
        subscription.put("saved", StatusFormat.duration(Math.max(0, lag.savedAgo().toSeconds())) + " ago");
        return subscription;
    }

    private static Map<String, Object> member(
        final MemberAnswer answer, final ClusterSample.Pace pace, final long decided)
    {
        final Map<String, Object> member = new LinkedHashMap<>();
        final MemberStatus status = answer.status();
        member.put("id", answer.address().memberId());
        member.put("address", answer.address().endpoint());
        if (status == null)
        {
            // Give no cause here. The findings explain it, and are based on more than this one answer.
            member.put("why", "not responding");
            return member;
        }
        member.put("role", StatusFormat.role(answer));
        member.put("release", status.release);
        member.put("decided", status.decidedSequence);
        member.put("lag", decided - status.decidedSequence);
        member.put("commandsPerSecond", pace.commandsPerSecond());
        member.put("commandMs", List.of(pace.commands().p50(), pace.commands().p99()));
        member.put("forceMs", List.of(pace.forces().p50(), pace.forces().p99()));
        member.put("clients", status.connections);
        member.put("sessions", status.sessions);
        member.put("subscriptions", status.subscriptions);
        final LogStatus log = status.log;
        if (log != null)
        {
            member.put("files", StatusFormat.bytes(log.journalBytes() + log.snapshotBytes()));
            member.put("disk", StatusFormat.isDiskFull(status) ? "full" : log.freeBytes() == LogStatus.UNKNOWN ? "" :
                StatusFormat.bytes(log.freeBytes()) + " free" + (log.secondsUntilFull() == LogStatus.NEVER ? "" :
                    ", full in " + StatusFormat.duration(log.secondsUntilFull())));
            member.put("snapshot", log.snapshotSlot() == 0 ? "none" :
                StatusFormat.duration(log.snapshotAgeMs() / 1000) + " ago");
        }
        return member;
    }
}
