// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import io.synod.annotation.Internal;

/**
 * What came of a run.
 *
 * @param failure     null if nothing was found; else what, beginning with the name of the invariant.
 * @param virtualNs   time that passed inside.
 * @param elections   leaders that began to lead.
 * @param linkChanges directions of links that were cut or healed.
 * @param commands    in the total order, like {@code slots}.
 * @param truncations times that a member cut its log.
 * @param installs    snapshots that members got from peers.
 * @param memberships that were decided, not counting the first one.
 * @param leaderLate  whether the healed core had its leader only after more than 4 leader timeouts.
 */
@Internal
public record SimReport(
    long seed,
    String failure,
    long digest,
    long virtualNs,
    long steps,
    long elections,
    long crashes,
    long linkChanges,
    long commands,
    long slots,
    long messages,
    long truncations,
    long installs,
    long memberships,
    boolean leaderLate)
{
    public boolean isFailure()
    {
        return failure != null;
    }

    /** The name of the invariant that was broken; null if none was. */
    public String invariant()
    {
        return failure == null ? null : failure.substring(0, Math.max(0, failure.indexOf(':')));
    }
}
