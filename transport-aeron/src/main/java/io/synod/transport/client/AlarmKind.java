// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

/**
 * What may be wrong with a member, in the words of its log and of {@code synod doctor}. On the wire it is the ordinal:
 * add new ones at the end.
 */
public enum AlarmKind
{
    /** An alarm of a later release. Its cause is all that is known. */
    OTHER("reports a problem", "a later release of Synod has more to say about it", "run its 'synod doctor'"),

    /** The next file of the journal cannot be made. */
    DISK_FULL(
        "has a full disk",
        "it can store no further entries: as leader it refuses commands, as follower it falls behind",
        "make room where its directory is, and it goes on by itself"),

    /** A write or force does not return. */
    DISK_STALLED(
        "waits for its disk",
        "until the disk answers, this member takes no part; the others go on as long as they are a majority",
        "look at its machine's disk, in 'dmesg' too: a frozen or failing one, a network disk whose server is away"),

    /** The files that the member has open are not those in its directory. */
    DIRECTORY_GONE(
        "has lost its directory",
        "what it writes is gone when its process ends, and so is its vote",
        "leave it running until another member has replaced it, or see whether a disk was mounted over the " +
            "directory: 'synod member replace' says how a new one takes its place"),

    /** The disk has little room left. */
    LOW_ROOM(
        "has little room on its disk",
        "when the disk is full, it can store no further entries",
        "make room where its directory is"),

    /** The member's error log has new entries. The member goes on. */
    ERRORS(
        "has logged errors",
        "it goes on",
        "'synod status --dir DIR' on its machine shows them all"),

    /** The state machine refuses commands that would make its state outgrow the heap. */
    STATE_FULL(
        "has no heap for more state",
        "while it leads, commands that add to the state are refused; reads and deletes go on",
        "delete what is not needed, and it goes on by itself, or start all members with a larger -Xmx"),

    /** The process has nearly as many files and sockets open as it may. */
    FEW_DESCRIPTORS(
        "has hardly any file descriptors left",
        "it serves no more clients, so that its journal can go on; without one for its next file it refuses commands",
        "start it with a higher limit: LimitNOFILE= in its systemd unit, 'ulimit -Hn' in a shell"),

    /** Datagrams of another member arrive, and those to it do not. */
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

    /** What is wrong: continues "member 2 ...". */
    public String found()
    {
        return found;
    }

    /** What follows for the cluster. */
    public String meaning()
    {
        return meaning;
    }

    /** What to do. */
    public String remedy()
    {
        return remedy;
    }

    /**
     * The kind with a code.
     *
     * @return {@link #OTHER} for one that is not known here.
     */
    public static AlarmKind of(final int code)
    {
        return code < 0 || code >= ALL.length ? OTHER : ALL[code];
    }
}
