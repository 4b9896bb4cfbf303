// SPDX-License-Identifier: Apache-2.0
package io.synod.member.metrics;

import java.util.Locale;

/**
 * The metrics that a member publishes for tools; {@code synod status --dir} prints them with their labels, and {@code
 * /metrics} with their help texts. To add one, add a line here and a call of {@link MemberMetrics#set}.
 */
public enum Metric
{
    ROLE("role: The member's role: 0 follower, 1 candidate, 2 leader."),
    LEADER_BALLOT("leaderBallot: Ballot of the current leader; higher for each new leader, 0 without one."),
    PROMISED_BALLOT("promisedBallot: Highest ballot that this member has promised to follow."),
    ACCEPTED_THROUGH("acceptedThrough: Last slot in this member's log."),
    DECIDED_THROUGH("decidedThrough: Last slot that this member knows to be decided."),
    DECIDED_SEQUENCE("decidedSequence: Sequence of the last command that this member knows to be decided."),
    TAIL_POSITION("tailPosition: Position of the end of the journal.", Unit.BYTES),
    DURABLE_POSITION("durablePosition: Position up to which the journal is durable.", Unit.BYTES),
    CAMPAIGNS("campaigns: Elections that this member has started.", Unit.TOTAL),
    COMMANDS("commands: Commands received from clients.", Unit.TOTAL),
    OMITTED_ACKS("omittedAcks: Commands that this leader left to the client's own member to acknowledge.", Unit.TOTAL),
    CONNECTIONS("connections: Connected clients."),
    SESSIONS("sessions: Open sessions of appending clients."),
    SUBSCRIPTIONS("subscriptions: Subscriptions served to remote clients; those that share a stream count once."),
    JOURNAL_FULL("journalFull: 1 while commands are rejected because the journal is full."),
    REFUSED_CLIENTS("refusedClients: Clients rejected because of maxConnections or the limit of open files.",
        Unit.TOTAL),
    REFUSED_SUBSCRIPTIONS("refusedSubscriptions: Subscriptions rejected because a connection has too many.",
        Unit.TOTAL),
    REFUSED_FRAMES("refusedFrames: Frames rejected as damaged, or from another cluster or release.", Unit.TOTAL),
    APPLIED_SEQUENCE("appliedSequence: Sequence of the last command that the state machine has applied."),
    ERRORS("errors: Errors that stopped a thread of the member.", Unit.TOTAL),
    FIRST_SEQUENCE("firstSequence: Sequence of the oldest retained command."),
    FIRST_POSITION("firstPosition: Position of the oldest retained journal segment.", Unit.BYTES),
    SNAPSHOT_SLOT("snapshotSlot: Last slot that the newest snapshot covers; 0 without a snapshot."),
    SNAPSHOT_SEQUENCE("snapshotSequence: Last sequence that the newest snapshot covers."),
    SNAPSHOT_TIME("snapshotTime: When the newest snapshot was written, as Unix time.", Unit.TIME),
    SNAPSHOT_OUTCOME("snapshotOutcome: Result of the last snapshot attempt, as a code of SnapshotOutcome."),
    MISSED_SNAPSHOTS("missedSnapshots: Snapshots that were due since the last successful one."),
    JOURNAL_BYTES("journalBytes: Size of all journal files.", Unit.BYTES),
    SNAPSHOT_BYTES("snapshotBytes: Size of all snapshots.", Unit.BYTES),
    FREE_BYTES("freeBytes: Free space on the disk of the data directory.", Unit.BYTES),
    DISK_GROWTH("diskGrowth: Growth of the journal and snapshots, in bytes per second.", Unit.BYTES_PER_SECOND),
    LOW_WATER("lowWater: Free space below which the disk is considered nearly full.", Unit.BYTES),
    LOG_HOLD("logHold: Why the log is not being truncated, as a code of TruncationBlocker; " +
        "0 if nothing prevents it."),
    HEARS("hears: 1 for each member from which this member receives heartbeats.", Unit.MEMBERS),
    REFUSED_DATAGRAMS("refusedDatagrams: Datagrams rejected as unauthenticated, altered or replayed.", Unit.TOTAL),
    MEMBERS("members: 1 for each member of the cluster.", Unit.MEMBERS),
    BACKUP_TIME("backupTime: When this member last served a complete backup, as Unix time.", Unit.TIME),
    ELECTIONS_SILENT("electionsSilent: Elections won because the previous leader was silent.", Unit.TOTAL),
    ELECTIONS_STEPPED_DOWN("electionsSteppedDown: Elections won because the previous leader stepped down.", Unit.TOTAL),
    ELECTIONS_HANDED_OVER("electionsHandedOver: Elections won because the previous leader handed over.", Unit.TOTAL),
    ELECTIONS_NO_LEADER("electionsNoLeader: Elections won while no previous leader was known.", Unit.TOTAL),
    CAUGHT_UP("caughtUp: 1 once the member has caught up after startup and, if it is to be a voter, votes."),
    HELD_CLIENTS("heldClients: Clients that are throttled because they exceed their limits."),
    KEYS_FINGERPRINT("keysFingerprint: Identifies the contents of the key file in use; 0 without one."),
    UNKNOWN_SECRET("unknownSecret: 1 for each silent peer that seems to use an unknown secret.", Unit.MEMBERS),
    AWAITED_LINKS("awaitedLinks: 1 for each running voter that has had no two-way link since startup.", Unit.MEMBERS),
    LEADER_DECIDED_THROUGH("leaderDecidedThrough: Last slot that the leader has reported as decided."),
    DAMAGE_FOUND("damageFound: Damaged records and snapshots found since startup.", Unit.TOTAL),
    DAMAGE_TIME("damageTime: When a damaged record or snapshot was last found, as Unix time.", Unit.TIME),
    UNREPAIRED_DAMAGE("unrepairedDamage: Damaged entries and files that are not repaired yet."),
    BYTES_SCANNED("bytesScanned: Bytes of all logs that the background scan has read.", Unit.TOTAL),
    SCAN_TIME("scanTime: When the background scan last finished a pass over all logs, as Unix time.", Unit.TIME),
    CLOCK_SKEW("clockSkew: How far this member's wall clock is ahead of the majority's; negative if it is behind.",
        Unit.DURATION),
    LOG_TIME_LEAD("logTimeLead: How far the replicated time of any of its logs is ahead of the majority's clocks.",
        Unit.DURATION),
    LATE_DATAGRAMS("lateDatagrams: Authentic datagrams dropped as too old to be checked for a replay.", Unit.TOTAL),
    DUTY_CYCLES("dutyCycles: Iterations of the replica thread's loop.", Unit.TOTAL);

    /** A metric's unit, with its suffix by Prometheus conventions. */
    public enum Unit
    {
        NUMBER(""), TOTAL("_total"), BYTES("_bytes"), BYTES_PER_SECOND("_bytes_per_second"),
        /** Milliseconds since 1970, exported to Prometheus as seconds; 0 for never. */
        TIME("_timestamp_seconds"),
        /** Milliseconds, possibly negative, exported to Prometheus as seconds. */
        DURATION("_seconds"),
        /** One bit for each member. */
        MEMBERS("");

        private final String suffix;

        Unit(final String suffix)
        {
            this.suffix = suffix;
        }
    }

    private final String label;
    private final Unit unit;

    Metric(final String label)
    {
        this(label, Unit.NUMBER);
    }

    Metric(final String label, final Unit unit)
    {
        this.label = label;
        this.unit = unit;
    }

    String label()
    {
        return label;
    }

    /** The label without the name. */
    public String help()
    {
        return label.substring(label.indexOf(": ") + 2);
    }

    public Unit unit()
    {
        return unit;
    }

    /** The name for Prometheus, as in {@code synod_free_bytes}. */
    public String prometheusName()
    {
        return "synod_" + name().toLowerCase(Locale.ROOT).replaceFirst("_(bytes|time)$", "") + unit.suffix;
    }
}
