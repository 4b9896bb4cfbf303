// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

import io.synod.soak.cluster.Member;
import io.synod.soak.rig.Rig;

/**
 * Gives each member a zone, replaces a member within its zone, takes that zone down for a while, and then removes the
 * zone settings.
 */
final class SetZones implements Procedure
{
    private static final Pattern PLACE = Pattern.compile("\"members\"\\s*:\\s*\\[\\s*([0-9, ]+?)\\s*]");

    @Override
    public void apply(final Rig rig) throws Exception
    {
        for (final Member member : rig.cluster().members())
        {
            member.stop();
            member.start("--set", "zone=zone-" + member.id());
            rig.awaitNoMoves();
        }
        rig.awaitHealthy();

        final Member old = rig.anyMember();
        final Member added = rig.cluster().newMember();
        final String zone = "zone=zone-" + old.id();
        added.start("--join", "--set", zone);
        rig.synod("member add " + added.id());
        rig.await(() -> crowdedLogs(rig, old, added));
        rig.remove(old);
        rig.awaitHealthy();

        added.kill();
        rig.expectDown(List.of(added));
        rig.idle(1, 5);
        added.start("--set", zone);
        rig.awaitHealthy();

        // Remove the zone settings, because the other procedures start members without a zone.
        for (final Member member : rig.cluster().members())
        {
            member.stop();
            member.start();
            rig.awaitNoMoves();
        }
    }

    /** Returns a problem if the added member has no log yet, or shares one with the old member of the same zone. */
    private static List<String> crowdedLogs(final Rig rig, final Member old, final Member added) throws IOException
    {
        final String logs = rig.synod("log list --json");
        final List<Set<String>> places = PLACE.matcher(logs).results()
            .map(place -> Set.of(place.group(1).split(",\\s*"))).toList();
        final String first = Integer.toString(old.id());
        final String second = Integer.toString(added.id());
        final boolean isSpread = places.stream().anyMatch(place -> place.contains(second)) &&
            places.stream().noneMatch(place -> place.contains(first) && place.contains(second));
        return isSpread ? List.of() : List.of("the logs are not spread over the zones: " + logs);
    }
}
