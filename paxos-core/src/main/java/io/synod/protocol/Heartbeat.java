// SPDX-License-Identifier: Apache-2.0
package io.synod.protocol;

import io.synod.annotation.Internal;

/**
 * The periodic message from each member to its peers: which members it can hear, which leader it follows, and where its
 * log ends. Instances are reusable. See section 6 of {@code docs/internals/protocol.md}.
 */
@Internal
public final class Heartbeat extends LogExtent
{
    /** The priority of a member that is not ready to lead, or that does not report one. */
    public static final int NOT_READY = -1;

    private long promisedBallot;
    private long leaderBallot;
    private long heard;
    private boolean leaderAlive;
    private boolean quorumConnected;
    private long firstSlotKept;
    private long readRound;
    private long answeredRound;
    private long decisionDelayNs;
    private boolean lacksSpace;
    private long sentNs;
    private long echoNs;
    private int sendingLength;
    private int priority = NOT_READY;
    private long serial;
    private long echoedSerial;
    private boolean wantsEcho;

    /**
     * Sets the sender's view of the leader and of its links.
     *
     * @param newPromisedBallot the highest ballot that the sender has promised.
     * @param newLeaderBallot    the ballot that it follows or leads at, or {@link Ballot#NONE}.
     * @param newHeard the {@link MemberSet} of those that it has heard from within the leader timeout, and itself.
     * @param newLeaderAlive     whether it considers its leader alive, or an election to be in progress.
     * @param newQuorumConnected whether it has two-way links to the quorums that it needs.
     */
    public Heartbeat links(
        final long newPromisedBallot,
        final long newLeaderBallot,
        final long newHeard,
        final boolean newLeaderAlive,
        final boolean newQuorumConnected)
    {
        promisedBallot = newPromisedBallot;
        leaderBallot = newLeaderBallot;
        heard = newHeard;
        leaderAlive = newLeaderAlive;
        quorumConnected = newQuorumConnected;
        return this;
    }

    /** Sets the sender's log position; see {@link LogExtent}. */
    public Heartbeat log(final long newChainBallot, final long newAcceptedThrough, final long newDecidedThrough)
    {
        chainBallot = newChainBallot;
        acceptedThrough = newAcceptedThrough;
        decidedThrough = newDecidedThrough;
        return this;
    }

    /** Sets the sender's first slot that is not truncated; {@link Slot#NONE} for members that do not report this. */
    public Heartbeat firstSlotKept(final long newFirstSlotKept)
    {
        firstSlotKept = newFirstSlotKept;
        return this;
    }

    /**
     * Sets the read rounds, with which a leader confirms that it still leads before it serves reads.
     *
     * @param newReadRound     the sender's latest round if it is the leader, otherwise 0.
     * @param newAnsweredRound the latest round that the sender has received from its leader, or 0.
     */
    public Heartbeat reads(final long newReadRound, final long newAnsweredRound)
    {
        readRound = newReadRound;
        answeredRound = newAnsweredRound;
        return this;
    }

    /** Sets how long the sender would delay decisions once elected, to let an earlier leader's read lease expire. */
    public Heartbeat decisionDelay(final long newDecisionDelayNs)
    {
        decisionDelayNs = newDecisionDelayNs;
        return this;
    }

    /** Sets whether the sender's journal has no space for commands; false for members that do not report this. */
    public Heartbeat lacksSpace(final boolean newLacksSpace)
    {
        lacksSpace = newLacksSpace;
        return this;
    }

    /**
     * Sets the fields that describe the link to one receiver. Each is 0 if there is nothing to report.
     *
     * @param newSentNs        the sender's monotonic clock.
     * @param newEchoNs the {@code sentNs} of the last heartbeat that the sender got from the receiver, plus the time
     *     since that heartbeat arrived. The receiver computes the round-trip time from it.
     * @param newSendingLength the length of the longest entry that may still be in flight to the receiver.
     */
    public Heartbeat link(final long newSentNs, final long newEchoNs, final int newSendingLength)
    {
        sentNs = newSentNs;
        echoNs = newEchoNs;
        sendingLength = newSendingLength;
        return this;
    }

    /** Sets the sender's priority for leadership (0 is the most preferred), or {@link #NOT_READY}. */
    public Heartbeat priority(final int newPriority)
    {
        priority = newPriority;
        return this;
    }

    /**
     * Sets the fields of a <i>standing</i> heartbeat. The sender repeats such a heartbeat only until the receiver has
     * echoed its serial number. It then stays valid as long as the sender's {@link Pulse}s arrive.
     *
     * @param newSerial       increases whenever the content for this receiver changes; 0 for an ordinary heartbeat.
     * @param newEchoedSerial the serial of the last heartbeat that the sender got from the receiver.
     * @param newWantsEcho    whether the receiver has yet to echo {@code newSerial}.
     */
    public Heartbeat standing(final long newSerial, final long newEchoedSerial, final boolean newWantsEcho)
    {
        serial = newSerial;
        echoedSerial = newEchoedSerial;
        wantsEcho = newWantsEcho;
        return this;
    }

    /** Copies the content: all fields except timestamps, serials and {@link #wantsEcho}. */
    public Heartbeat copyContent(final Heartbeat other)
    {
        sendingLength = other.sendingLength;
        return links(other.promisedBallot, other.leaderBallot, other.heard, other.leaderAlive, other.quorumConnected)
            .log(other.chainBallot, other.acceptedThrough, other.decidedThrough)
            .firstSlotKept(other.firstSlotKept)
            .reads(other.readRound, other.answeredRound)
            .decisionDelay(other.decisionDelayNs)
            .lacksSpace(other.lacksSpace)
            .priority(other.priority);
    }

    /** Whether {@link #copyContent} would change nothing. */
    public boolean hasSameContent(final Heartbeat other)
    {
        final boolean hasSameLinks = promisedBallot == other.promisedBallot && leaderBallot == other.leaderBallot &&
            heard == other.heard && leaderAlive == other.leaderAlive && quorumConnected == other.quorumConnected;
        final boolean hasSameLog = chainBallot == other.chainBallot && acceptedThrough == other.acceptedThrough &&
            decidedThrough == other.decidedThrough && firstSlotKept == other.firstSlotKept &&
            sendingLength == other.sendingLength;
        return hasSameLinks && hasSameLog && readRound == other.readRound && answeredRound == other.answeredRound &&
            decisionDelayNs == other.decisionDelayNs && lacksSpace == other.lacksSpace && priority == other.priority;
    }

    public long firstSlotKept()
    {
        return firstSlotKept;
    }

    public long serial()
    {
        return serial;
    }

    public long echoedSerial()
    {
        return echoedSerial;
    }

    public boolean wantsEcho()
    {
        return wantsEcho;
    }

    public long sentNs()
    {
        return sentNs;
    }

    public long echoNs()
    {
        return echoNs;
    }

    public int sendingLength()
    {
        return sendingLength;
    }

    public int priority()
    {
        return priority;
    }

    public boolean lacksSpace()
    {
        return lacksSpace;
    }

    public long decisionDelayNs()
    {
        return decisionDelayNs;
    }

    public long readRound()
    {
        return readRound;
    }

    public long answeredRound()
    {
        return answeredRound;
    }

    public long promisedBallot()
    {
        return promisedBallot;
    }

    public long leaderBallot()
    {
        return leaderBallot;
    }

    public long heard()
    {
        return heard;
    }

    public boolean leaderAlive()
    {
        return leaderAlive;
    }

    public boolean quorumConnected()
    {
        return quorumConnected;
    }
}
