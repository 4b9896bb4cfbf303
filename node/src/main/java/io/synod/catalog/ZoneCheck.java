// SPDX-License-Identifier: Apache-2.0
package io.synod.catalog;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.synod.client.catalog.CatalogEntry;
import io.synod.client.catalog.LogMembership;
import io.synod.protocol.MemberSet;
import io.synod.transport.client.ZoneRisk;

/** Finds the logs that would lose their majority if a single zone failed. */
public final class ZoneCheck
{
    private static final String MAIN_LOG = "(main)";
    private static final int LEAST_REPLICAS = 3;

    private final Zones zones;
    private final LogMembership nodes;
    private final Map<ZoneRisk.Cause, List<String>> names = new EnumMap<>(ZoneRisk.Cause.class);
    private final Map<ZoneRisk.Cause, String> firstZones = new EnumMap<>(ZoneRisk.Cause.class);
    /** Cached results, because thousands of logs share a few sets of voters and a few replica counts. */
    private final Map<Long, Optional<String>> fatalZones = new HashMap<>();
    private final Map<Integer, ZoneRisk.Cause> causes = new HashMap<>();

    private ZoneCheck(final Zones zones, final LogMembership nodes)
    {
        this.zones = zones;
        this.nodes = nodes;
    }

    /** Returns the zone of each node that has one. {@code nodes} is the membership of log 0. */
    public static Map<Integer, String> zonesOf(final Zones zones, final LogMembership nodes)
    {
        return IntStream.range(0, Long.SIZE)
            .filter(node -> MemberSet.contains(nodes.members(), node) && !zones.zoneOf(node).isEmpty())
            .boxed().collect(Collectors.toMap(node -> node, zones::zoneOf));
    }

    /** Returns at most one risk for each cause. Each names all the logs with that cause, with the main log first. */
    public static List<ZoneRisk> risksOf(final List<CatalogEntry> entries, final Zones zones, final LogMembership nodes)
    {
        final ZoneCheck check = new ZoneCheck(zones, nodes);
        check.add(MAIN_LOG, nodes.voters(), ZoneRisk.Cause.LAYOUT);
        entries.forEach(entry -> check.add(entry.name(), entry.actual().voters(), check.causeFor(entry)));
        return check.names.entrySet().stream().map(same ->
            new ZoneRisk(same.getKey(), same.getValue().size(), check.firstZones.get(same.getKey()), same.getValue()))
            .toList();
    }

    private void add(final String name, final long voters, final ZoneRisk.Cause cause)
    {
        fatalZones.computeIfAbsent(voters, key -> Optional.ofNullable(zones.fatalZone(voters))).ifPresent(zone ->
        {
            firstZones.putIfAbsent(cause, zone);
            names.computeIfAbsent(cause, key -> new ArrayList<>()).add(name);
        });
    }

    /**
     * Returns the cause to report if this log is at risk. The catalog's own log has no fixed replica count: it needs a
     * replica on every voter of log 0.
     */
    private ZoneRisk.Cause causeFor(final CatalogEntry entry)
    {
        final int wanted = entry.id() == Catalog.ID ? Long.SIZE : entry.options().replicas();
        return causes.computeIfAbsent(wanted, replicas ->
        {
            if (!zones.allowsSurvival(nodes.voters(), Math.max(replicas, LEAST_REPLICAS)))
            {
                return ZoneRisk.Cause.LAYOUT;
            }
            return replicas < LEAST_REPLICAS ? ZoneRisk.Cause.FEW_REPLICAS : ZoneRisk.Cause.MOVING;
        });
    }
}
