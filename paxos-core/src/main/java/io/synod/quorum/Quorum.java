// SPDX-License-Identifier: Apache-2.0
package io.synod.quorum;

import io.synod.protocol.ConfigException;

/**
 * The quorum sizes of both Paxos phases. Every phase-1 quorum intersects every phase-2 quorum, because
 * {@code phase1 + phase2 > memberCount} (Howard, Malkhi, Spiegelman: "Flexible Paxos", 2016, section 4).
 *
 * @param memberCount the number of voters, from 1 to 64.
 * @param phase1      the number of voters that must promise, from 1 to {@code memberCount}.
 * @param phase2      the number of voters that must accept, from 1 to {@code memberCount}.
 */
public record Quorum(int memberCount, int phase1, int phase2)
{
    public Quorum
    {
        inRange("memberCount", memberCount, 64);
        inRange("phase1", phase1, memberCount);
        inRange("phase2", phase2, memberCount);
        if (phase1 + phase2 <= memberCount)
        {
            throw new ConfigException("quorum.phase1=" + phase1 + " + quorum.phase2=" + phase2 +
                " must be > memberCount=" + memberCount + ", or two leaders may decide differently");
        }
    }

    /**
     * Returns majority quorums for both phases: {@code memberCount / 2 + 1}.
     *
     * @param memberCount the number of voters.
     */
    public static Quorum majority(final int memberCount)
    {
        return new Quorum(memberCount, memberCount / 2 + 1, memberCount / 2 + 1);
    }

    /** Returns the greater of the two sizes. A member needs this many voters to be elected and then to decide. */
    public int both()
    {
        return Math.max(phase1, phase2);
    }

    private static void inRange(final String name, final int value, final int greatest)
    {
        if (value < 1 || value > greatest)
        {
            throw new ConfigException("quorum." + name + "=" + value + " must be in [1, " + greatest + "]");
        }
    }
}
