// SPDX-License-Identifier: Apache-2.0
package io.synod.diagnosis;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

import io.synod.annotation.Internal;
import io.synod.protocol.MemberSet;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.client.ZoneRisk;

/** Finds the logs that would not survive the loss of one zone. It finds nothing if no member has a zone. */
@Internal
public final class ZoneDiagnosis
{
    private static final String MEANS = "losing that zone would stop them until it returns; losing it for good " +
        "could lose acknowledged commands";

    private ZoneDiagnosis()
    {
    }

    /** The zone of each member that has one. The leader's report is preferred, because the others may be outdated. */
    public static Map<Integer, String> zones(final List<? extends MemberAnswer> answers)
    {
        return reporter(answers).map(status -> status.placement.zones()).orElse(Map.of());
    }

    private static Optional<MemberStatus> reporter(final List<? extends MemberAnswer> answers)
    {
        return answers.stream().map(MemberAnswer::status)
            .filter(status -> status != null && !status.placement.zones().isEmpty())
            .max(Comparator.comparing(status -> status.role() == MemberStatus.Role.LEADER));
    }

    /** The members of each zone, such as {@code east: 0, 1; west: 2}; empty if no member has a zone. */
    public static String layout(final List<? extends MemberAnswer> answers)
    {
        final Map<String, Long> members = new TreeMap<>();
        zones(answers).forEach((id, zone) -> members.merge(zone, MemberSet.of(id), (some, more) -> some | more));
        return members.entrySet().stream().map(zone -> zone.getKey() + ": " + MemberSet.toString(zone.getValue()))
            .collect(Collectors.joining("; "));
    }

    /** Returns at most one finding for each cause. */
    public static List<Symptom> of(final List<? extends MemberAnswer> answers)
    {
        final MemberStatus status = reporter(answers).orElse(null);
        if (status == null)
        {
            return List.of();
        }
        final List<Symptom> symptoms = new ArrayList<>();
        final long unzoned =
            status.placement.zones().keySet().stream().reduce(status.voters, MemberSet::without, (a, b) -> a & b);
        if (unzoned != MemberSet.EMPTY)
        {
            symptoms.add(new Symptom("no zone is set on " + MemberSet.describe(unzoned) + ", but elsewhere",
                "a member without a zone is assumed to fail alone, so logs may not survive the loss of its real zone",
                "set the options zone and namedLogs=true on every member, and restart the members one at a time"));
        }
        status.placement.risks().forEach(risk -> symptoms.add(symptom(risk, layout(answers))));
        return symptoms;
    }

    private static Symptom symptom(final ZoneRisk risk, final String layout)
    {
        final String count = risk.logs() == 1 ? "1 log does" : StatusFormat.number(risk.logs()) + " logs do";
        final String found = count + " not survive the loss of one zone, such as " + risk.zone() + ", because " +
            switch (risk.cause())
            {
                case LAYOUT -> "the layout (" + layout + ") does not allow it";
                case FEW_REPLICAS -> "of too few replicas";
                case MOVING -> "replicas are still moving";
            };
        final int more = risk.logs() - risk.examples().size();
        final String names = risk.examples().isEmpty() ? "" :
            ": " + String.join(", ", risk.examples()) + (more > 0 ? " and " + StatusFormat.number(more) + " more" : "");
        return new Symptom(found + names, MEANS, remedy(risk.cause()), found);
    }

    private static String remedy(final ZoneRisk.Cause cause)
    {
        final String accept = "; 'synod doctor --ignore-zones' accepts the risk";
        return switch (cause)
        {
            case LAYOUT -> "use at least three zones, each with fewer than half of the voters, such as 1-1-1 or " +
                "2-2-1, and an odd number of replicas" + accept;
            case FEW_REPLICAS -> "run 'synod log alter NAME --replicas 3' or 'synod topic alter NAME --replicas 3'" +
                accept;
            case MOVING -> "wait until 'synod status' shows no log as moving; a move needs its members running";
        };
    }
}
