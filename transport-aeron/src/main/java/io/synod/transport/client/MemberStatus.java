// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.synod.annotation.Internal;
import io.synod.protocol.MemberSet;

/** A member's status, for operators and tools. This is a plain data object with public fields. */
public final class MemberStatus
{
    /** A member's role in leader election. */
    public enum Role
    {
        /** The member follows a leader, or is waiting for one. Learners are followers too. */
        FOLLOWER,

        /** The member is campaigning for leadership. */
        CANDIDATE,

        /** The member is the leader, as far as it knows. */
        LEADER,

        /** A role that only a later release knows. */
        UNKNOWN
    }

    /** How durably a member stores a command before it acknowledges it. */
    public enum Durability
    {
        /** Synced to disk with fsync. */
        FLUSHED,

        /** Written to the page cache, without waiting for the disk. */
        WRITTEN,

        /** A durability that only a later release knows. */
        UNKNOWN
    }

    /** Maximum number of members in one message. */
    public static final int MAX_PEERS = 64;

    /** Maximum length of a member list in bytes. A longer list is not sent. */
    public static final int MAX_LIST_LENGTH = 4096;

    /** Length of {@link #commandTimes} and {@link #forceTimes}. */
    public static final int TIMES = 17;

    /** The member's release. */
    public String release = "";

    /** The value of the member's {@code members} option; empty if it was not sent. */
    public String members = "";

    /** The voters, as a bit set; 0 if it was not sent. The other {@link #members} are learners. */
    public long voters;

    /** The membership's version number, starting at 1. */
    public int epoch = 1;

    /**
     * How much of the log the member retains; null if it was not sent.
     *
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag")
    @Internal
    public LogStatus log;

    /**
     * The state of the member's key file; null if it has none.
     *
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag")
    @Internal
    public KeyStatus keys;

    /**
     * The member's summary of the named logs; null without the option {@code namedLogs}.
     *
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag")
    @Internal
    public NamedLogsStatus namedLogs;

    /**
     * Zones and the largest named logs; empty without the option {@code namedLogs}.
     *
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag")
    @Internal
    public PlacementStatus placement = PlacementStatus.EMPTY;

    /**
     * The versions of the member's state machines, except for those with version 0. The main log's status also has up
     * to ten entries for named logs whose newest version is not active yet.
     */
    public List<MachineVersion> versions = new ArrayList<>();

    private Map<MachineVersion, VersionDetails> versionDetails = Map.of();

    /**
     * The problems that the member has detected in itself.
     *
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag")
    @Internal
    public List<Alarm> alarms = new ArrayList<>();

    /** The highest ballot that the member has promised. */
    public long promisedBallot;

    /** The ballot of the leader that the member knows. The leader may be the member itself. */
    public long leaderBallot;

    /** The last slot that the member has accepted at its latest ballot. */
    public long acceptedThrough;

    /** The last slot that the member knows to be decided. */
    public long decidedThrough;

    /** The last sequence that the member knows to be decided. */
    public long decidedSequence;

    /** End of the journal: the position after the last record. */
    public long tailPosition;

    /** Position in the journal up to which records are durable. */
    public long durablePosition;

    /** Number of campaigns since startup. */
    public long campaigns;

    /** Number of commands accepted from clients since startup. */
    public long commands;

    /**
     * A histogram of command latency on this member while it was the leader. Each bucket's count wraps at 2^32.
     */
    public final long[] commandTimes = new long[TIMES];

    /** Number of fsyncs since startup. */
    public long forces;

    /** A histogram of fsync times, with the same buckets as {@link #commandTimes}. */
    public final long[] forceTimes = new long[TIMES];

    /** Milliseconds since the member last served a complete backup; -1 if it never has. */
    public long backupAgeMs = -1;

    /** The version of the protocol between members that all have reached; 0 if it is unknown. */
    public int featureLevel;

    /** Whether this replica of a named log refuses commands, also after a restart, and has none that are undecided. */
    public boolean isSealed;

    /** Number of rejected frames from peers and clients since startup. */
    public long refusedFrames;

    /** The role's wire code: 0 follower, 1 candidate, 2 leader. Prefer {@link #role()}. */
    public int role;

    /** The durability's wire code: 1 flushed, 2 written. Prefer {@link #durability()}. */
    public int durability;

    /** Number of open sessions. */
    public int sessions;

    /** Number of client connections. */
    public int connections;

    /** Number of remote subscriptions. */
    public int subscriptions;

    /** Number of damaged entries that have not yet been repaired from peers. */
    public int faultySlots;

    /** Whether entries are being rejected because the disk is full. */
    public boolean isJournalFull;

    /** Whether the member is missing older decided entries, which it is fetching from peers. */
    public boolean hasHole;

    /** This member's view of every member, including itself. */
    public final List<Peer> peers = new ArrayList<>();

    /**
     * The member's links to the peers that it has reached.
     *
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag")
    @Internal
    public final List<LinkStatus> links = new ArrayList<>();

    /** Returns more about some of the {@link #versions}. */
    @Internal
    public Map<MachineVersion, VersionDetails> versionDetails()
    {
        return versionDetails;
    }

    @Internal
    public void versionDetails(final Map<MachineVersion, VersionDetails> details)
    {
        versionDetails = details;
    }

    /** Returns the member's role, or {@link Role#UNKNOWN} for a code that this release does not know. */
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

    /** Returns the member's durability, or {@link Durability#UNKNOWN} for a code that this release does not know. */
    public Durability durability()
    {
        return switch (durability)
        {
            case 1 -> Durability.FLUSHED;
            case 2 -> Durability.WRITTEN;
            default -> Durability.UNKNOWN;
        };
    }

    /** Returns the learners as a bit set: all reported members except the voters. */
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
     * One member's state, as seen by another.
     *
     * @param memberId        the member's id.
     * @param isHeard         whether a message from it arrived within the leader timeout.
     * @param hears           the members that it hears, as a bit set.
     * @param leaderBallot    the ballot of the leader that it follows.
     * @param acceptedThrough the last slot that it has accepted at its latest ballot.
     * @param decidedThrough  the last slot that it knows to be decided.
     */
    public record Peer(
        int memberId, boolean isHeard, long hears, long leaderBallot, long acceptedThrough, long decidedThrough)
    {
    }
}
