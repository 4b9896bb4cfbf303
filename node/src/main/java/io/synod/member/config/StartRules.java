// SPDX-License-Identifier: Apache-2.0
package io.synod.member.config;

/**
 * How a member starts if its directory is empty, or does not fit its code.
 *
 * @param isJoining        whether it asks to join an existing cluster.
 * @param autoReplace whether it takes its old place in the cluster, without an operator, if its directory was lost.
 * @param startsByMajority whether a majority of the members may form the cluster without the rest.
 * @param listenNs how long a member without configured peers listens for a running cluster before it forms one.
 * @param dropsStateMachine whether it may run without a state machine, although its directory has the state of one.
 */
public record StartRules(
    boolean isJoining, boolean autoReplace, boolean startsByMajority, long listenNs, boolean dropsStateMachine)
{
    /**
     * The default of {@code listenNs}. Running members send many messages within this time, even if Aeron has to
     * connect them first.
     */
    private static final long LISTEN_NS = 500_000_000L;

    /** All members form the cluster together, and only an operator can replace one. */
    public static final StartRules DEFAULT = new StartRules(false, false, false, LISTEN_NS);

    /** Creates the rules of a member that keeps its state machine. */
    public StartRules(
        final boolean isJoining, final boolean autoReplace, final boolean startsByMajority, final long listenNs)
    {
        this(isJoining, autoReplace, startsByMajority, listenNs, false);
    }
}
