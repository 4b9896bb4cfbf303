// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import java.io.IOException;
import java.util.function.Consumer;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.synod.protocol.Rejection;
import io.synod.transport.CallLog;
import io.synod.transport.FrameError;
import io.synod.transport.Frames;
import io.synod.transport.GoldenFile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Members and clients of 1.1.0 are understood, and get their own forms. Lower versions are refused. */
class ClientUpgradeTest
{
    private static final int BLOCK = ClientFrames.HEADER_LENGTH;
    private static final UnsafeBuffer EMPTY = new UnsafeBuffer(new byte[0]);

    private final CallLog<Inboxes> today = new CallLog<>(Inboxes.class);
    private final CallLog<Inboxes> arrived = new CallLog<>(Inboxes.class);
    private final Adapters adapters = new Adapters(arrived.inbox());

    @ParameterizedTest
    @EnumSource
    void messageOfThePreviousReleaseIsReadAsToday(final ClientMessage message) throws IOException
    {
        final byte[] frame = GoldenFile.read(message, "version6", "client");
        assumeTrue(frame != null, "1.1.0 has no such message");
        message.send(ClientLoopback.to(today.inbox(), ClientVersions.OLDEST));

        assertTrue(ClientFrames.deliver(adapters, frame));

        assertEquals(today.calls(), arrived.calls());
    }

    @Test
    void aPreviousMemberGetsTheKindOfABackupInItsId()
    {
        final long[] ids = {5, (1L << 48) + 5, 1L << 49, (1L << 49) + 1};
        for (final BackupKind kind : BackupKind.values())
        {
            final long id = ids[kind.ordinal()];
            final long plainId = kind.isCopy() ? 5 : 0;
            final byte[] frame = toPrevious(to -> to.requests().sendAskBackup(kind, plainId, 18, 1 << 20));
            assertEquals(id, Frames.view(frame).getLong(BLOCK));
            // A member responds with the id that it has received.
            assertArrives(frame, () -> today.inbox().onAskBackup(ClientFrames.CONNECTION, kind, id, 18, 1 << 20));
            assertArrives(fromPrevious(to -> to.backups().sendBackupPart(id, 0, 0, EMPTY, 0, 0)),
                () -> today.inbox().onBackupPart(ClientFrames.MEMBER, plainId, 0, 0, EMPTY, 0, 0));
        }
    }

    @Test
    void aPreviousMemberGetsAStartAsAPosition()
    {
        final byte[] sequence = toPrevious(to -> to.requests().sendSaveStart(1, "a", 50, 0));
        final byte[] time = toPrevious(to -> to.requests().sendSaveStart(1, "a", 0, 7999));

        assertEquals((1L << 60) + 50, Frames.view(sequence).getLong(BLOCK + 8));
        assertEquals((1L << 61) + 7, Frames.view(time).getLong(BLOCK + 8));
        assertArrives(sequence, () -> today.inbox().onSaveStart(ClientFrames.CONNECTION, 1, "a", 50, 0));
        assertArrives(time, () -> today.inbox().onSaveStart(ClientFrames.CONNECTION, 1, "a", 0, 7000));
    }

    @Test
    void aPreviousClientGetsOnlyCodesThatItKnows()
    {
        final Consumer<Outboxes> damaged = to -> to.commands().sendFeedState(3, 9, Refusals.DAMAGED);
        final byte[] closed = toPrevious(to -> to.answers().sendSessionClosed(17, SessionEnd.TOO_LONG));

        assertEquals(SessionEnd.CLOSED, Frames.view(closed).getInt(BLOCK + 8));
        assertEquals(Refusals.CONNECTION_LIMIT, Frames.view(toPrevious(damaged)).getInt(BLOCK + 16));
        assertArrives(
            fromPrevious(damaged), () -> today.inbox().onFeedState(ClientFrames.MEMBER, 3, 9, Refusals.DAMAGED));
    }

    @Test
    void thePreviousReleaseReportsAMissingStateMachineAsTheAnswerToASession()
    {
        final long query = Long.MIN_VALUE + 17;
        final Consumer<Outboxes> toSession = to -> to.answers().sendNoMachine(17);

        assertArrives(toPrevious(toSession),
            () -> today.inbox().onMachineAnswer(ClientFrames.MEMBER, 17, AnswerLimits.NO_MACHINE, EMPTY, 0, 0));
        assertArrives(fromPrevious(toSession), () -> today.inbox().onNoMachine(ClientFrames.MEMBER, 17));
        assertArrives(fromPrevious(to -> to.answers().sendMachineAnswer(query, AnswerLimits.NO_MACHINE, EMPTY, 0, 0)),
            () -> today.inbox().onMachineAnswer(ClientFrames.MEMBER, query, AnswerLimits.NO_MACHINE, EMPTY, 0, 0));
    }

    @Test
    void theHashOfAServiceArrives()
    {
        final MachineVersion version = new MachineVersion("", "bank", 2, 1, 5, true);
        final VersionDetails details = new VersionDetails(6, -7, 1);

        assertArrives(ClientFrames.of(to -> to.answers().sendVersionStatus(1, version, details)),
            () -> today.inbox().onVersionStatus(ClientFrames.MEMBER, 1, version, details));
    }

    @Test
    void thePreviousReleaseHasRejectionsAmongItsAcknowledgements()
    {
        final AckRuns runs = new AckRuns().start(17, 1);
        runs.addRun(1, Rejection.of(Rejection.CONFLICT, 4), 1);
        runs.addRun(2, 5, 3);

        assertArrives(
            fromPrevious(to -> to.answers().sendAcks(runs)), () -> today.inbox().onAcks(ClientFrames.MEMBER, runs));
    }

    private static byte[] toPrevious(final Consumer<Outboxes> message)
    {
        return ClientFrames.of(to ->
        {
            ((RequestEncoder)to.requests()).speaking(ClientVersions.OLDEST);
            ((ReplyEncoder)to.answers()).speaking(ClientVersions.OLDEST);
            ((CommandsEncoder)to.commands()).speaking(ClientVersions.OLDEST);
            message.accept(to);
        });
    }

    private static byte[] fromPrevious(final Consumer<Outboxes> message)
    {
        return ClientFrames.seal(
            Frames.withShort(toPrevious(message), ClientFrames.VERSION_OFFSET, ClientVersions.OLDEST));
    }

    private void assertArrives(final byte[] frame, final Runnable expectedCall)
    {
        expectedCall.run();
        assertTrue(ClientFrames.deliver(adapters, frame));
        assertEquals(today.calls(), arrived.calls());
    }

    @ParameterizedTest
    @EnumSource
    void outdatedFrameIsRefusedUnlessItLeadsToTheRefusalOfItsClient(final ClientMessage message)
    {
        final byte[] frame = ClientFrames.seal(
            Frames.withShort(message.frame(), ClientFrames.VERSION_OFFSET, ClientVersions.OLDEST - 1));
        final boolean isNeeded = message == ClientMessage.CONNECT || message == ClientMessage.ASK_STATUS;

        assertEquals(isNeeded, ClientFrames.deliver(adapters, frame));

        assertEquals(isNeeded ? 0 : 1, adapters.count(FrameError.OUTDATED_CLIENT_SCHEMA));
        assertEquals(adapters.answers().refused() == 1, arrived.calls().toString().contains("onOutdatedMember"));
    }
}
