// SPDX-License-Identifier: Apache-2.0
package io.synod.member.config;

/**
 * How a member with an empty directory starts.
 *
 * @param isJoining        whether it asks to join an existing cluster.
 * @param autoReplace whether it takes its old place in the cluster, without an operator, if its directory was lost.
 * @param startsByMajority whether a majority of the members may form the cluster without the rest.
 * @param listenNs how long a member without configured peers listens for a running cluster before it forms one.
 */
public record StartRules(boolean isJoining, boolean autoReplace, boolean startsByMajority, long listenNs)
{
    /**
     * The default of {@code listenNs}. Running members send many messages within this time, even if Aeron has to
     * connect them first.
     */
    private static final long LISTEN_NS = 500_000_000L;

    /** All members form the cluster together, and only an operator can replace one. */
    public static final StartRules DEFAULT = new StartRules(false, false, false, LISTEN_NS);
}
