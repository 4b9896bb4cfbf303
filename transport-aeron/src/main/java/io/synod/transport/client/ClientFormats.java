// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import io.synod.codecs.client.AcksDecoder;
import io.synod.codecs.client.ActivateVersionsDecoder;
import io.synod.codecs.client.AlarmDecoder;
import io.synod.codecs.client.AnswerPartDecoder;
import io.synod.codecs.client.AnswersLostDecoder;
import io.synod.codecs.client.AppendAtomicDecoder;
import io.synod.codecs.client.AppendBatchDecoder;
import io.synod.codecs.client.AppendDecoder;
import io.synod.codecs.client.AppendTaggedDecoder;
import io.synod.codecs.client.AppendWideDecoder;
import io.synod.codecs.client.AskAnswersDecoder;
import io.synod.codecs.client.AskBackupDecoder;
import io.synod.codecs.client.AskMachineDecoder;
import io.synod.codecs.client.AskPositionDecoder;
import io.synod.codecs.client.AskStartDecoder;
import io.synod.codecs.client.AskStatusDecoder;
import io.synod.codecs.client.AssignSubscriptionDecoder;
import io.synod.codecs.client.BackupPartDecoder;
import io.synod.codecs.client.ChangeMemberDecoder;
import io.synod.codecs.client.ClientHeaderDecoder;
import io.synod.codecs.client.CloseSessionDecoder;
import io.synod.codecs.client.ClusterMembersDecoder;
import io.synod.codecs.client.CommandSkippedDecoder;
import io.synod.codecs.client.CommandsDecoder;
import io.synod.codecs.client.ConnectDecoder;
import io.synod.codecs.client.CreditDecoder;
import io.synod.codecs.client.DisconnectDecoder;
import io.synod.codecs.client.ExpectedDecoder;
import io.synod.codecs.client.FeedStateDecoder;
import io.synod.codecs.client.KeepAliveDecoder;
import io.synod.codecs.client.KeyStatusDecoder;
import io.synod.codecs.client.LinkStatusDecoder;
import io.synod.codecs.client.LogStatusDecoder;
import io.synod.codecs.client.MachineAnswerDecoder;
import io.synod.codecs.client.MachineStuckDecoder;
import io.synod.codecs.client.MemberChangedDecoder;
import io.synod.codecs.client.MemberListDecoder;
import io.synod.codecs.client.MemberStateDecoder;
import io.synod.codecs.client.NamedLogsStatusDecoder;
import io.synod.codecs.client.OpenProducerDecoder;
import io.synod.codecs.client.OpenSessionDecoder;
import io.synod.codecs.client.PlacementStatusDecoder;
import io.synod.codecs.client.ProducerOpenedDecoder;
import io.synod.codecs.client.RejectedDecoder;
import io.synod.codecs.client.ResultDecoder;
import io.synod.codecs.client.SavePositionDecoder;
import io.synod.codecs.client.SaveStartDecoder;
import io.synod.codecs.client.SavedPositionDecoder;
import io.synod.codecs.client.SessionClosedDecoder;
import io.synod.codecs.client.SessionExpiredDecoder;
import io.synod.codecs.client.SessionOpenedDecoder;
import io.synod.codecs.client.SkipDecoder;
import io.synod.codecs.client.SkipStatusDecoder;
import io.synod.codecs.client.SnapshotTakenDecoder;
import io.synod.codecs.client.StartFoundDecoder;
import io.synod.codecs.client.StatusDecoder;
import io.synod.codecs.client.SubscribeDecoder;
import io.synod.codecs.client.SubscribeFilteredDecoder;
import io.synod.codecs.client.TakeSnapshotDecoder;
import io.synod.codecs.client.UnsubscribeDecoder;
import io.synod.codecs.client.VersionStatusDecoder;
import io.synod.transport.FrameFormat;

/** The messages of the client schema, grouped by their streams. */
final class ClientFormats
{
    static final FrameFormat REQUESTS = format()
        .withBody(ConnectDecoder.TEMPLATE_ID, ConnectDecoder.BLOCK_LENGTH)
        .with(DisconnectDecoder.TEMPLATE_ID, DisconnectDecoder.BLOCK_LENGTH)
        .with(KeepAliveDecoder.TEMPLATE_ID, KeepAliveDecoder.BLOCK_LENGTH)
        .grownAt(KeepAliveDecoder.TEMPLATE_ID, KeepAliveDecoder.ackModeSinceVersion(),
            KeepAliveDecoder.ackModeEncodingOffset())
        .with(OpenSessionDecoder.TEMPLATE_ID, OpenSessionDecoder.BLOCK_LENGTH)
        .withBody(AppendDecoder.TEMPLATE_ID, AppendDecoder.BLOCK_LENGTH)
        .with(CloseSessionDecoder.TEMPLATE_ID, CloseSessionDecoder.BLOCK_LENGTH)
        .with(SubscribeDecoder.TEMPLATE_ID, SubscribeDecoder.BLOCK_LENGTH)
        .with(UnsubscribeDecoder.TEMPLATE_ID, UnsubscribeDecoder.BLOCK_LENGTH)
        .with(CreditDecoder.TEMPLATE_ID, CreditDecoder.BLOCK_LENGTH)
        .with(AskStatusDecoder.TEMPLATE_ID, AskStatusDecoder.BLOCK_LENGTH)
        .withBody(AppendBatchDecoder.TEMPLATE_ID, AppendBatchDecoder.BLOCK_LENGTH)
        .withBody(AppendAtomicDecoder.TEMPLATE_ID, AppendAtomicDecoder.BLOCK_LENGTH)
        .withBody(AppendWideDecoder.TEMPLATE_ID, AppendWideDecoder.BLOCK_LENGTH)
        .withBody(AppendTaggedDecoder.TEMPLATE_ID, AppendTaggedDecoder.BLOCK_LENGTH)
        .withBody(SubscribeFilteredDecoder.TEMPLATE_ID, SubscribeFilteredDecoder.BLOCK_LENGTH)
        .withBody(OpenProducerDecoder.TEMPLATE_ID, OpenProducerDecoder.BLOCK_LENGTH)
        .withBody(SavePositionDecoder.TEMPLATE_ID, SavePositionDecoder.BLOCK_LENGTH)
        .grownAt(SavePositionDecoder.TEMPLATE_ID, SavePositionDecoder.filterIdSinceVersion(),
            SavePositionDecoder.filterIdEncodingOffset())
        .withBody(SaveStartDecoder.TEMPLATE_ID, SaveStartDecoder.BLOCK_LENGTH)
        .withBody(AskPositionDecoder.TEMPLATE_ID, AskPositionDecoder.BLOCK_LENGTH)
        .with(AskBackupDecoder.TEMPLATE_ID, AskBackupDecoder.BLOCK_LENGTH)
        .grownAt(AskBackupDecoder.TEMPLATE_ID, AskBackupDecoder.kindSinceVersion(),
            AskBackupDecoder.kindEncodingOffset())
        .with(TakeSnapshotDecoder.TEMPLATE_ID, TakeSnapshotDecoder.BLOCK_LENGTH)
        .with(ActivateVersionsDecoder.TEMPLATE_ID, ActivateVersionsDecoder.BLOCK_LENGTH)
        .with(SkipDecoder.TEMPLATE_ID, SkipDecoder.BLOCK_LENGTH)
        .with(ChangeMemberDecoder.TEMPLATE_ID, ChangeMemberDecoder.BLOCK_LENGTH)
        .with(AskAnswersDecoder.TEMPLATE_ID, AskAnswersDecoder.BLOCK_LENGTH)
        .withBody(AskMachineDecoder.TEMPLATE_ID, AskMachineDecoder.BLOCK_LENGTH)
        .withBody(AskStartDecoder.TEMPLATE_ID, AskStartDecoder.BLOCK_LENGTH)
        .withBody(AssignSubscriptionDecoder.TEMPLATE_ID, AssignSubscriptionDecoder.BLOCK_LENGTH);

    static final FrameFormat ANSWERS = format()
        .with(MemberStateDecoder.TEMPLATE_ID, MemberStateDecoder.BLOCK_LENGTH)
        .with(SessionOpenedDecoder.TEMPLATE_ID, SessionOpenedDecoder.BLOCK_LENGTH)
        .withBody(ProducerOpenedDecoder.TEMPLATE_ID, ProducerOpenedDecoder.BLOCK_LENGTH)
        .withGroup(AcksDecoder.TEMPLATE_ID, AcksDecoder.BLOCK_LENGTH,
            AcksDecoder.RunsDecoder.sbeBlockLength(), AckRuns.MAX_RUNS)
        .with(RejectedDecoder.TEMPLATE_ID, RejectedDecoder.BLOCK_LENGTH)
        .with(ExpectedDecoder.TEMPLATE_ID, ExpectedDecoder.BLOCK_LENGTH)
        .with(SessionClosedDecoder.TEMPLATE_ID, SessionClosedDecoder.BLOCK_LENGTH)
        .with(SessionExpiredDecoder.TEMPLATE_ID, SessionExpiredDecoder.BLOCK_LENGTH)
        .withBody(ResultDecoder.TEMPLATE_ID, ResultDecoder.BLOCK_LENGTH)
        .withBody(MachineAnswerDecoder.TEMPLATE_ID, MachineAnswerDecoder.BLOCK_LENGTH)
        .withBody(AnswerPartDecoder.TEMPLATE_ID, AnswerPartDecoder.BLOCK_LENGTH)
        .with(AnswersLostDecoder.TEMPLATE_ID, AnswersLostDecoder.BLOCK_LENGTH)
        .grownAt(AnswersLostDecoder.TEMPLATE_ID, AnswersLostDecoder.hasNoMachineSinceVersion(),
            AnswersLostDecoder.hasNoMachineEncodingOffset())
        .with(MachineStuckDecoder.TEMPLATE_ID, MachineStuckDecoder.BLOCK_LENGTH)
        .with(SkipStatusDecoder.TEMPLATE_ID, SkipStatusDecoder.BLOCK_LENGTH)
        .with(CommandSkippedDecoder.TEMPLATE_ID, CommandSkippedDecoder.BLOCK_LENGTH)
        .withGroup(StatusDecoder.TEMPLATE_ID, StatusDecoder.BLOCK_LENGTH,
            StatusDecoder.MembersDecoder.sbeBlockLength(), MemberStatus.MAX_PEERS)
        .withBody(MemberListDecoder.TEMPLATE_ID, MemberListDecoder.BLOCK_LENGTH)
        .with(LogStatusDecoder.TEMPLATE_ID, LogStatusDecoder.BLOCK_LENGTH)
        .with(KeyStatusDecoder.TEMPLATE_ID, KeyStatusDecoder.BLOCK_LENGTH)
        .with(LinkStatusDecoder.TEMPLATE_ID, LinkStatusDecoder.BLOCK_LENGTH)
        .withBody(NamedLogsStatusDecoder.TEMPLATE_ID, NamedLogsStatusDecoder.BLOCK_LENGTH)
        .withBody(PlacementStatusDecoder.TEMPLATE_ID, PlacementStatusDecoder.BLOCK_LENGTH)
        .withBody(VersionStatusDecoder.TEMPLATE_ID, VersionStatusDecoder.BLOCK_LENGTH)
        .grownAt(VersionStatusDecoder.TEMPLATE_ID, VersionStatusDecoder.serviceHashSinceVersion(),
            VersionStatusDecoder.serviceHashEncodingOffset())
        .withBody(AlarmDecoder.TEMPLATE_ID, AlarmDecoder.BLOCK_LENGTH)
        .with(StartFoundDecoder.TEMPLATE_ID, StartFoundDecoder.BLOCK_LENGTH)
        .with(SnapshotTakenDecoder.TEMPLATE_ID, SnapshotTakenDecoder.BLOCK_LENGTH)
        .withBody(SavedPositionDecoder.TEMPLATE_ID, SavedPositionDecoder.BLOCK_LENGTH)
        .grownAt(SavedPositionDecoder.TEMPLATE_ID, SavedPositionDecoder.readerIdSinceVersion(),
            SavedPositionDecoder.readerIdEncodingOffset())
        .with(MemberChangedDecoder.TEMPLATE_ID, MemberChangedDecoder.BLOCK_LENGTH)
        .withBody(ClusterMembersDecoder.TEMPLATE_ID, ClusterMembersDecoder.BLOCK_LENGTH);

    static final FrameFormat COMMANDS = format()
        .with(FeedStateDecoder.TEMPLATE_ID, FeedStateDecoder.BLOCK_LENGTH)
        .withBody(CommandsDecoder.TEMPLATE_ID, CommandsDecoder.BLOCK_LENGTH)
        .withBody(BackupPartDecoder.TEMPLATE_ID, BackupPartDecoder.BLOCK_LENGTH);

    private ClientFormats()
    {
    }

    private static FrameFormat format()
    {
        return FrameFormat.checkedWhole(
            ClientHeaderDecoder.SCHEMA_ID, ClientHeaderDecoder.SCHEMA_VERSION, ClientHeaderDecoder.ENCODED_LENGTH);
    }
}
