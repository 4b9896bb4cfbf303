// SPDX-License-Identifier: Apache-2.0
package io.synod.server;

import java.util.ArrayList;
import java.util.List;

import org.agrona.DirectBuffer;

import io.synod.session.ProducerState;
import io.synod.transport.client.AckRuns;
import io.synod.transport.client.Alarm;
import io.synod.transport.client.AnswerLimits;
import io.synod.transport.client.AnswerPart;
import io.synod.transport.client.ClusterMembers;
import io.synod.transport.client.KeyStatus;
import io.synod.transport.client.LinkStatus;
import io.synod.transport.client.LogStatus;
import io.synod.transport.client.MachineMethod;
import io.synod.transport.client.MachineVersion;
import io.synod.transport.client.MemberState;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.client.NamedLogsStatus;
import io.synod.transport.client.PlacementStatus;
import io.synod.transport.client.ReplyOutbox;
import io.synod.transport.client.SavedPosition;
import io.synod.transport.client.SkipStatus;
import io.synod.transport.client.SnapshotAnswer;
import io.synod.transport.client.StartFound;
import io.synod.transport.client.VersionDetails;

/** What a client is told, in words; has room for so many. */
final class Told implements ReplyOutbox
{
    final List<String> words = new ArrayList<>();
    int room = Integer.MAX_VALUE;

    private boolean tell(final String text)
    {
        if (room == 0)
        {
            return false;
        }
        room--;
        words.add(text);
        return true;
    }

    /** The last thing that begins with a word; empty if there is none. */
    String last(final String word)
    {
        String found = "";
        for (final String each : words)
        {
            found = each.startsWith(word) ? each : found;
        }
        return found;
    }

    @Override
    public boolean sendMemberState(final MemberState state)
    {
        return tell("state " + (state.isLeader() ? "leads" : "follows"));
    }

    @Override
    public boolean sendSessionOpened(final long nonce, final long result)
    {
        return tell("opened " + nonce + " " + result);
    }

    @Override
    public boolean sendProducerOpened(final long nonce, final long result, final long epoch, final ProducerState state)
    {
        return tell("producer " + nonce + " " + result + " " + epoch);
    }

    @Override
    public boolean sendAcks(final AckRuns runs)
    {
        return tell("acks " + runs.firstRequestId(0) + " to " + runs.lastRequestId() + " at " + runs.firstSequence(0));
    }

    @Override
    public boolean sendExpected(final long sessionId, final long requestId)
    {
        return tell("expected " + requestId);
    }

    @Override
    public boolean sendSessionClosed(final long sessionId, final int reason)
    {
        return tell("closed " + sessionId);
    }

    @Override
    public boolean sendSessionExpired(final long sessionId, final long lastRequestId)
    {
        return tell("expired " + sessionId + " after " + lastRequestId);
    }

    @Override
    public boolean sendResult(
        final long sessionId,
        final long requestId,
        final long sequence,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        return tell("result " + requestId);
    }

    @Override
    public boolean sendMachineAnswer(
        final long nonce, final long result, final DirectBuffer buffer, final int offset, final int length)
    {
        return tell("machine " + nonce + " " + result);
    }

    @Override
    public boolean sendAnswerPart(final AnswerPart part)
    {
        return tell("part " + part.requestId() + " at " + part.partOffset());
    }

    @Override
    public boolean sendMachineStuck(final MachineMethod method)
    {
        return true;
    }

    @Override
    public boolean sendAnswersLost(final long sessionId, final long throughRequest)
    {
        return tell("lost " + throughRequest);
    }

    @Override
    public boolean sendNoMachine(final long sessionId)
    {
        return tell("no machine");
    }

    @Override
    public boolean sendSavedPosition(final long nonce, final SavedPosition position, final long result)
    {
        return tell("position " + nonce + " " + position.name() + " " + position.nextSequence() + " " + result);
    }

    @Override
    public boolean sendStatus(final long nonce, final MemberStatus status)
    {
        return tell("status " + nonce);
    }

    @Override
    public boolean sendMemberChanged(final long nonce, final long result)
    {
        return tell("changed " + nonce + " " + result);
    }

    @Override
    public boolean sendMemberList(final long nonce, final String members)
    {
        return true;
    }

    @Override
    public boolean sendAlarm(final long nonce, final Alarm alarm)
    {
        return true;
    }

    @Override
    public boolean sendKeyStatus(final long nonce, final KeyStatus status)
    {
        return true;
    }

    @Override
    public boolean sendNamedLogsStatus(final long nonce, final NamedLogsStatus status)
    {
        return true;
    }

    @Override
    public boolean sendPlacementStatus(final long nonce, final PlacementStatus status)
    {
        return true;
    }

    @Override
    public boolean sendVersionStatus(final long nonce, final MachineVersion version, final VersionDetails details)
    {
        return true;
    }

    @Override
    public boolean sendLinkStatus(final long nonce, final LinkStatus status)
    {
        return true;
    }

    @Override
    public boolean sendLogStatus(final long nonce, final LogStatus status)
    {
        return true;
    }

    @Override
    public int maxWholeAnswer()
    {
        return AnswerLimits.MAX_PART_LENGTH;
    }

    @Override
    public boolean sendStartFound(final long nonce, final StartFound found)
    {
        return true;
    }

    @Override
    public boolean sendSnapshotTaken(final long nonce, final SnapshotAnswer answer)
    {
        return true;
    }

    @Override
    public boolean sendSkipStatus(final long nonce, final SkipStatus status)
    {
        return true;
    }

    @Override
    public boolean sendCommandSkipped(final long sessionId, final long requestId)
    {
        return true;
    }

    @Override
    public boolean sendClusterMembers(final ClusterMembers members)
    {
        return true;
    }
}
