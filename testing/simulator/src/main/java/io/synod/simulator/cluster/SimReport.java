// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

/**
 * The result of a run.
 *
 * @param failure     null if the run passed; otherwise a message that begins with the name of the invariant.
 * @param virtualNs   elapsed virtual time.
 * @param elections   number of elections that were won.
 * @param linkChanges number of times that one direction of a link was cut or healed.
 * @param commands    number of decided commands. {@code slots} is the number of decided slots.
 * @param truncations number of times that a member truncated its log.
 * @param installs    number of snapshots that members installed from peers.
 * @param memberships number of decided memberships, not counting the first one.
 * @param leaderLate  whether the healed members needed more than 4 leader timeouts to elect a leader.
 */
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
    public static SimReport empty(final long seed, final String failure)
    {
        return new SimReport(seed, failure, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, false);
    }

    /** Adds another report's digest and counts. The seed, the outcome and the virtual time stay the same. */
    public SimReport plus(final SimReport other)
    {
        return new SimReport(
            seed, failure, digest + other.digest, virtualNs, steps + other.steps, elections + other.elections,
            crashes + other.crashes, linkChanges + other.linkChanges, commands + other.commands, slots + other.slots,
            messages + other.messages, truncations + other.truncations, installs + other.installs,
            memberships + other.memberships, leaderLate);
    }

    public SimReport withLateLeader()
    {
        return new SimReport(seed, failure, digest, virtualNs, steps, elections, crashes, linkChanges, commands, slots,
            messages, truncations, installs, memberships, true);
    }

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
