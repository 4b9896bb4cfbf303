// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import java.util.ArrayList;
import java.util.List;

import io.synod.protocol.MemberSet;

/**
 * The status of a member, for people and tools. A plain data object with public fields. It may allocate, because it is
 * rarely requested.
 */
public final class MemberStatus
{
    /** The role of a member in the choice of a leader. */
    public enum Role
    {
        /** It follows a leader, or waits for one. Learners are followers too. */
        FOLLOWER,

        /** It tries to become the leader. */
        CANDIDATE,

        /** It leads, as far as it knows. */
        LEADER,

        /** A role of a later release. */
        UNKNOWN
    }

    /** What a member does with a command before it counts for a quorum. */
    public enum Durability
    {
        /** It forces the command to its disk. */
        FLUSHED,

        /** It writes the command to its file, and does not wait for the disk. */
        WRITTEN,

        /** A durability of a later release. */
        UNKNOWN
    }

    /** Greatest number of members in one message. */
    public static final int MAX_PEERS = 64;

    /** Greatest length of a member list in bytes; a longer one is not sent. */
    public static final int MAX_LIST_LENGTH = 4096;

    /** Length of {@link #commandTimes} and {@link #forceTimes}. */
    public static final int TIMES = 17;

    /** Greatest length of {@link #release}. */
    public static final int MAX_RELEASE_LENGTH = 32;

    /** Which release the member is; empty if it is one that does not tell: {@code 5d31bcc3} or older. */
    public String release = "";

    /** The option {@code members} of the member; empty if it was not sent. */
    public String members = "";

    /** Members that vote, as bits; 0 if it was not sent. Others in {@link #members} are learners. */
    public long voters;

    /** Number of the membership: 1 until it changes. */
    public int epoch = 1;

    /** What the member keeps of the log; null if it was not sent. */
    public LogStatus log;

    /** The state of the member's key file; null if it has none, or its release is older than 0.1.0. */
    public KeyStatus keys;

    /** What the member knows to be wrong with itself. */
    public List<Alarm> alarms = new ArrayList<>();

    /** The greatest promised ballot. */
    public long promisedBallot;

    /** The ballot of the leader that it follows, or its own. */
    public long leaderBallot;

    /** Last slot of its chain. */
    public long acceptedThrough;

    /** Last slot known decided. */
    public long decidedThrough;

    /** Last sequence known decided. */
    public long decidedSequence;

    /** End of the journal: the position after the last record. */
    public long tailPosition;

    /** Position in the journal up to which records are durable. */
    public long durablePosition;

    /** Number of campaigns since the start. */
    public long campaigns;

    /** Number of commands accepted from clients since the start. */
    public long commands;

    /**
     * How often these have waited how long at this leader. Each number stands for a range of times, and begins again
     * behind 2^32; all are 0 of members that do not tell.
     */
    public final long[] commandTimes = new long[TIMES];

    /** How often the disk was forced since the start. */
    public long forces;

    /** How long that has taken, as above. */
    public final long[] forceTimes = new long[TIMES];

    /** Milliseconds since the member has last given a whole backup; -1 if it never has, or does not tell. */
    public long backupAgeMs = -1;

    /** Number of refused frames of peers and clients since the start. */
    public long refusedFrames;

    /** The role as it is sent: 0 follower, 1 candidate, 2 leader. Prefer {@link #role()}. */
    public int role;

    /** The durability as it is sent: 1 flushed, 2 written. Prefer {@link #durability()}. */
    public int durability;

    /** Number of open sessions. */
    public int sessions;

    /** Number of connections of clients. */
    public int connections;

    /** Number of subscriptions of clients. */
    public int subscriptions;

    /** Number of slots with damaged entries that were not fetched from peers yet. */
    public int faultySlots;

    /** Whether entries are refused because the disk is full. */
    public boolean isJournalFull;

    /** Whether decided entries below the chain are missing. */
    public boolean hasHole;

    /** The state of each member as this one knows it, including itself. */
    public final List<Peer> peers = new ArrayList<>();

    /**
     * The role of the member.
     *
     * @return {@link Role#UNKNOWN} for a number that this release does not know.
     */
    public Role role()
    {
        return switch (role)
        {
            case 0 -> Role.FOLLOWER;
            case 1 -> Role.CANDIDATE;
            case 2 -> Role.LEADER;
            default -> Role.UNKNOWN;
        };
    }

    /**
     * What the member does with a command before it counts for a quorum.
     *
     * @return {@link Durability#UNKNOWN} for a number that this release does not know.
     */
    public Durability durability()
    {
        return switch (durability)
        {
            case 1 -> Durability.FLUSHED;
            case 2 -> Durability.WRITTEN;
            default -> Durability.UNKNOWN;
        };
    }

    /**
     * Members that do not vote.
     *
     * @return all that this member speaks of, without the voters.
     */
    public long learners()
    {
        long learners = MemberSet.EMPTY;
        for (final Peer peer : peers)
        {
            learners = MemberSet.with(learners, peer.memberId());
        }
        return learners & ~voters;
    }

    /**
     * The state of one member as another one knows it.
     *
     * @param memberId        id of the member.
     * @param isHeard         whether a message came from it within the leader timeout.
     * @param hears           the members that it hears, as bits.
     * @param leaderBallot    ballot of the leader that it follows.
     * @param acceptedThrough last slot of its chain.
     * @param decidedThrough  last slot that it knows decided.
     */
    public record Peer(
        int memberId, boolean isHeard, long hears, long leaderBallot, long acceptedThrough, long decidedThrough)
    {
    }
}
