// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import io.synod.protocol.Ballot;
import io.synod.transport.client.ClusterMembers;

/** What a client knows of one member. {@link Members} changes it. */
final class KnownMember
{
    static final long LONG_AGO = Long.MIN_VALUE / 2;

    final int memberId;
    boolean isServing;
    boolean isSessionTold;
    /** Whether it has said last that it serves no more clients. */
    boolean isRefusing;
    boolean knowsPositions;
    long leaderBallot = Ballot.NONE;
    /** Who it has said that the members are; null before. */
    ClusterMembers cluster;
    long heardNs = LONG_AGO;
    long connectSentNs = LONG_AGO;
    /** When the first unanswered Connect was sent; {@link #LONG_AGO} if there is none. */
    long soughtSinceNs = LONG_AGO;
    long keepAliveSentNs = LONG_AGO;
    /** When a part of a long answer came last. */
    long partNs = LONG_AGO;
    long decidedSequence;
    /** Of a member that leads. */
    int refusal;

    KnownMember(final int memberId)
    {
        this.memberId = memberId;
    }
}
