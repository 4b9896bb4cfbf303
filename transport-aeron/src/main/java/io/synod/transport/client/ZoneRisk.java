// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import java.util.List;

/**
 * Logs that would lose their majority if one zone failed, all for the same cause.
 *
 * @param cause    why their voters are not spread better.
 * @param logs     the number of such logs, including the main log and the catalog.
 * @param zone     a zone whose loss the first of them would not survive.
 * @param examples the names of some of them.
 */
public record ZoneRisk(Cause cause, int logs, String zone, List<String> examples)
{
    /** Clients skip the causes of later releases. */
    public enum Cause
    {
        /** No placement on the current members survives the loss of each zone. */
        LAYOUT,
        /** The log has fewer than three replicas. */
        FEW_REPLICAS,
        /** A placement exists that survives the loss of any zone, but the log has not moved to it yet. */
        MOVING
    }

    public ZoneRisk
    {
        examples = List.copyOf(examples);
    }
}
