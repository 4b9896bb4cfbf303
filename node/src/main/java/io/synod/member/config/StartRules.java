// SPDX-License-Identifier: Apache-2.0
package io.synod.member.config;

/**
 * How a member with an empty directory starts.
 *
 * @param isJoining        whether it applies to an existing cluster for admission.
 * @param autoReplace      whether it replaces its previous incarnation, without an operator, if its directory was lost.
 * @param startsByMajority whether a majority of the members may form the cluster without the rest.
 * @param listenNs         how long a member that is alone in its list listens for others before it forms a cluster.
 */
public record StartRules(boolean isJoining, boolean autoReplace, boolean startsByMajority, long listenNs)
{
    /** Running members send many messages within this time, even if Aeron has to connect them first. */
    private static final long LISTEN_NS = 500_000_000L;

    /** All members form the cluster together, and only an operator can replace one. */
    public static final StartRules DEFAULT = new StartRules(false, false, false, LISTEN_NS);
}
