// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.plan;

/**
 * Shapes of network partitions. The member at the centre has number 0. {@link #CHAIN}, {@link #STAR} and {@link
 * #CONSTRAINED} are the partial partitions described in Ng, Haridi, Carbone: "Omni-Paxos", EuroSys 2023, section 2.
 */
public final class Shapes
{
    /** The centre is cut off from all other members. */
    public static final int ISOLATE = 0;
    /** Two halves that cannot reach each other. */
    public static final int HALVES = 1;
    /** Two halves that are connected only through the centre. */
    public static final int BRIDGE = 2;
    /** Each member is connected only to its two neighbours. */
    public static final int RING = 3;
    /** A line: each member is connected to its neighbours, so the two ends have only one link. */
    public static final int CHAIN = 4;
    /** All members are connected only to the centre, so any other leader loses its quorum. */
    public static final int STAR = 5;
    /** A star whose last member is completely isolated. The Omni-Paxos paper calls this "constrained election". */
    public static final int CONSTRAINED = 6;
    /** The centre receives from all members, but its own messages are lost. */
    public static final int MUTE = 7;
    /** The centre receives nothing, but its own messages arrive. */
    public static final int DEAF = 8;

    private Shapes()
    {
    }

    /** Whether a link is up in a shape of {@code n} members, which are numbered with the centre as 0. */
    public static boolean isUp(final int shape, final int from, final int to, final int n)
    {
        if (from == to)
        {
            return true;
        }
        return switch (shape)
        {
            case ISOLATE -> from != 0 && to != 0;
            case HALVES -> from < n / 2 == to < n / 2;
            case BRIDGE -> from == 0 || to == 0 || from <= n / 2 == to <= n / 2;
            case RING -> Math.floorMod(from - to, n) == 1 || Math.floorMod(to - from, n) == 1;
            case CHAIN -> Math.abs(from - to) == 1;
            case STAR -> from == 0 || to == 0;
            case CONSTRAINED -> (from == 0 || to == 0) && from != n - 1 && to != n - 1;
            case MUTE -> from != 0;
            case DEAF -> to != 0;
            default -> throw new IllegalArgumentException("shape=" + shape + " must be in [0, 8]");
        };
    }
}
