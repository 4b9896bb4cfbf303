// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

/**
 * The kinds of alarm, with the wording that the log and {@code synod doctor} use. The ordinal is the wire encoding, so
 * add new kinds at the end.
 */
public enum AlarmKind
{
    /** An alarm of a later release. Only its cause is known. */
    OTHER("reports a problem", "a later release of Synod has more to say about it", "run its 'synod doctor'"),

    /** The next journal segment cannot be created. */
    DISK_FULL(
        "has a full disk",
        "it can store no further entries: as leader it refuses commands, as follower it falls behind",
        "make room where its directory is, and it goes on by itself"),

    /** A write or fsync is not returning. */
    DISK_STALLED(
        "waits for its disk",
        "until the disk answers, this member takes no part; the others go on as long as they are a majority",
        "look at its machine's disk, in 'dmesg' too: a frozen or failing one, a network disk whose server is away"),

    /** The member's open files are no longer the ones in its directory. */
    DIRECTORY_GONE(
        "has lost its directory",
        "what it writes is gone when its process ends, and so is its vote",
        "leave it running until another member has replaced it, or see whether a disk was mounted over the " +
            "directory: 'synod member replace' says how a new one takes its place"),

    /** The disk has little free space. */
    LOW_ROOM(
        "has little room on its disk",
        "when the disk is full, it can store no further entries",
        "make room where its directory is"),

    /** The member's error log has new entries. The member keeps running. */
    ERRORS(
        "has logged errors",
        "it goes on",
        "'synod status --dir DIR' on its machine shows them all"),

    /** The state machine is rejecting commands that would make its state outgrow the heap. */
    STATE_FULL(
        "has no heap for more state",
        "while it leads, commands that add to the state are refused; reads and deletes go on",
        "delete what is not needed, and it goes on by itself, or start all members with a larger -Xmx"),

    /** The process is close to its limit of open files and sockets. */
    FEW_DESCRIPTORS(
        "has hardly any file descriptors left",
        "it serves no more clients, so that its journal can go on; without one for its next file it refuses commands",
        "start it with a higher limit: LimitNOFILE= in its systemd unit, 'ulimit -Hn' in a shell"),

    /** Datagrams from a peer arrive, but datagrams to it do not. */
    LINK_ONE_WAY(
        "is not heard",
        "its link works in one direction, and so counts as cut: neither of the two can lead the other",
        "look at firewalls and routes from its machine to the other one, for UDP"),

    /** The key file has changed and cannot be loaded. */
    KEY_FILE(
        "cannot reload its key file",
        "it keeps using the previous contents, so new secrets and withdrawals do not take effect on this member",
        "fix the file; the member retries every second"),

    /** A silent peer seems to use a secret that is not in this member's key file. */
    UNKNOWN_SECRET(
        "shares no secret with a peer",
        "members without a common secret cannot communicate",
        "copy the current key file to every member");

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
