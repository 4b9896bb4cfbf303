// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

import io.synod.annotation.Internal;

/**
 * What a member knows about zones, and about the disk space of its named logs. It is at most five seconds old.
 *
 * @param zones   the zone of each member that has one, by member id.
 * @param risks   the logs that would not survive the loss of a zone, by cause; empty if no member has a zone.
 * @param largest the topics and other logs with the largest files on this member, the largest first. Only those that
 *                the client may use are listed.
 * @param growth  how fast the files of all named logs on this member grow, in bytes per second.
 */
@Internal
public record PlacementStatus(Map<Integer, String> zones, List<ZoneRisk> risks, List<LogSize> largest, long growth)
{
    /** No zones and no files. */
    public static final PlacementStatus EMPTY = new PlacementStatus(Map.of(), List.of(), List.of(), 0);

    private static final int MAX_LARGEST = 5;
    private static final int MAX_EXAMPLES = 3;

    /** Copies the collections. */
    public PlacementStatus
    {
        zones = Map.copyOf(zones);
        risks = List.copyOf(risks);
        largest = List.copyOf(largest);
    }

    /**
     * Returns a copy for a client. It names only logs that the client may see, and only a few of them.
     *
     * @param isVisible whether a client may know of a named log.
     */
    public PlacementStatus abridged(final Predicate<String> isVisible)
    {
        // The names of the main log and the catalog are in parentheses, and visible to every client.
        final Predicate<String> isShown = isVisible.or(name -> name.startsWith("("));
        return new PlacementStatus(zones,
            risks.stream().map(risk -> new ZoneRisk(risk.cause(), risk.logs(), risk.zone(),
            risk.examples().stream().filter(isShown).limit(MAX_EXAMPLES).toList())).toList(),
            largest.stream().filter(size -> isVisible.test(size.isTopic() ? size.name() + "/" : size.name()))
            .limit(MAX_LARGEST).toList(), growth);
    }
}
