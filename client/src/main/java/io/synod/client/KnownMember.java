// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import io.synod.protocol.Ballot;
import io.synod.transport.client.AckMode;
import io.synod.transport.client.ClientVersions;
import io.synod.transport.client.ClusterMembers;
import io.synod.transport.client.MachineMethod;

/** What a client knows about one member. {@link Members} updates it. */
final class KnownMember
{
    static final long LONG_AGO = Long.MIN_VALUE / 2;

    final int memberId;
    boolean isServing;
    boolean isSessionReported;
    /** Whether the member last reported that it accepts no more clients. */
    boolean isRefusing;
    /** Whether the member's release is too old for this client. */
    boolean isOutdated;
    int version = ClientVersions.CURRENT;
    long leaderBallot = Ballot.NONE;
    int durability;
    /** The mode in the last keep-alive. */
    AckMode ackMode = AckMode.DIRECT;
    /** The membership that the member last reported; null before its first report. */
    ClusterMembers cluster;
    long heardNs = LONG_AGO;
    long connectSentNs = LONG_AGO;
    /** When the first unanswered Connect message was sent; {@link #LONG_AGO} if there is none. */
    long connectingSinceNs = LONG_AGO;
    long keepAliveSentNs = LONG_AGO;
    /** When the last part of a long answer arrived. */
    long partNs = LONG_AGO;
    long decidedSequence;
    /** The method in which the member's state machine was stuck at its last report. */
    MachineMethod stuckMethod = MachineMethod.NONE;
    /** The same for the next report. A member announces it just before the report. */
    MachineMethod nextStuckMethod = MachineMethod.NONE;
    /** Why the member rejects this client, as a code of {@code Refusals}. It is recorded only for a leader. */
    int refusal;

    KnownMember(final int memberId)
    {
        this.memberId = memberId;
    }
}
