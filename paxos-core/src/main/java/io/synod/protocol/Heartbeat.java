// SPDX-License-Identifier: Apache-2.0
package io.synod.protocol;

import io.synod.annotation.Internal;

/**
 * What each member tells its peers at intervals: which members it hears, which leader it follows, and how far its log
 * reaches. A reusable record. {@code docs/internals/protocol.md} 6 has the rules.
 */
@Internal
public final class Heartbeat extends LogReach
{
    /** The priority of a member that is not ready to lead, or that does not report one. */
    public static final int NOT_READY = -1;

    private long promisedBallot;
    private long leaderBallot;
    private long heard;
    private boolean leaderAlive;
    private boolean quorumConnected;
    private long readRound;
    private long answeredRound;
    private long holdsBackNs;
    private boolean lacksRoom;
    private long sentNs;
    private long echoNs;
    private int sendingLength;
    private int priority = NOT_READY;
    private long serial;
    private long echoedSerial;
    private boolean wantsEcho;

    /**
     * Sets what the sender knows of leaders and links.
     *
     * @param newPromisedBallot  greatest ballot that it has promised.
     * @param newLeaderBallot    ballot that it follows or leads at, or {@link Ballot#NONE}.
     * @param newHeard           the members heard within the leader timeout, itself included: a {@link MemberSet}.
     * @param newLeaderAlive     whether it has not lost its leader.
     * @param newQuorumConnected whether it has good links to the quorums that it needs.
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

    /** Sets how far the sender's log reaches: the last slot of its chain, and of the decided entries that it holds. */
    public Heartbeat log(final long newChainBallot, final long newAcceptedThrough, final long newDecidedThrough)
    {
        chainBallot = newChainBallot;
        acceptedThrough = newAcceptedThrough;
        decidedThrough = newDecidedThrough;
        return this;
    }

    /**
     * Sets the rounds by which a leader makes sure, for reads, that it still leads.
     *
     * @param newReadRound     of a leader: its last one; else 0.
     * @param newAnsweredRound the last one of the followed leader that the sender has heard of; else 0.
     */
    public Heartbeat reads(final long newReadRound, final long newAnsweredRound)
    {
        readRound = newReadRound;
        answeredRound = newAnsweredRound;
        return this;
    }

    /**
     * Sets for how long the sender decides nothing if it is elected, because an earlier leader may still answer reads.
     */
    public Heartbeat holdsBack(final long newHoldsBackNs)
    {
        holdsBackNs = newHoldsBackNs;
        return this;
    }

    /** Sets whether the sender's journal has no room for commands; false for members that do not say. */
    public Heartbeat lacksRoom(final boolean newLacksRoom)
    {
        lacksRoom = newLacksRoom;
        return this;
    }

    /**
     * Sets the fields that describe the link to one receiver. Each is 0 if there is nothing to report.
     *
     * @param newSentNs        the sender's monotonic clock.
     * @param newEchoNs        the last {@code sentNs} of the receiver, plus the time since that arrived.
     * @param newSendingLength the length of the longest entry that may still be in flight to the receiver.
     */
    public Heartbeat link(final long newSentNs, final long newEchoNs, final int newSendingLength)
    {
        sentNs = newSentNs;
        echoNs = newEchoNs;
        sendingLength = newSendingLength;
        return this;
    }

    /** Sets the sender's priority, or {@link #NOT_READY}. */
    public Heartbeat priority(final int newPriority)
    {
        priority = newPriority;
        return this;
    }

    /** Clears the fields that members before version 3 of the wire format do not send. */
    public Heartbeat withoutLink()
    {
        return link(0, 0, 0).priority(NOT_READY);
    }

    /**
     * Sets the fields of a standing heartbeat, which pulses can repeat.
     *
     * @param newSerial       grows with each new content for this receiver; 0 for an ordinary heartbeat.
     * @param newEchoedSerial the serial of the receiver's last heartbeat that has arrived.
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
            .reads(other.readRound, other.answeredRound)
            .holdsBack(other.holdsBackNs)
            .lacksRoom(other.lacksRoom)
            .priority(other.priority);
    }

    /** Whether {@link #copyContent} would change nothing. */
    public boolean hasSameContent(final Heartbeat other)
    {
        final boolean hasSameLinks = promisedBallot == other.promisedBallot && leaderBallot == other.leaderBallot &&
            heard == other.heard && leaderAlive == other.leaderAlive && quorumConnected == other.quorumConnected;
        final boolean hasSameLog = chainBallot == other.chainBallot && acceptedThrough == other.acceptedThrough &&
            decidedThrough == other.decidedThrough && sendingLength == other.sendingLength;
        return hasSameLinks && hasSameLog && readRound == other.readRound && answeredRound == other.answeredRound &&
            holdsBackNs == other.holdsBackNs && lacksRoom == other.lacksRoom && priority == other.priority;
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

    public boolean lacksRoom()
    {
        return lacksRoom;
    }

    public long holdsBackNs()
    {
        return holdsBackNs;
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
