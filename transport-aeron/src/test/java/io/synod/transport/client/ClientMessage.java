// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.protocol.AppendRequest;
import io.synod.protocol.Ballot;
import io.synod.protocol.BatchDescriptor;
import io.synod.protocol.Entry;
import io.synod.protocol.EntryKind;
import io.synod.protocol.Proposal;
import io.synod.protocol.Rejection;
import io.synod.session.NameReader;
import io.synod.session.ProducerClaim;
import io.synod.session.ProducerState;
import io.synod.session.RecentSequences;
import io.synod.support.SubjectFilter;
import io.synod.transport.MachineStep;

/** One of each message between a client and member 2; some in more than one shape. Golden files bear these names. */
enum ClientMessage
{
    CONNECT,
    DISCONNECT,
    KEEP_ALIVE,
    KEEP_ALIVE_FROM_LOG,
    OPEN_SESSION,
    APPEND,
    APPEND_EMPTY,
    APPEND_BATCH,
    APPEND_ATOMIC,
    APPEND_WIDE,
    APPEND_TAGGED,
    SUBSCRIBE_FILTERED,
    OPEN_PRODUCER,
    CLOSE_SESSION,
    ASK_ANSWERS,
    ASK_MACHINE,
    SUBSCRIBE,
    CREDIT,
    UNSUBSCRIBE,
    ASK_STATUS,
    TAKE_SNAPSHOT,
    ACTIVATE_VERSIONS,
    SKIP,
    CHANGE_MEMBER,
    SAVE_POSITION,
    SAVE_POSITION_FILTERED,
    ASSIGN_SUBSCRIPTION,
    ASK_POSITION,
    ASK_POSITION_FIRST,
    ASK_START,
    ASK_BACKUP,
    ASK_BACKUP_HOLD,
    SAVE_START,
    SAVE_START_TIME,
    MEMBER_STATE,
    MEMBER_STATE_REFUSING,
    SESSION_OPENED,
    SESSION_OPENED_NOT,
    PRODUCER_OPENED,
    PRODUCER_OPENED_NOT,
    ACKS,
    ACKS_FULL,
    REJECTED,
    REJECTED_ATOMIC,
    REJECTED_REPLACED,
    EXPECTED,
    SESSION_CLOSED,
    SESSION_EXPIRED,
    RESULT,
    MACHINE_ANSWER,
    ANSWER_PART,
    ANSWER_PART_LAST,
    ANSWERS_LOST,
    NO_MACHINE,
    MACHINE_STUCK,
    STATUS,
    STATUS_ALONE,
    MEMBER_LIST,
    LOG_STATUS,
    KEY_STATUS,
    NAMED_LOGS_STATUS,
    PLACEMENT_STATUS,
    LINK_STATUS,
    VERSION_STATUS,
    ALARM,
    SNAPSHOT_TAKEN,
    SNAPSHOT_TAKEN_NOT,
    SKIP_STATUS,
    COMMAND_SKIPPED,
    SAVED_POSITION,
    SAVED_POSITION_NOT,
    START_FOUND,
    MEMBER_CHANGED,
    CLUSTER_MEMBERS,
    COMMANDS,
    COMMANDS_REST,
    FEED_STATE,
    FEED_STATE_DAMAGED,
    BACKUP_PART,
    BACKUP_PART_REFUSING;

    static final String CHANNEL = "aeron:udp?endpoint=localhost:20121|mtu=8k";
    static final long SESSION = 17;
    static final long BALLOT = Ballot.pack(5, ClientFrames.MEMBER);

    private static final long NONCE = 0x7EAD_BEEF_0000_0001L;
    /** From the second byte on: "hello", nothing, "you". */
    private static final byte[] BATCH =
    {
        0, 5, 0, 0, 0, 'h', 'e', 'l', 'l', 'o', 0, 0, 0, 0, 3, 0, 0, 0, 'y', 'o', 'u'
    };    /** "hi" with the subject "ab", unless that has a command after 7. */
    private static final byte[] TAGGED = {14, 0, 0, 0, 'h', 'i', 'a', 'b', 7, 0, 0, 0, 0, 0, 0, 0, 1, 2};

    private static final byte[] BYTES = { 0, 0, 'h', 'e', 'l', 'l', 'o' };

    private AckMode ackMode()
    {
        return this == KEEP_ALIVE ? AckMode.DIRECT : AckMode.FROM_LOG;
    }

    boolean send(final Outboxes to)
    {
        return switch (this)
        {
            case CONNECT -> to.requests().sendConnect(11, 12, CHANNEL);
            case DISCONNECT -> to.requests().sendDisconnect();
            case KEEP_ALIVE, KEEP_ALIVE_FROM_LOG -> to.requests().sendKeepAlive(SESSION, 41, ackMode());
            case OPEN_SESSION -> to.requests().sendOpenSession(NONCE);
            case APPEND -> to.requests().sendAppend(AppendRequest.of(SESSION, 42, Arrays.copyOfRange(BYTES, 2, 7)));
            case APPEND_EMPTY -> to.requests().sendAppend(AppendRequest.of(SESSION, 43, new byte[0]));
            case APPEND_BATCH -> to.requests().sendAppend(threeCommands(AppendRequest.PLAIN));
            case CLOSE_SESSION -> to.requests().sendCloseSession(SESSION);
            case ASK_ANSWERS -> to.requests().sendAskAnswers(SESSION, 43);
            case ASK_MACHINE -> to.requests().sendAskMachine(NONCE, -1, new UnsafeBuffer(BYTES), 2, 5);
            case SUBSCRIBE -> to.requests().sendSubscribe(3, 1001);
            case CREDIT -> to.requests().sendCredit(3, 1 << 20);
            case UNSUBSCRIBE -> to.requests().sendUnsubscribe(3);
            case ASK_STATUS -> to.requests().sendAskStatus(-NONCE);
            case SAVE_POSITION, SAVE_POSITION_FILTERED -> savePosition(to.requests());
            case ASSIGN_SUBSCRIPTION -> to.requests().sendAssignSubscription(NONCE, "billing", "accounts");
            case ASK_POSITION -> to.requests().sendAskPosition(NONCE, "billing");
            case ASK_POSITION_FIRST -> to.requests().sendAskPosition(NONCE, "");
            case ASK_START -> to.requests().sendAskStart(NONCE, StartFound.END_OF_LOG, "billing");
            case ASK_BACKUP -> to.requests().sendAskBackup(BackupKind.COPY, 5, 18, 1 << 20);
            case TAKE_SNAPSHOT -> to.requests().sendTakeSnapshot(NONCE);
            case ACTIVATE_VERSIONS -> to.requests().sendActivateVersions(NONCE);
            case CHANGE_MEMBER -> to.requests().sendChangeMember(NONCE, new MemberOrder(MemberChange.PRIORITY, 3, 7));
            case MEMBER_STATE -> to.answers().sendMemberState(state());
            case MEMBER_STATE_REFUSING -> to.answers().sendMemberState(refusingState());
            case SESSION_OPENED -> to.answers().sendSessionOpened(NONCE, SESSION);
            case SESSION_OPENED_NOT -> to.answers().sendSessionOpened(NONCE, Proposal.NOT_LEADER);
            case ACKS -> to.answers().sendAcks(runs(3));
            case ACKS_FULL -> to.answers().sendAcks(runs(AckRuns.MAX_RUNS));
            case EXPECTED -> to.answers().sendExpected(SESSION, 42);
            case SESSION_CLOSED -> to.answers().sendSessionClosed(SESSION, SessionEnd.EXPIRED);
            case RESULT -> to.answers().sendResult(SESSION, 42, 1001, new UnsafeBuffer(BYTES), 2, 5);
            case STATUS -> to.answers().sendStatus(NONCE, status(3));
            case STATUS_ALONE -> to.answers().sendStatus(NONCE, status(0));
            case MEMBER_LIST -> to.answers().sendMemberList(NONCE, "0=a:20110,1=[::1]:20110");
            case LOG_STATUS -> to.answers().sendLogStatus(NONCE, logStatus());
            case KEY_STATUS -> to.answers().sendKeyStatus(NONCE, new KeyStatus(0x1234_5678_9ABCL, 0b100));
            case NAMED_LOGS_STATUS -> to.answers().sendNamedLogsStatus(NONCE, namedLogsStatus());
            case PLACEMENT_STATUS -> to.answers().sendPlacementStatus(NONCE, placementStatus());
            case LINK_STATUS -> to.answers().sendLinkStatus(NONCE, linkStatus());
            case VERSION_STATUS -> to.answers().sendVersionStatus(NONCE, version(), VersionDetails.NONE);
            case ALARM -> to.answers().sendAlarm(NONCE, alarm());
            case MACHINE_ANSWER -> to.answers().sendMachineAnswer(NONCE, 1001, new UnsafeBuffer(BYTES), 2, 5);
            case ANSWER_PART -> to.answers().sendAnswerPart(part(SESSION, 42, 1001, 0));
            case ANSWER_PART_LAST -> to.answers().sendAnswerPart(part(NONCE, AnswerPart.QUERY, 0, 7));
            case ANSWERS_LOST -> to.answers().sendAnswersLost(SESSION, 42);
            case MACHINE_STUCK -> to.answers().sendMachineStuck(MachineMethod.ON_COMMAND);
            case SNAPSHOT_TAKEN -> to.answers().sendSnapshotTaken(NONCE, snapshot());
            case SNAPSHOT_TAKEN_NOT -> to.answers().sendSnapshotTaken(NONCE, noSnapshot());
            case SAVED_POSITION -> to.answers().sendSavedPosition(NONCE, position(), 0);
            case SAVED_POSITION_NOT -> sendNoPosition(to.answers());
            case START_FOUND -> to.answers().sendStartFound(NONCE, new StartFound(1009, 1003));
            case MEMBER_CHANGED -> to.answers().sendMemberChanged(NONCE, 1001);
            case CLUSTER_MEMBERS -> to.answers().sendClusterMembers(clusterMembers());
            default -> sendOthers(to);
        };
    }

    private boolean sendOthers(final Outboxes to)
    {
        return switch (this)
        {
            case ASK_BACKUP_HOLD -> to.requests().sendAskBackup(BackupKind.HOLD, 0, 0, 1 << 20);
            case SAVE_START -> to.requests().sendSaveStart(NONCE, "billing", 5000, 0);
            case SAVE_START_TIME -> to.requests().sendSaveStart(NONCE, "billing", 0, 1_700_000_000_123_456_000L);
            case REJECTED -> to.answers().sendAcks(rejected(Rejection.of(Rejection.CONFLICT, 1001), 1));
            case REJECTED_ATOMIC -> to.answers().sendAcks(rejected(Rejection.ofCause(Rejection.NOT_PERMITTED) + 1, 2));
            case REJECTED_REPLACED ->
                to.answers().sendAcks(rejected(Rejection.ofSubstitute(Rejection.LIMIT_REACHED, 1001), 1));
            case FEED_STATE_DAMAGED -> to.commands().sendFeedState(3, 1003, Refusals.DAMAGED);
            case NO_MACHINE -> to.answers().sendNoMachine(SESSION);
            case SESSION_EXPIRED -> to.answers().sendSessionExpired(SESSION, 41);
            case APPEND_ATOMIC -> to.requests().sendAppend(threeCommands(AppendRequest.ATOMIC));
            case APPEND_WIDE -> to.requests().sendAppend(threeCommands(AppendRequest.PLAIN).wideAfter(3));
            case APPEND_TAGGED -> to.requests().sendAppend(
                AppendRequest.of(SESSION, 44, AppendRequest.TAGGED | AppendRequest.ATOMIC, new UnsafeBuffer(TAGGED)));
            case SUBSCRIBE_FILTERED ->
                to.requests().sendSubscribeFiltered(3, 1001, SubjectFilter.of("a.1", "b.*").from(1002));
            case OPEN_PRODUCER -> to.requests().sendOpenProducer(
                NONCE, new ProducerClaim("billing", ProducerClaim.Mode.RESUME, 3, -77, 40, 1L << 49));
            case PRODUCER_OPENED -> to.answers().sendProducerOpened(NONCE, SESSION, 3, producer());
            case PRODUCER_OPENED_NOT -> to.answers().sendProducerOpened(NONCE, Proposal.STALE_EPOCH, 4, null);
            case SKIP -> to.requests().sendSkip(NONCE, new SkipRequest(3, new MachineStep(true, -5, 9, 77), true));
            case SKIP_STATUS -> to.answers().sendSkipStatus(NONCE, new SkipStatus(SkipState.FAILED, 9, 77, 7));
            case COMMAND_SKIPPED -> to.answers().sendCommandSkipped(SESSION, 42);
            case COMMANDS -> to.commands().sendCommands(3, batch(), 0, batch().length());
            case COMMANDS_REST -> to.commands().sendCommands(3, batch(), 24, 40);
            case FEED_STATE -> to.commands().sendFeedState(3, 1003, Refusals.TRUNCATED);
            case BACKUP_PART -> to.backups().sendBackupPart(5, 1 << 20, 0, new UnsafeBuffer(BYTES), 2, 5);
            case BACKUP_PART_REFUSING -> refuseBackup(to);
            default -> throw new AssertionError("no case for " + this);
        };
    }

    byte[] frame()
    {
        return ClientFrames.of(this::send);
    }

    private static AckRuns rejected(final long rejection, final int requests)
    {
        final AckRuns runs = new AckRuns().start(SESSION, 1);
        runs.addRun(42, rejection, requests);
        return runs;
    }

    private static AppendRequest threeCommands(final int flags)
    {
        return new AppendRequest().begin(SESSION, 44, flags).commands(new UnsafeBuffer(BATCH), 1, 20, 3);
    }

    private static AnswerPart part(final long source, final long requestId, final long result, final int partOffset)
    {
        return new AnswerPart().answers(source, requestId, result).at(partOffset, 12)
            .bytes(new UnsafeBuffer(BYTES), partOffset == 0 ? 0 : 2, partOffset == 0 ? 7 : 5);
    }

    private static boolean sendNoPosition(final ReplyOutbox to)
    {
        return to.sendSavedPosition(NONCE, SavedPosition.NONE, Proposal.SUBSCRIPTION_LIMIT);
    }

    private static ProducerState producer()
    {
        final RecentSequences recent = new RecentSequences(40);
        LongStream.of(1001, 1002, 1007).forEach(recent::add);
        return new ProducerState("billing", "accounts", 3, -77, 40, 1L << 49, recent);
    }

    private static SnapshotAnswer snapshot()
    {
        return new SnapshotAnswer(SnapshotOutcome.WRITTEN, 32, 1001, 1 << 20);
    }

    private static SavedPosition position()
    {
        return new SavedPosition("billing", 1003, 1_700_000_000_000_000_000L, 1_700_000_001_000_000_000L, 1008, 0);
    }

    static MemberState state()
    {
        return new MemberState().leader(BALLOT, true).limits(10_000_000_000L, 1 << 20, 256).log(1, 1002, false)
            .wideWindow(2048);
    }

    private static MemberState refusingState()
    {
        return new MemberState().leader(Ballot.NONE, false).limits(10_000_000_000L, 1 << 20, 256).log(2, 0, true)
            .refusal(Refusals.NOT_CONNECTED);
    }

    /** Runs of one, two, three ... requests, with one sequence of another session between them. */
    static AckRuns runs(final int size)
    {
        final AckRuns runs = new AckRuns().start(SESSION, 1);
        long requestId = 42;
        long sequence = 1001;
        for (int i = 1; i <= size; i++)
        {
            runs.addRun(requestId, sequence, i);
            requestId += i;
            sequence += i + 1;
        }
        return runs;
    }

    static MemberStatus status(final int members)
    {
        final MemberStatus status = new MemberStatus();
        status.promisedBallot = BALLOT;
        status.leaderBallot = BALLOT;
        status.acceptedThrough = 33;
        status.decidedThrough = 30;
        status.decidedSequence = 1002;
        status.tailPosition = 4096;
        status.durablePosition = 4000;
        status.campaigns = 1;
        status.commands = 1002;
        status.refusedFrames = 6;
        status.role = 2;
        status.durability = 1;
        status.sessions = 7;
        status.connections = 8;
        status.subscriptions = 9;
        status.faultySlots = 10;
        status.isJournalFull = true;
        status.hasHole = false;
        status.forces = 12;
        status.backupAgeMs = 13;
        status.featureLevel = 5;
        status.isSealed = true;
        Arrays.setAll(status.commandTimes, i -> 14 + i);
        Arrays.setAll(status.forceTimes, i -> 31 + i);
        status.release = "0.1.0-SNAPSHOT+27624d4b";
        for (int i = 0; i < members; i++)
        {
            status.peers.add(new MemberStatus.Peer(i, i != 1, 0b101L << 61 | i, i == 1 ? 0 : BALLOT, 33 - i, 30 - i));
        }
        return status;
    }

    private static SnapshotAnswer noSnapshot()
    {
        return SnapshotAnswer.without(SnapshotOutcome.UNSUPPORTED);
    }

    private static Alarm alarm()
    {
        return new Alarm(AlarmKind.DISK_FULL, 5000, "only 4096 bytes are free");
    }

    private static MachineVersion version()
    {
        return new MachineVersion("a/b", "c", 3, 2, -7, true);
    }

    private static LinkStatus linkStatus()
    {
        return new LinkStatus(2, 80_000_000, 10_000, 1 << 20, 1408, 1152, 212_992, 1 << 19);
    }

    static LogStatus logStatus()
    {
        return new LogStatus(101, 32, 1001, 5000, 1 << 27, 1 << 20, 1L << 40, 65_536, 3, SnapshotOutcome.DISK_FULL);
    }

    static Entry batch()
    {
        final int first = BatchDescriptor.alignedLength(5);
        final int length = first + BatchDescriptor.alignedLength(8);
        final UnsafeBuffer body = new UnsafeBuffer(new byte[8 + length]);
        BatchDescriptor.putHeader(body, 8, 31, 1, 5);
        body.putBytes(8 + BatchDescriptor.HEADER_LENGTH, BYTES, 2, 5);
        BatchDescriptor.putHeader(body, 8 + first, SESSION, 42, 8);
        body.putLong(8 + first + BatchDescriptor.HEADER_LENGTH, 0x0102_0304_0506_0708L);
        return new Entry().slot(18).ballot(BALLOT).originBallot(BALLOT).firstSequence(1001)
            .timeNs(1_700_000_000_123_456_789L).epoch(4).kind(EntryKind.BATCH).commandCount(2).body(body, 8, length);
    }

    private static ClusterMembers clusterMembers()
    {
        return new ClusterMembers(4, 0b011, 0b100, "0=a:20110,1=b:20110,2=c:20110");
    }

    private static boolean refuseBackup(final Outboxes to)
    {
        return to.backups().sendBackupPart(5, 0, Refusals.UNREADABLE, new UnsafeBuffer(BYTES), 0, 0);
    }

    private static PlacementStatus placementStatus()
    {
        return new PlacementStatus(Map.of(0, "east"),
            List.of(new ZoneRisk(ZoneRisk.Cause.LAYOUT, 7, "east", List.of("(main)", "orders/0"))),
            List.of(new LogSize("orders", true, 1L << 30), new LogSize("events", false, 4096)), 1000);
    }

    private static NamedLogsStatus namedLogsStatus()
    {
        return new NamedLogsStatus(1000, 2, 600, 200, 1, 16, 1_000_001, 1L << 30, List.of(
            new LogNote(LogNote.Kind.STOPPED, "orders", "it threw", 0),
            new LogNote(LogNote.Kind.LAG, "clicks/groups", "group billing", 17)));
    }

    private boolean savePosition(final RequestOutbox requests)
    {
        return requests.sendSavePosition(NONCE, "billing", 1003,
            this == SAVE_POSITION ? NameReader.NONE : new NameReader(-77, 78, 79));
    }
}
