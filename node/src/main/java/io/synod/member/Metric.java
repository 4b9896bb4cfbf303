// SPDX-License-Identifier: Apache-2.0
package io.synod.member;

import java.util.Locale;

/**
 * The metrics that a member publishes for tools; {@code synod status --dir} prints them with their labels, and
 * {@code /metrics} with their help. To add one, add a line here and a call of {@link MemberMetrics#set}.
 */
public enum Metric
{
    ROLE("role: 0 follower, 1 candidate, 2 leader"),
    LEADER_BALLOT("leaderBallot: greater for each new leader; 0 while none is known"),
    PROMISED_BALLOT("promisedBallot: the greatest that it has promised to follow"),
    ACCEPTED_THROUGH("acceptedThrough: last slot of its log"),
    DECIDED_THROUGH("decidedThrough: last slot that it knows to be decided"),
    DECIDED_SEQUENCE("decidedSequence: last command that it knows to be decided"),
    TAIL_POSITION("tailPosition: end of the journal", Unit.BYTES),
    DURABLE_POSITION("durablePosition: end of what is on the disk", Unit.BYTES),
    CAMPAIGNS("campaigns: elections that it has tried to win", Unit.TOTAL),
    COMMANDS("commands: taken from clients", Unit.TOTAL),
    CONNECTIONS("connections: clients that are connected"),
    SESSIONS("sessions: clients that append"),
    SUBSCRIPTIONS("subscriptions: of remote clients"),
    JOURNAL_FULL("journalFull: 1 while commands find no room"),
    REFUSED_CLIENTS("refusedClients: beyond maxConnections or the limit of open files", Unit.TOTAL),
    REFUSED_SUBSCRIPTIONS("refusedSubscriptions: too many on one connection", Unit.TOTAL),
    REFUSED_FRAMES("refusedFrames: of another cluster or version, or damaged", Unit.TOTAL),
    APPLIED_SEQUENCE("appliedSequence: last command that its state machine has applied"),
    ERRORS("errors: that ended its threads", Unit.TOTAL),
    FIRST_SEQUENCE("firstSequence: of the first command that is kept"),
    FIRST_POSITION("firstPosition: of the first journal file that is kept", Unit.BYTES),
    SNAPSHOT_SLOT("snapshotSlot: the last one that the newest snapshot stands for; 0 without one"),
    SNAPSHOT_SEQUENCE("snapshotSequence: the last one that the newest snapshot stands for"),
    SNAPSHOT_TIME("snapshotTime: when the newest snapshot was written, since 1970", Unit.TIME),
    SNAPSHOT_OUTCOME("snapshotOutcome: of the last attempt, see SnapshotOutcome"),
    MISSED_SNAPSHOTS("missedSnapshots: that were due since the last one succeeded"),
    JOURNAL_BYTES("journalBytes: of all its files", Unit.BYTES),
    SNAPSHOT_BYTES("snapshotBytes: of all snapshots", Unit.BYTES),
    FREE_BYTES("freeBytes: on the disk; -1 if not known", Unit.BYTES),
    DISK_GROWTH("diskGrowth: of journal and snapshots, in bytes a second; -1 if not known", Unit.BYTES_PER_SECOND),
    LOW_WATER("lowWater: with less free bytes the disk counts as nearly full", Unit.BYTES),
    LOG_HOLD("logHold: why nothing of the log is removed, see LogHold"),
    HEARS("hears: members that it hears, each with a bit", Unit.MEMBERS),
    REFUSED_DATAGRAMS("refusedDatagrams: not sealed with the keys, changed, or come before", Unit.TOTAL),
    MEMBERS("members: of the cluster, each with a bit", Unit.MEMBERS),
    BACKUP_TIME("backupTime: when it last gave a whole backup, since 1970", Unit.TIME),
    ELECTIONS_SILENT("electionsSilent: won because the last leader was silent", Unit.TOTAL),
    ELECTIONS_STEPPED_DOWN("electionsSteppedDown: won because the last leader ran, and led no longer", Unit.TOTAL),
    ELECTIONS_HANDED_OVER("electionsHandedOver: won because the last leader handed over", Unit.TOTAL),
    ELECTIONS_NO_LEADER("electionsNoLeader: won while no last leader was known", Unit.TOTAL),
    CAUGHT_UP("caughtUp: 1 as soon as it has what its leader had, and votes if it is to vote"),
    HELD_CLIENTS("heldClients: that wait because they append more than their limits allow"),
    KEYS_FINGERPRINT("keysFingerprint: Identifies the contents of the key file in use; 0 without one."),
    UNKNOWN_SECRET("unknownSecret: 1 for each silent peer that seems to use an unknown secret.", Unit.MEMBERS),
    AWAITED_LINKS("awaitedLinks: 1 for each running voter that has had no two-way link since startup.", Unit.MEMBERS);

    /** What a metric counts, and what that is called by Prometheus' rules. */
    public enum Unit
    {
        NUMBER(""), TOTAL("_total"), BYTES("_bytes"), BYTES_PER_SECOND("_bytes_per_second"),
        /** Milliseconds since 1970, which Prometheus wants as seconds; 0 if it was never. */
        TIME("_timestamp_seconds"),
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

    /** What it tells, without its name. */
    public String help()
    {
        return label.substring(label.indexOf(": ") + 2);
    }

    public Unit unit()
    {
        return unit;
    }

    /** As in {@code synod_free_bytes}. */
    public String prometheusName()
    {
        return "synod_" + name().toLowerCase(Locale.ROOT).replaceFirst("_(bytes|time)$", "") + unit.suffix;
    }
}
