// SPDX-License-Identifier: Apache-2.0
package io.synod.catalog;

import java.util.List;

import org.junit.jupiter.api.Test;

import io.synod.LogOptions;
import io.synod.client.catalog.LogMembership;
import io.synod.client.catalog.Placement;
import io.synod.client.catalog.Request;
import io.synod.client.catalog.Site;
import io.synod.client.catalog.Update;
import io.synod.protocol.MemberSet;

import static org.junit.jupiter.api.Assertions.assertEquals;

final class ZoneCheckTest
{
    /** A layout has a letter for the zone of each member, or a space. There is one log, besides the catalog. */
    private static List<String> risks(final String layout, final int replicas, final long voters)
    {
        Zones zones = Zones.NONE;
        for (int node = 0; node < layout.length(); node++)
        {
            zones = zones.with(node, new Site(layout.substring(node, node + 1).strip(), 0));
        }
        final long all = MemberSet.ofFirst(layout.length());
        final Catalog catalog = new Catalog();
        catalog.apply(1, new Request.Updates(List.of(new Update.Report(Catalog.ID, new LogMembership(1, all, 0)),
            new Update.Restored(2, "log", LogOptions.defaults().withReplicas(replicas), new Placement(voters, 0, 0)))));
        return ZoneCheck.risksOf(catalog.entries(), zones, new LogMembership(1, all, 0)).stream()
            .map(risk -> risk.cause() + " " + risk.zone() + " " + risk.examples()).toList();
    }

    @Test
    void nothingIsAtRiskWithoutZonesOrWhenSpreadOverThem()
    {
        assertEquals(List.of(), risks("   ", 1, 0b1));
        assertEquals(List.of(), risks("aabbc", 3, 0b10101));
    }

    @Test
    void eachRiskHasItsCause()
    {
        assertEquals(List.of("MOVING a [log]"), risks("aabbc", 3, 0b00111));
        assertEquals(List.of("FEW_REPLICAS c [log]"), risks("aabbc", 1, 0b10000));
        assertEquals(List.of("LAYOUT a [(main), (catalog), log]"), risks("aab", 3, 0b111));
        assertEquals(List.of("LAYOUT a [(main), (catalog)]"), risks("aaabc", 3, 0b11100));
        assertEquals(List.of("LAYOUT a [log]"), risks("aabbc", 4, 0b10111));
    }
}
