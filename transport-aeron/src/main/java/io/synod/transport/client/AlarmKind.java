// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import io.synod.annotation.Internal;

/**
 * The kinds of alarm, with the wording that log messages and {@code synod doctor} use. The ordinal is the wire
 * encoding, so add new kinds at the end.
 */
@Internal
public enum AlarmKind
{
    /** An alarm kind that only a later release knows. Only its cause is known. */
    OTHER("reports a problem", "the member runs a newer release of Synod, which knows this problem", "run 'synod " +
        "doctor' from that release"),

    /** The next journal segment cannot be created. */
    DISK_FULL(
        "has a full disk",
        "it cannot store new entries: as leader it rejects commands, and as follower it falls behind",
        "free space on the disk of its data directory; it resumes automatically"),

    /** A write or fsync is not returning. */
    DISK_STALLED(
        "has a stalled disk",
        "it cannot vote until the disk responds; the others continue while they are a majority",
        "check its disk and 'dmesg' for a frozen file system, a failing disk or unreachable network storage"),

    /** The member's open files are no longer the ones in its directory. */
    DIRECTORY_GONE(
        "has lost its data directory",
        "everything that it writes, including its votes, is lost when its process exits",
        "check whether a disk was mounted over the directory; otherwise leave the member running until 'synod member " +
            "replace' has replaced it"),

    /** The disk has little free space. */
    LOW_ROOM(
        "is low on disk space",
        "when the disk is full, it cannot store new entries",
        "free space on the disk of its data directory"),

    /** The member's error log has new entries. The member keeps running. */
    ERRORS(
        "has logged errors",
        "it keeps running",
        "'synod status --dir DIR' on its machine lists them"),

    /** The state machine is rejecting commands that would make its state outgrow the heap. */
    STATE_FULL(
        "has no heap for more state",
        "while it is the leader, a store rejects commands that grow it, but not reads and deletes; a service without " +
        "a limit grows until its snapshots fail",
        "delete data that is no longer needed, or restart all members with a larger -Xmx"),

    /** The process is close to its limit of open files and sockets. */
    FEW_DESCRIPTORS(
        "is running out of file descriptors",
        "it rejects new clients to keep descriptors for its journal, and rejects commands when none is left",
        "restart it with a higher limit: LimitNOFILE= in its systemd unit, 'ulimit -Hn' in a shell"),

    /** Datagrams from a peer arrive, but datagrams to it do not. */
    LINK_ONE_WAY(
        "has a one-way link",
        "a link that works in only one direction is unusable: neither member can lead the other",
        "check the firewalls and routes for UDP from its machine to the other member"),

    /** The key file has changed and cannot be loaded. */
    KEY_FILE(
        "cannot reload its key file",
        "it keeps using the previous contents, so new secrets and withdrawals do not take effect on this member",
        "fix the file; the member retries every second"),

    /** A silent peer seems to use a secret that is not in this member's key file. */
    UNKNOWN_SECRET(
        "shares no secret with a peer",
        "members without a common secret cannot communicate",
        "copy the current key file to every member"),

    /** A journal or a snapshot has changed on disk. The alarm outlasts the repair by an hour. */
    DAMAGED_DATA(
        "has found damaged data on its disk",
        "no reader gets that data, and the member repairs it from other members if it can; the disk may be failing",
        "check 'dmesg' and the disk's health, and replace the disk if damage recurs; this finding ends an hour after " +
        "the repair, or at a restart"),

    /** A call of the state machine does not return. */
    MACHINE_STUCK(
        "has a stuck state machine",
        "it answers no commands or queries; another member leads, unless all of them are stuck",
        "if the call is only slow, the member resumes automatically. Otherwise fix the state machine, and restart " +
        "the member; 'synod status --dir DIR' has the stack trace. 'synod skip' skips a command that blocks " +
        "all members"),

    /** The digests of this member's state machine and a peer's differ. */
    STATES_DIFFER(
        "has a state that differs from other members'",
        "the state machine is not deterministic, or the members run different code. A member that a majority " +
        "outvotes has stopped; without a majority, the members answer no commands or queries",
        "fix the cause, and then follow 'Diverged state machines' in docs/operating/troubleshooting.md"),

    /** The last snapshot could not be written, or has failed its trial restore. */
    SNAPSHOT_UNRESTORABLE(
        "has snapshots that cannot be written or restored",
        "it discards them, so its log is not truncated, and grows until the disk is full",
        "fix the state machine, and restart the member; 'synod status --dir DIR' has the whole error. If the cause " +
        "has passed, 'synod snapshot take' ends this finding"),

    /** The wall clock differs from those of the other members. */
    CLOCK_SKEW(
        "has a wrong clock",
        "its logs use the majority's time instead; but if most clocks are wrong, records expire and timers fire early",
        "compare the date and the time service (NTP) on the machines of all members; no restart is needed"),

    /** A peer runs a release below the cluster's feature level. */
    OLD_PEER(
        "refuses a member that runs an old release",
        "the logs may hold data that this release cannot read, so that member takes no part in the cluster",
        "upgrade that member, and start it with the same data directory"),

    /** A client runs a release that the member no longer serves. The alarm lasts for a minute. */
    OLD_CLIENT(
        "refuses a client that runs an unsupported release",
        "that client can neither append nor read",
        "upgrade that client to release " + ClientVersions.OLDEST_RELEASE + " or later; it continues where it stopped"),

    /** A service's migration has failed on a copy of the state. */
    MIGRATION_FAILS(
        "cannot migrate a service's state",
        "the new version is not activated; the active one keeps running, and the members can still be rolled back",
        "deploy a build with a corrected migration and the same version, or roll back. If you correct the data " +
        "instead, the members try again automatically"),

    /** The state machine's snapshots need a trial restore, and there is no spare instance for it. */
    SNAPSHOT_UNTRIED(
        "cannot try its state machine's snapshots",
        "it takes none, so its log is not truncated, and grows until the disk is full; nothing is lost",
        "pass the state machine with stateMachineFactory (in Spring, give its bean the scope prototype), or return " +
        "true from MachineKind.allowsTrial. If there can be no second instance, test the snapshots yourself, and " +
        "return false from needsTrialRestore"),

    /** A member that serves the network has credentials, but does not require them. */
    OPEN(
        "admits anyone, although it has credentials",
        "anyone who can reach it can read and change all logs, and remove members",
        "once all members and clients have credentials, remove 'open' from the key file or secret of every member");

    private static final AlarmKind[] ALL = values();

    private final String found;
    private final String meaning;
    private final String remedy;

    AlarmKind(final String found, final String meaning, final String remedy)
    {
        this.found = found;
        this.meaning = meaning;
        this.remedy = remedy;
    }

    /** Returns the problem, as a phrase that follows "member 2". */
    public String found()
    {
        return found;
    }

    /** Returns the consequence for the cluster. */
    public String meaning()
    {
        return meaning;
    }

    /** Returns the recommended action. */
    public String remedy()
    {
        return remedy;
    }

    /** Returns the kind with the given wire code, or {@link #OTHER} if the code is unknown. */
    public static AlarmKind of(final int code)
    {
        return code < 0 || code >= ALL.length ? OTHER : ALL[code];
    }
}
