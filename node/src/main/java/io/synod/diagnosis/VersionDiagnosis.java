// SPDX-License-Identifier: Apache-2.0
package io.synod.diagnosis;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.synod.StateTable;
import io.synod.annotation.Internal;
import io.synod.protocol.MemberSet;
import io.synod.transport.client.Alarm;
import io.synod.transport.client.AlarmKind;
import io.synod.transport.client.MachineVersion;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.client.VersionDetails;

/** Compares the versions of the state machines that the members of one log report. */
@Internal
public final class VersionDiagnosis
{
    private static final int LISTED = 10;

    /** By the state machine's name, and then by member. A member that lacks an entry has version 0. */
    private final Map<String, Map<Integer, MachineVersion>> byMachine = new TreeMap<>();
    private final Map<Integer, Map<MachineVersion, VersionDetails>> details = new TreeMap<>();
    private final Set<String> pendingLogs = new TreeSet<>();
    /** Why a trial migration has failed, by member. */
    private final Map<Integer, String> failedTrials = new TreeMap<>();
    private long answering;
    private long members;

    public VersionDiagnosis(final List<? extends MemberAnswer> answers)
    {
        answers.stream().map(MemberAnswer::status).filter(Objects::nonNull)
            .max(Comparator.comparingInt(status -> status.epoch))
            .ifPresent(newest -> newest.peers.forEach(peer -> members = MemberSet.with(members, peer.memberId())));
        for (final MemberAnswer answer : answers)
        {
            final int id = answer.address().memberId();
            if (answer.status() != null && MemberSet.contains(members, id))
            {
                answering = MemberSet.with(answering, id);
                answer.status().versions.forEach(version -> add(id, version));
                details.put(id, answer.status().versionDetails());
                failedTrialOf(answer.status()).ifPresent(cause -> failedTrials.put(id, cause));
            }
        }
    }

    /** Why a member's trial migration has failed; empty if none has. */
    public static Optional<String> failedTrialOf(final MemberStatus status)
    {
        return status.alarms.stream().filter(alarm -> alarm.kind() == AlarmKind.MIGRATION_FAILS).map(Alarm::cause)
            .findFirst();
    }

    /** Describes the first failed trial migration; empty if none has failed. */
    public Optional<String> failedTrial()
    {
        return failedTrials.entrySet().stream().findFirst()
            .map(trial -> "a trial migration has failed on member " + trial.getKey() + ", for " + trial.getValue());
    }

    private void add(final int memberId, final MachineVersion version)
    {
        if (version.log().isEmpty())
        {
            byMachine.computeIfAbsent(version.machine(), name -> new TreeMap<>()).put(memberId, version);
        }
        else
        {
            pendingLogs.add(version.log());
        }
    }

    /** Names a state machine, as in {@code state machine 'bank'}. */
    public static String nameOf(final String machine)
    {
        return machine.isEmpty() ? "the state machine" : "state machine '" + machine + "'";
    }

    /** The newest version of each state machine that is deployed on some member, but not active. */
    public Map<String, Integer> pending()
    {
        return byMachine.keySet().stream().filter(machine -> newest(machine) > active(machine))
            .collect(Collectors.toMap(machine -> machine, this::newest, Math::max, TreeMap::new));
    }

    private int newest(final String machine)
    {
        return byMachine.get(machine).values().stream().mapToInt(MachineVersion::supported).max().orElse(0);
    }

    /** A member that is still replaying its log reports an earlier version, so the highest one counts. */
    private int active(final String machine)
    {
        return byMachine.get(machine).values().stream().mapToInt(MachineVersion::active).max().orElse(0);
    }

    private long membersWith(final String machine, final Predicate<MachineVersion> test)
    {
        return byMachine.get(machine).entrySet().stream().filter(entry -> test.test(entry.getValue()))
            .mapToLong(entry -> MemberSet.of(entry.getKey())).reduce(MemberSet.EMPTY, (all, one) -> all | one);
    }

    /** The answering members, by the version that their code supports. */
    private Map<Integer, Long> bySupported(final String machine)
    {
        final Map<Integer, Long> groups = new TreeMap<>();
        for (int id = MemberSet.first(answering); id != MemberSet.NOBODY; id = MemberSet.next(answering, id))
        {
            final MachineVersion version = byMachine.get(machine).get(id);
            groups.merge(version == null ? 0 : version.supported(), MemberSet.of(id), (all, one) -> all | one);
        }
        return groups;
    }

    private String deployed(final String machine)
    {
        return bySupported(machine).entrySet().stream()
            .map(group -> group.getKey() + " on " + MemberSet.describe(group.getValue()))
            .collect(Collectors.joining("; "));
    }

    /** The members that define the newest version differently from the first member that has it. */
    private long deviating(final String machine)
    {
        final int newest = newest(machine);
        final long having = membersWith(machine, version -> version.supported() == newest);
        // Once a version is active, builds may differ in whether they still have the code that it has replaced.
        final boolean isPending = newest > active(machine);
        if ((having & membersWithDetails(machine, each -> each.serviceHash() == 0)) == MemberSet.EMPTY)
        {
            // Each member checks a service's code against the activation in the log.
            return isPending ? deviatingIn(machine, having, VersionDetails::serviceHash) : MemberSet.EMPTY;
        }
        final long hash = byMachine.get(machine).get(MemberSet.first(having)).schemaHash();
        return having & membersWith(machine, version -> version.schemaHash() != hash) |
            (isPending ? deviatingIn(machine, having, VersionDetails::hash) : MemberSet.EMPTY);
    }

    private long deviatingIn(final String machine, final long among, final ToLongFunction<VersionDetails> hash)
    {
        final long comparable = among & membersWithDetails(machine, each -> hash.applyAsLong(each) != 0);
        if (comparable == MemberSet.EMPTY)
        {
            return comparable;
        }
        final long first = hash.applyAsLong(detailsOf(machine, MemberSet.first(comparable)));
        return comparable & membersWithDetails(machine, each -> hash.applyAsLong(each) != first);
    }

    private long membersWithDetails(final String machine, final Predicate<VersionDetails> test)
    {
        return byMachine.get(machine).keySet().stream().filter(id -> test.test(detailsOf(machine, id)))
            .mapToLong(MemberSet::of).reduce(MemberSet.EMPTY, (all, one) -> all | one);
    }

    private VersionDetails detailsOf(final String machine, final int memberId)
    {
        return details.get(memberId).getOrDefault(byMachine.get(machine).get(memberId), VersionDetails.NONE);
    }

    /** Why some version of {@link #pending} cannot be activated; empty if all can. */
    public Optional<String> obstacle()
    {
        return pending().keySet().stream().filter(machine -> !obstacles(machine).isEmpty()).findFirst()
            .map(machine -> "version " + newest(machine) + " of " + nameOf(machine) + " cannot be activated: " +
                String.join("; ", obstacles(machine)));
    }

    private List<String> obstacles(final String machine)
    {
        final List<String> obstacles = new ArrayList<>();
        bySupported(machine).forEach((version, ids) ->
        {
            if (version < newest(machine))
            {
                obstacles.add("the code on " + MemberSet.describe(ids) + " supports only version " + version);
            }
        });
        if (deviating(machine) != MemberSet.EMPTY)
        {
            obstacles.add("the code on " + MemberSet.describe(deviating(machine)) + " defines it differently");
        }
        if (members != answering)
        {
            obstacles.add("there is no response from " + MemberSet.describe(members & ~answering));
        }
        return obstacles;
    }

    /** One line for each state machine that has a version, followed by the {@link #notes}. */
    public List<String> lines()
    {
        final Stream<String> versions = byMachine.keySet().stream().map(machine ->
            nameOf(machine) + ": version " + active(machine) + " is active; deployed: " + deployed(machine));
        final Stream<String> oldCode = byMachine.keySet().stream()
            .flatMap(machine -> oldCode(machine).map(line -> nameOf(machine) + ": " + line).stream());
        return Stream.concat(Stream.concat(versions, oldCode), notes().stream()).toList();
    }

    /** Says whether the code of a service's earlier versions may be deleted. A silent member may need it. */
    private Optional<String> oldCode(final String machine)
    {
        final int active = active(machine);
        if (active <= 1 || membersWithDetails(machine, each -> each.stored() > 0) == MemberSet.EMPTY)
        {
            return Optional.empty();
        }
        final long needing = members & ~membersWithDetails(machine, each -> each.stored() >= active);
        return Optional.of("the code before version " + active + (needing == MemberSet.EMPTY ?
            " is no longer needed" : " is still needed by " + MemberSet.describe(needing)));
    }

    /** Describes what each pending activation is waiting for. These are steps of an upgrade, not problems. */
    public List<String> notes()
    {
        final List<String> notes = new ArrayList<>();
        pending().forEach((machine, version) ->
            notes.add("version " + version + " of " + nameOf(machine) + " is not active yet: " + awaited(machine)));
        if (!pendingLogs.isEmpty())
        {
            notes.add("named logs with a version that is not active yet: " +
                pendingLogs.stream().limit(LISTED).collect(Collectors.joining(", ")) +
                (pendingLogs.size() >= LISTED ? " and possibly more" : "") + "; see 'synod log describe NAME'");
        }
        return notes;
    }

    private String awaited(final String machine)
    {
        return failedTrial().orElseGet(() -> awaitedWithoutFailure(machine));
    }

    private String awaitedWithoutFailure(final String machine)
    {
        if (!obstacles(machine).isEmpty())
        {
            return String.join("; ", obstacles(machine));
        }
        return membersWith(machine, version -> !version.isAutomatic()) == MemberSet.EMPTY ?
            "the leader is about to activate it" : "all members support it, and 'synod activate' activates it";
    }

    /** A table for the status page; empty if no state machine has a version. It quotes nothing from a state. */
    public Optional<StateTable> table()
    {
        final List<List<String>> rows = byMachine.keySet().stream().map(machine -> List.of(
            machine.isEmpty() ? "(main)" : machine, Integer.toString(active(machine)), deployed(machine),
            newest(machine) <= active(machine) ? "" :
                failedTrials.isEmpty() ? awaitedWithoutFailure(machine) : "a trial migration has failed",
            oldCode(machine).orElse(""))).toList();
        return rows.isEmpty() ? Optional.empty() : Optional.of(new StateTable(
            "Versions", List.of("state machine", "active", "deployed", "pending", "old code"), rows, ""));
    }

    void diagnose(final List<Symptom> symptoms)
    {
        for (final String machine : byMachine.keySet())
        {
            if (deviating(machine) != MemberSet.EMPTY)
            {
                symptoms.add(new Symptom(
                    "version " + newest(machine) + " of " + nameOf(machine) + " is defined differently on " +
                    MemberSet.describe(deviating(machine)) + " than on the others",
                    "the code was changed without a new version, so the members cannot activate it, or may diverge",
                    "deploy the same code on all members, and raise the version with each change"));
            }
        }
    }
}
