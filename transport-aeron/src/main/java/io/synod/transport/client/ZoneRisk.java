// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import java.util.List;

import io.synod.annotation.Internal;

/**
 * Logs that would lose their majority if one zone failed, all for the same cause.
 *
 * @param cause    why their voters are not spread better.
 * @param logs     the number of such logs. The main log and the catalog count too, if they are at risk.
 * @param zone     a zone whose loss would cost the first of these logs its majority.
 * @param examples the names of some of these logs.
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag")
@Internal
public record ZoneRisk(Cause cause, int logs, String zone, List<String> examples)
{
    /**
     * Why a log is at risk. A client skips causes that were added in a later release.
     *
     * @hidden
     */
    public enum Cause
    {
        /** Every possible placement on the current members loses its majority when some zone fails. */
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
