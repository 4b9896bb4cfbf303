// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import io.synod.protocol.AppendRequest;
import io.synod.protocol.Ballot;
import io.synod.transport.CallLog;
import io.synod.transport.FrameError;
import io.synod.transport.Frames;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

/** Each reason for which a frame between client and member is dropped, and that dropping has no other effect. */
class ClientRefusalTest
{
    /** All that can be wrong with such a frame. */
    static final Set<FrameError> REASONS = EnumSet.of(
        FrameError.SHORT_FRAME, FrameError.FRAME_LENGTH, FrameError.FOREIGN_SCHEMA, FrameError.UNKNOWN_TEMPLATE,
        FrameError.BODY_LENGTH, FrameError.FRAME_CHECKSUM, FrameError.FOREIGN_CLUSTER, FrameError.FOREIGN_GROUP,
        FrameError.MISROUTED, FrameError.UNKNOWN_SENDER, FrameError.BLOCK_LENGTH, FrameError.GROUP_COUNT,
        FrameError.TRAILING_BYTES, FrameError.BALLOT, FrameError.BALLOT_OWNER, FrameError.SLOT, FrameError.FLAGS,
        FrameError.CONNECTION, FrameError.SESSION, FrameError.REQUEST_ID, FrameError.SEQUENCE, FrameError.SUBSCRIPTION,
        FrameError.CHANNEL, FrameError.RUNS, FrameError.PART, FrameError.CODE, FrameError.MEMBER, FrameError.RANGE,
        FrameError.MALFORMED_BODY, FrameError.OUTDATED_CLIENT_SCHEMA);

    private static final long ABOVE = (1L << 62) + 1;
    private static final long SESSION = ClientMessage.SESSION;
    private static final long NO_BALLOT = 0xFF;
    private static final DirectBuffer NOTHING = new UnsafeBuffer(new byte[0]);
    private static final int ACKS_GROUP_OFFSET = 52;
    private static final int STATUS_GROUP_OFFSET = 356;
    private static final int STATUS_MEMBERS_OFFSET = STATUS_GROUP_OFFSET + 4;

    record Case(FrameError refusal, String name, DirectBuffer frame)
    {
        Case(final FrameError refusal, final String name, final byte[] frame)
        {
            this(refusal, name, new UnsafeBuffer(frame));
        }

        @Override
        public String toString()
        {
            return refusal + ": " + name;
        }
    }

    private static Case message(final FrameError refusal, final String name, final Consumer<Outboxes> message)
    {
        return new Case(refusal, name, ClientFrames.of(message));
    }

    private static Case request(final FrameError refusal, final String name, final Consumer<RequestOutbox> request)
    {
        return message(refusal, name, outboxes -> request.accept(outboxes.requests()));
    }

    private static Case answer(final FrameError refusal, final String name, final Consumer<ReplyOutbox> answer)
    {
        return message(refusal, name, outboxes -> answer.accept(outboxes.answers()));
    }

    private static Case commands(final FrameError refusal, final String name, final Consumer<CommandsOutbox> commands)
    {
        return message(refusal, name, outboxes -> commands.accept(outboxes.commands()));
    }

    private static Case withInt(
        final FrameError refusal, final String name, final ClientMessage message, final int offset, final int value)
    {
        return new Case(refusal, name, ClientFrames.seal(Frames.withInt(message.frame(), offset, value)));
    }

    private static Case withLong(
        final FrameError refusal, final String name, final ClientMessage message, final int offset, final long value)
    {
        return new Case(refusal, name, ClientFrames.seal(ClientFrames.withLong(message.frame(), offset, value)));
    }

    private static Case withShort(
        final FrameError refusal, final String name, final ClientMessage message, final int offset, final int value)
    {
        return new Case(refusal, name, ClientFrames.seal(Frames.withShort(message.frame(), offset, value)));
    }

    private static Case resized(
        final FrameError refusal, final String name, final ClientMessage message, final int change)
    {
        final byte[] frame = message.frame();
        return new Case(refusal, name, ClientFrames.seal(Arrays.copyOf(frame, frame.length + change)));
    }

    static Stream<Case> cases()
    {
        return Stream.of(wholeFrames(), addresses(), layouts(), requests(), channels(), states(), answers(),
            answerParts(), acks(), statuses(), parts()).flatMap(List::stream);
    }

    private static List<Case> wholeFrames()
    {
        final byte[] append = ClientMessage.APPEND.frame();
        final byte[] damagedBody = append.clone();
        damagedBody[append.length - 1] ^= 1;
        final byte[] damagedPart = ClientMessage.COMMANDS.frame();
        damagedPart[damagedPart.length - 1] ^= 1;
        return List.of(
            new Case(FrameError.SHORT_FRAME, "nothing", new byte[0]),
            new Case(FrameError.SHORT_FRAME, "a byte less than a header", Arrays.copyOf(append, 39)),
            new Case(FrameError.FRAME_LENGTH, "the last byte is missing", Arrays.copyOf(append, append.length - 1)),
            new Case(FrameError.FRAME_LENGTH, "a byte too many", Arrays.copyOf(append, append.length + 1)),
            withShort(FrameError.FOREIGN_SCHEMA, "a peer's schema", ClientMessage.APPEND, 4, 101),
            withShort(FrameError.UNKNOWN_TEMPLATE, "template 0", ClientMessage.APPEND, 2, 0),
            withShort(FrameError.UNKNOWN_TEMPLATE, "a later request", ClientMessage.APPEND, 2, 49),
            withShort(FrameError.UNKNOWN_TEMPLATE, "an unassigned answer", ClientMessage.EXPECTED, 2, 26),
            withShort(FrameError.UNKNOWN_TEMPLATE, "a later word on subscriptions", ClientMessage.COMMANDS, 2, 49),
            withShort(FrameError.UNKNOWN_TEMPLATE, "a template beyond all", ClientMessage.COMMANDS, 2, 0xFFFF),
            withShort(FrameError.BODY_LENGTH, "no room for the body's length", ClientMessage.APPEND, 0, append.length),
            withInt(FrameError.BODY_LENGTH, "a command past the frame's end", ClientMessage.APPEND, 56, 6),
            withInt(FrameError.BODY_LENGTH, "a command of 4 GiB", ClientMessage.APPEND, 56, -1),
            withInt(FrameError.BODY_LENGTH, "a channel past the frame's end", ClientMessage.CONNECT, 48, 255),
            withInt(FrameError.BODY_LENGTH, "a part past the frame's end", ClientMessage.COMMANDS, 76, 65),
            new Case(FrameError.FRAME_CHECKSUM, "a bit of a command fell over", damagedBody),
            new Case(FrameError.FRAME_CHECKSUM, "a bit of an entry fell over", damagedPart));
    }

    private static List<Case> addresses()
    {
        final ClientIdentity other = new ClientIdentity(3, ClientFrames.IDENTITY.groupId());
        final ClientIdentity otherGroup = new ClientIdentity(ClientFrames.IDENTITY.clusterId(), 8);
        return List.of(
            new Case(FrameError.FOREIGN_CLUSTER, "another cluster",
                ClientFrames.of(other, ClientMessage.ASK_STATUS::send)),
            new Case(FrameError.FOREIGN_CLUSTER, "an answer of another cluster",
                ClientFrames.of(other, ClientMessage.EXPECTED::send)),
            new Case(FrameError.FOREIGN_GROUP, "another group",
                ClientFrames.of(otherGroup, ClientMessage.COMMANDS::send)),
            withInt(FrameError.MISROUTED, "a request for member 1", ClientMessage.APPEND, ClientFrames.MEMBER_OFFSET,
                1),
            withInt(FrameError.UNKNOWN_SENDER, "an answer of member 64", ClientMessage.ACKS,
                ClientFrames.MEMBER_OFFSET, 64),
            withInt(FrameError.UNKNOWN_SENDER, "commands of member -1", ClientMessage.COMMANDS,
                ClientFrames.MEMBER_OFFSET, -1),
            withLong(FrameError.CONNECTION, "a request of none", ClientMessage.ASK_STATUS,
                ClientFrames.CONNECTION_OFFSET, 0),
            withLong(FrameError.CONNECTION, "an answer for another's", ClientMessage.ACKS,
                ClientFrames.CONNECTION_OFFSET, 5),
            withShort(FrameError.OUTDATED_CLIENT_SCHEMA, "an append of an outdated client", ClientMessage.APPEND,
                ClientFrames.VERSION_OFFSET, ClientVersions.OLDEST - 1),
            withLong(FrameError.CONNECTION, "commands for none", ClientMessage.COMMANDS,
                ClientFrames.CONNECTION_OFFSET, 0));
    }

    private static AppendRequest emptyCommand(final long sessionId, final long requestId)
    {
        return AppendRequest.of(sessionId, requestId, new byte[0]);
    }

    private static List<Case> layouts()
    {
        return List.of(
            withShort(FrameError.BLOCK_LENGTH, "a shorter block", ClientMessage.KEEP_ALIVE, 0, 8),
            resized(FrameError.BLOCK_LENGTH, "a block past the frame's end", ClientMessage.KEEP_ALIVE, -1),
            withShort(FrameError.BLOCK_LENGTH, "a shorter run", ClientMessage.ACKS, ACKS_GROUP_OFFSET, 19),
            withShort(FrameError.BLOCK_LENGTH, "a shorter member", ClientMessage.STATUS, STATUS_GROUP_OFFSET, 39),
            new Case(FrameError.GROUP_COUNT, "no group",
                ClientFrames.seal(Arrays.copyOf(ClientMessage.ACKS.frame(), ACKS_GROUP_OFFSET))),
            withShort(FrameError.GROUP_COUNT, "a run that is not there", ClientMessage.ACKS, ACKS_GROUP_OFFSET + 2, 4),
            new Case(FrameError.GROUP_COUNT, "65 runs", ClientFrames.seal(Frames.withShort(
                Arrays.copyOf(ClientMessage.ACKS_FULL.frame(), ACKS_GROUP_OFFSET + 4 + 65 * 20),
                ACKS_GROUP_OFFSET + 2, 65))),
            new Case(FrameError.GROUP_COUNT, "65 members", ClientFrames.seal(Frames.withShort(
                Arrays.copyOf(ClientMessage.STATUS.frame(), STATUS_MEMBERS_OFFSET + 65 * 40),
                STATUS_GROUP_OFFSET + 2, 65))),
            resized(FrameError.TRAILING_BYTES, "a byte behind the block", ClientMessage.KEEP_ALIVE, 1),
            resized(FrameError.TRAILING_BYTES, "a byte behind the command", ClientMessage.APPEND, 1),
            withShort(FrameError.TRAILING_BYTES, "a run that is not counted", ClientMessage.ACKS,
                ACKS_GROUP_OFFSET + 2, 2));
    }

    private static List<Case> requests()
    {
        return List.of(
            request(FrameError.SESSION, "keeps alive below none", to -> to.sendKeepAlive(-1, 0, AckMode.DIRECT)),
            request(FrameError.SESSION, "appends without", to -> to.sendAppend(emptyCommand(0, 1))),
            request(FrameError.SESSION, "closes none", to -> to.sendCloseSession(0)),
            request(FrameError.REQUEST_ID, "acked below none", to -> to.sendKeepAlive(SESSION, -1, AckMode.DIRECT)),
            request(FrameError.REQUEST_ID, "appends none", to -> to.sendAppend(emptyCommand(SESSION, 0))),
            request(FrameError.REQUEST_ID, "appends past the last", to -> to.sendAppend(emptyCommand(SESSION, ABOVE))),
            withInt(FrameError.MALFORMED_BODY, "a command longer than its batch", ClientMessage.APPEND_BATCH, 73, 4),
            request(FrameError.SUBSCRIPTION, "subscribes none", to -> to.sendSubscribe(0, 1)),
            request(FrameError.SUBSCRIPTION, "credit for none", to -> to.sendCredit(0, 1)),
            request(FrameError.RANGE, "negative credit", to -> to.sendCredit(1, -1)),
            request(FrameError.SUBSCRIPTION, "unsubscribes none", to -> to.sendUnsubscribe(-1)),
            request(FrameError.SUBSCRIPTION, "a backup without id",
                to -> to.sendAskBackup(BackupKind.COPY, 0, 1, 1 << 20)),
            request(FrameError.SLOT, "a backup up to below none",
                to -> to.sendAskBackup(BackupKind.COPY, 1, -1, 1 << 20)),
            request(FrameError.RANGE, "a backup that never ends",
                to -> to.sendAskBackup(BackupKind.COPY, 1, 1, (1 << 16) - 1)),
            withInt(FrameError.CODE, "acknowledgements in no known mode", ClientMessage.KEEP_ALIVE, 56, 4),
            withInt(FrameError.CODE, "a backup of no known kind", ClientMessage.ASK_BACKUP, 64, 4),
            request(FrameError.RANGE, "starts at a sequence and a time", to -> to.sendSaveStart(1, "a", 1, 1)),
            withLong(FrameError.SEQUENCE, "a rejection among acknowledgements", ClientMessage.ACKS, 64, 1L << 61),
            withInt(FrameError.CODE, "rejected for no known reason", ClientMessage.REJECTED, 68, 5),
            withInt(FrameError.FLAGS, "a conflict with a substitute", ClientMessage.REJECTED, 72, 1),
            request(FrameError.SUBSCRIPTION, "saves without a name", to -> to.sendSavePosition(1, "", 1)),
            request(FrameError.SUBSCRIPTION, "a name of 65", to -> to.sendSavePosition(1, "x".repeat(65), 1)),
            request(FrameError.SUBSCRIPTION, "a name with a blank", to -> to.sendSavePosition(1, "a b", 1)),
            request(FrameError.SEQUENCE, "saves below none", to -> to.sendSavePosition(1, "a", -1)),
            request(FrameError.RANGE, "a start before 1970", to -> to.sendAskStart(1, -2, "")),
            request(FrameError.SUBSCRIPTION, "a start for two names", to -> to.sendAskStart(1, -1, "a b")),
            request(FrameError.SUBSCRIPTION, "assigns no name", to -> to.sendAssignSubscription(1, "", "a")),
            request(FrameError.SUBSCRIPTION, "assigns to nobody", to -> to.sendAssignSubscription(1, "a", "")),
            request(FrameError.SUBSCRIPTION, "assigns to two", to -> to.sendAssignSubscription(1, "a", "b c")),
            request(FrameError.SUBSCRIPTION, "an owner of 48", to -> to.sendAssignSubscription(1, "a", "x".repeat(48))),
            request(FrameError.SUBSCRIPTION, "asks behind no name", to -> to.sendAskPosition(1, "\n")),
            request(FrameError.SEQUENCE, "subscribes from none", to -> to.sendSubscribe(3, 0)),
            request(FrameError.SEQUENCE, "subscribes past the last", to -> to.sendSubscribe(3, ABOVE)));
    }

    private static Case channel(final String name, final byte... channel)
    {
        final byte[] head = Arrays.copyOf(ClientMessage.CONNECT.frame(), 52);
        final byte[] frame = Frames.withInt(Arrays.copyOf(head, 52 + channel.length), 48, channel.length);
        System.arraycopy(channel, 0, frame, 52, channel.length);
        return new Case(FrameError.CHANNEL, name, ClientFrames.seal(frame));
    }

    private static List<Case> channels()
    {
        final byte[] tooLong = new byte[256];
        Arrays.fill(tooLong, (byte)'a');
        return List.of(
            channel("nowhere"),
            channel("256 characters", tooLong),
            channel("Latin 1", (byte)'a', (byte)0xE9),
            channel("a control character", (byte)'a', (byte)'\n'),
            channel("delete", (byte)0x7F));
    }

    private static Case state(final FrameError refusal, final String name, final MemberState state)
    {
        return answer(refusal, name, to -> to.sendMemberState(state));
    }

    private static List<Case> states()
    {
        return List.of(
            state(FrameError.BALLOT, "leads none", ClientMessage.state().leader(Ballot.NONE, true)),
            state(FrameError.BALLOT, "follows nobody's", ClientMessage.state().leader(NO_BALLOT, false)),
            state(FrameError.BALLOT_OWNER, "leads another's", ClientMessage.state().leader(Ballot.pack(5, 1), true)),
            state(FrameError.CODE, "no durability", ClientMessage.state().log(0, 1, false)),
            state(FrameError.CODE, "a third durability", ClientMessage.state().log(3, 1, false)),
            state(FrameError.CODE, "no such refusal", ClientMessage.state().refusal(Refusals.TRUNCATED + 1)),
            state(FrameError.CODE, "a negative refusal", ClientMessage.state().refusal(-1)),
            state(FrameError.SEQUENCE, "decided below none", ClientMessage.state().log(1, -1, false)),
            state(FrameError.RANGE, "a negative timeout", ClientMessage.state().limits(-1, 1, 1)),
            state(FrameError.RANGE, "commands of negative length", ClientMessage.state().limits(1, -1, 1)),
            state(FrameError.RANGE, "less than nothing in flight", ClientMessage.state().limits(1, 1, -1)),
            withInt(FrameError.FLAGS, "leads twice", ClientMessage.MEMBER_STATE, 48, 2),
            withInt(FrameError.FLAGS, "a journal that is more than full", ClientMessage.MEMBER_STATE, 80, -1));
    }

    private static Case position(final FrameError refusal, final SavedPosition position, final long result)
    {
        return answer(refusal, position + " " + result, to -> to.sendSavedPosition(1, position, result));
    }

    private static List<Case> answers()
    {
        return List.of(
            answer(FrameError.SESSION, "opened past the last", to -> to.sendSessionOpened(1, ABOVE)),
            answer(FrameError.SEQUENCE, "starts below none", to -> to.sendStartFound(1, new StartFound(-1, 0))),
            answer(FrameError.SEQUENCE, "saved past the last", to -> to.sendStartFound(1, new StartFound(1, ABOVE))),
            answer(FrameError.CODE, "opened none", to -> to.sendSessionOpened(1, 0)),
            answer(FrameError.CODE, "not opened, for no known reason", to -> to.sendSessionOpened(1, -28)),
            answer(FrameError.SESSION, "expects of none", to -> to.sendExpected(0, 1)),
            answer(FrameError.REQUEST_ID, "expects none", to -> to.sendExpected(SESSION, 0)),
            answer(FrameError.SESSION, "closed none", to -> to.sendSessionClosed(0, SessionEnd.CLOSED)),
            answer(FrameError.CODE, "closed for no reason", to -> to.sendSessionClosed(SESSION, 0)),
            answer(FrameError.CODE, "closed for a fifth reason", to -> to.sendSessionClosed(SESSION, 5)),
            position(FrameError.SUBSCRIPTION, new SavedPosition("a b", 1, 0, 0, 0, 0), 0),
            position(FrameError.SEQUENCE, new SavedPosition("a", 1, 0, 0, ABOVE, 0), 0),
            position(FrameError.RANGE, new SavedPosition("a", 1, -1, 0, 0, 0), 0),
            position(FrameError.CODE, SavedPosition.NONE, 1),
            answer(FrameError.SESSION, "result for none", to -> to.sendResult(0, 1, 1, NOTHING, 0, 0)),
            answer(FrameError.REQUEST_ID, "result of none", to -> to.sendResult(SESSION, 0, 1, NOTHING, 0, 0)),
            answer(FrameError.SEQUENCE, "result at none", to -> to.sendResult(SESSION, 1, 0, NOTHING, 0, 0)));
    }

    private static Case part(
        final FrameError refusal,
        final String name,
        final long source,
        final long requestId,
        final long result,
        final int partOffset,
        final int totalLength)
    {
        final AnswerPart part = new AnswerPart().answers(source, requestId, result).at(partOffset, totalLength)
            .bytes(new UnsafeBuffer(new byte[4]), 0, 4);
        return answer(refusal, name, to -> to.sendAnswerPart(part));
    }

    private static List<Case> answerParts()
    {
        return List.of(
            part(FrameError.SESSION, "part for none", 0, 1, 1, 0, 8),
            part(FrameError.REQUEST_ID, "part of less than none", SESSION, -1, 1, 0, 8),
            part(FrameError.SEQUENCE, "part at none", SESSION, 1, 0, 0, 8),
            part(FrameError.SEQUENCE, "part of a state before the first", 1, AnswerPart.QUERY, -1, 0, 8),
            part(FrameError.RANGE, "part of nothing", SESSION, 1, 1, 0, 0),
            part(FrameError.RANGE, "part of more than the longest", SESSION, 1, 1, 0, AnswerLimits.MAX_LENGTH + 1),
            part(FrameError.PART, "part before the beginning", SESSION, 1, 1, -1, 8),
            part(FrameError.PART, "part past the end", SESSION, 1, 1, 5, 8),
            answer(FrameError.SESSION, "lost for none", to -> to.sendAnswersLost(0, 1)),
            answer(FrameError.SESSION, "no machine for none", to -> to.sendNoMachine(0)),
            answer(FrameError.REQUEST_ID, "lost none", to -> to.sendAnswersLost(SESSION, 0)));
    }

    private static Case acks(final FrameError refusal, final String name, final AckRuns runs)
    {
        return answer(refusal, name, to -> to.sendAcks(runs));
    }

    private static AckRuns runs(final long... triples)
    {
        final AckRuns runs = new AckRuns().start(SESSION, 1);
        for (int i = 0; i < triples.length; i += 3)
        {
            runs.addRun(triples[i], triples[i + 1], (int)triples[i + 2]);
        }
        return runs;
    }

    private static List<Case> acks()
    {
        final long last = 1L << 62;
        return List.of(
            acks(FrameError.RUNS, "of nothing", runs()),
            acks(FrameError.RUNS, "a run of nothing", runs(1, 1, 0)),
            acks(FrameError.RUNS, "a run of less", runs(1, 1, -1)),
            acks(FrameError.RUNS, "a gap between requests", runs(1, 1, 2, 4, 9, 1)),
            acks(FrameError.RUNS, "a request twice", runs(1, 1, 2, 2, 9, 1)),
            acks(FrameError.RUNS, "a sequence twice", runs(1, 1, 2, 3, 2, 1)),
            acks(FrameError.RUNS, "falling sequences", runs(1, 7, 2, 3, 1, 1)),
            acks(FrameError.REQUEST_ID, "no request", runs(0, 1, 1)),
            acks(FrameError.REQUEST_ID, "requests past the last", runs(last, 1, 2)),
            acks(FrameError.REQUEST_ID, "requests past all numbers", runs(Long.MAX_VALUE, 1, 2)),
            acks(FrameError.SEQUENCE, "no sequence", runs(1, 0, 1)),
            acks(FrameError.SEQUENCE, "sequences past the last", runs(1, last, 2)),
            acks(FrameError.SESSION, "of no session", runs(1, 1, 1, 2, 3, 1).start(0, 1)),
            acks(FrameError.CODE, "of no durability", runs().start(SESSION, 3)));
    }

    private static Case status(final FrameError refusal, final String name, final Consumer<MemberStatus> change)
    {
        final MemberStatus status = ClientMessage.status(2);
        change.accept(status);
        return answer(refusal, name, to -> to.sendStatus(1, status));
    }

    private static Case member(
        final FrameError refusal,
        final String name,
        final int memberId,
        final long leaderBallot,
        final long acceptedThrough,
        final long decidedThrough)
    {
        return status(refusal, name, status -> status.peers.add(
            new MemberStatus.Peer(memberId, true, -1, leaderBallot, acceptedThrough, decidedThrough)));
    }

    private static List<Case> statuses()
    {
        return List.of(
            status(FrameError.CODE, "a fourth role", status -> status.role = 3),
            status(FrameError.CODE, "no durability", status -> status.durability = 0),
            status(FrameError.BALLOT, "promised nobody's", status -> status.promisedBallot = NO_BALLOT),
            status(FrameError.BALLOT, "follows nobody's", status -> status.leaderBallot = -1),
            status(FrameError.SLOT, "accepted below none", status -> status.acceptedThrough = -1),
            status(FrameError.SLOT, "decided past the last", status -> status.decidedThrough = ABOVE),
            status(FrameError.SEQUENCE, "decided below none", status -> status.decidedSequence = -1),
            status(FrameError.CHANNEL, "a release with a new line", status -> status.release = "2.0.0\n"),
            status(FrameError.RANGE, "tail", status -> status.tailPosition = -1),
            status(FrameError.RANGE, "durable", status -> status.durablePosition = -1),
            status(FrameError.RANGE, "campaigns", status -> status.campaigns = -1),
            status(FrameError.RANGE, "commands", status -> status.commands = -1),
            status(FrameError.RANGE, "refused frames", status -> status.refusedFrames = -1),
            status(FrameError.RANGE, "sessions", status -> status.sessions = -1),
            status(FrameError.RANGE, "connections", status -> status.connections = -1),
            status(FrameError.RANGE, "subscriptions", status -> status.subscriptions = -1),
            status(FrameError.RANGE, "faulty slots", status -> status.faultySlots = -1),
            withInt(FrameError.FLAGS, "a journal that is more than full", ClientMessage.STATUS, 152, 2),
            withInt(FrameError.FLAGS, "a hole that is neither", ClientMessage.STATUS, 156, -1),
            withInt(FrameError.FLAGS, "heard twice", ClientMessage.STATUS, STATUS_MEMBERS_OFFSET + 4, 2),
            member(FrameError.MEMBER, "member 64", 64, 0, 0, 0),
            member(FrameError.MEMBER, "member -1", -1, 0, 0, 0),
            member(FrameError.BALLOT, "a member that follows nobody's", 2, NO_BALLOT, 0, 0),
            member(FrameError.SLOT, "a member that accepted below none", 2, 0, -1, 0),
            member(FrameError.SLOT, "a member that decided past the last", 2, 0, 0, ABOVE));
    }

    private static List<Case> parts()
    {
        return List.of(
            commands(FrameError.SUBSCRIPTION, "feeds none", to -> to.sendFeedState(0, 1, 0)),
            commands(FrameError.SEQUENCE, "feeds none next", to -> to.sendFeedState(3, 0, 0)),
            commands(FrameError.CODE, "feeds no further for no known reason", to -> to.sendFeedState(3, 1, 6)),
            withLong(FrameError.SUBSCRIPTION, "a backup nobody asked for", ClientMessage.BACKUP_PART, 40, -1),
            withLong(FrameError.RANGE, "before the backup", ClientMessage.BACKUP_PART, 48, -1),
            withInt(FrameError.CODE, "no backup for a reason of subscriptions", ClientMessage.BACKUP_PART, 56, 5),
            withLong(FrameError.SUBSCRIPTION, "for none", ClientMessage.COMMANDS, 40, 0),
            withLong(FrameError.SEQUENCE, "at none", ClientMessage.COMMANDS, 48, 0),
            withLong(FrameError.SEQUENCE, "past the last", ClientMessage.COMMANDS, 48, ABOVE),
            withLong(FrameError.RANGE, "before 1970", ClientMessage.COMMANDS, 56, -1),
            withInt(FrameError.RANGE, "no commands", ClientMessage.COMMANDS, 64, 0),
            withInt(FrameError.PART, "an entry that is shorter", ClientMessage.COMMANDS, 68, 63),
            withInt(FrameError.PART, "an entry of negative length", ClientMessage.COMMANDS, 68, Integer.MIN_VALUE),
            withInt(FrameError.PART, "before its entry", ClientMessage.COMMANDS, 72, -1),
            withInt(FrameError.PART, "over its entry's end", ClientMessage.COMMANDS, 72, 1),
            withInt(FrameError.PART, "far behind its entry", ClientMessage.COMMANDS, 72, Integer.MAX_VALUE));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void frameIsRefusedForItsReasonAndHasNoOtherEffect(final Case refused)
    {
        final CallLog<Inboxes> inbox = new CallLog<>(Inboxes.class);
        final Adapters adapters = new Adapters(inbox.inbox());

        assertFalse(adapters.onFrame(refused.frame(), 0, refused.frame().capacity()));

        assertEquals(List.of(), inbox.calls());
        for (final FrameError refusal : FrameError.values())
        {
            assertEquals(refusal == refused.refusal() ? 1 : 0, adapters.count(refusal), refusal::toString);
        }
    }

    @Test
    void everyReasonIsReached()
    {
        assertEquals(REASONS, cases().map(Case::refusal).collect(Collectors.toSet()));
    }
}
