// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

import org.agrona.DirectBuffer;

import io.synod.protocol.AppendRequest;
import io.synod.protocol.CommandList;
import io.synod.session.NameReader;
import io.synod.session.ProducerClaim;
import io.synod.support.SubjectFilter;
import io.synod.transport.client.AckMode;
import io.synod.transport.client.BackupKind;
import io.synod.transport.client.MemberOrder;
import io.synod.transport.client.RequestOutbox;
import io.synod.transport.client.SkipRequest;

/** What a client says to members 0 and 1, in words. Both are up. */
final class Said implements MemberLinks
{
    private static final int[] MEMBERS = { 0, 1 };

    final List<String> words = new ArrayList<>();
    int maxCommandLength = 1 << 20;
    int maxBatchLength;
    /** Nobody takes anything. */
    boolean isBackPressured;
    int connects;
    int creditWindow;
    int sharers = 1;
    int maxWholeLength = 1376;
    boolean isDelivered;
    final long[] datagrams = new long[MEMBERS.length];
    final long[] commandBytes = new long[MEMBERS.length];
    long quietNs;
    private final RequestOutbox[] outboxes = { new Outbox(0), new Outbox(1) };

    /** The words since the last time; keep-alives and connects are left out. */
    List<String> take()
    {
        final List<String> taken = List.copyOf(words);
        words.clear();
        return taken;
    }

    @Override
    public int[] memberIds()
    {
        return MEMBERS;
    }

    @Override
    public long datagrams(final int memberId)
    {
        return datagrams[memberId];
    }

    @Override
    public long commandBytes(final int memberId)
    {
        return commandBytes[memberId];
    }

    @Override
    public long quietNs(final int memberId)
    {
        return quietNs;
    }

    @Override
    public int sharers()
    {
        return sharers;
    }

    @Override
    public int creditWindow()
    {
        return creditWindow;
    }

    @Override
    public int maxCommandLength()
    {
        return maxCommandLength;
    }

    @Override
    public int maxBatchLength(final int memberId)
    {
        return maxBatchLength;
    }

    @Override
    public int maxWholeLength(final int memberId)
    {
        return maxWholeLength;
    }

    @Override
    public boolean isDelivered(final int memberId)
    {
        return isDelivered;
    }

    @Override
    public boolean isUp(final int memberId)
    {
        return true;
    }

    @Override
    public RequestOutbox outbox(final int memberId)
    {
        return outboxes[memberId];
    }

    @Override
    public boolean sendConnect(final int memberId)
    {
        connects++;
        return true;
    }

    /** To one member. */
    private final class Outbox implements RequestOutbox
    {
        private final int memberId;

        private Outbox(final int memberId)
        {
            this.memberId = memberId;
        }

        private boolean say(final String text)
        {
            if (!isBackPressured)
            {
                words.add(memberId + ": " + text);
            }
            return !isBackPressured;
        }

        @Override
        public boolean sendConnect(final int repliesStreamId, final int commandsStreamId, final String responseChannel)
        {
            return true;
        }

        @Override
        public boolean sendDisconnect()
        {
            return say("disconnect");
        }

        @Override
        public boolean sendKeepAlive(final long sessionId, final long ackedThrough, final AckMode ackMode)
        {
            return true;
        }

        @Override
        public boolean sendOpenSession(final long nonce)
        {
            return say("open " + nonce);
        }

        @Override
        public boolean sendAppend(final AppendRequest request)
        {
            final String from = request.sessionId() + " from " + request.firstRequestId() + " of ";
            if (request.flags() != AppendRequest.PLAIN)
            {
                return say((request.isTagged() ? "tagged " : "atomic ") + from + request.count());
            }
            if (request.oldestRequestId() != 0)
            {
                return say("wide " + from + request.count() + " after " + request.oldestRequestId());
            }
            final StringJoiner lengths = new StringJoiner(" ");
            final int limit = request.offset() + request.length();
            for (int at = request.offset(); at < limit; at += 4 + CommandList.lengthAt(request.buffer(), at))
            {
                lengths.add(Integer.toString(CommandList.lengthAt(request.buffer(), at)));
            }
            return say("append " +
                (request.count() == 1 ? request.sessionId() + " " + request.firstRequestId() : from + lengths));
        }

        @Override
        public boolean sendSubscribeFiltered(
            final long subscriptionId, final long fromSequence, final SubjectFilter filter)
        {
            return say("subscribe " + subscriptionId + " from " + fromSequence + " to " + filter);
        }

        @Override
        public boolean sendOpenProducer(final long nonce, final ProducerClaim claim)
        {
            return say("claim " + nonce + " " + claim.mode() + " " + claim.epoch());
        }

        @Override
        public boolean sendCloseSession(final long sessionId)
        {
            return say("close " + sessionId);
        }

        @Override
        public boolean sendAskAnswers(final long sessionId, final long requestId)
        {
            return say("ask answers " + sessionId + " " + requestId);
        }

        @Override
        public boolean sendAskMachine(
            final long nonce, final long leastSequence, final DirectBuffer buffer, final int offset, final int length)
        {
            return say("ask machine " + nonce + " " + leastSequence);
        }

        @Override
        public boolean sendSubscribe(final long subscriptionId, final long fromSequence)
        {
            return say("subscribe " + subscriptionId + " from " + fromSequence);
        }

        @Override
        public boolean sendUnsubscribe(final long subscriptionId)
        {
            return say("unsubscribe " + subscriptionId);
        }

        @Override
        public boolean sendChangeMember(final long nonce, final MemberOrder order)
        {
            return true;
        }

        @Override
        public boolean sendAskStatus(final long nonce)
        {
            return say("status");
        }

        @Override
        public boolean sendAskBackup(
            final BackupKind kind, final long backupId, final long leastSlot, final long bytesPerSecond)
        {
            return say("askBackup " + backupId);
        }

        @Override
        public boolean sendAskStart(final long nonce, final long timeNs, final String name)
        {
            return say("askStart " + timeNs + " " + name);
        }

        @Override
        public boolean sendAssignSubscription(final long nonce, final String name, final String owner)
        {
            return say("assign " + name + " " + owner);
        }

        @Override
        public boolean sendSavePosition(
            final long nonce, final String name, final long nextSequence, final NameReader reader)
        {
            return say("save " + name + " " + nextSequence);
        }

        @Override
        public boolean sendSaveStart(final long nonce, final String name, final long sequence, final long timeNs)
        {
            return say("start " + name + " " + sequence + " " + timeNs);
        }

        @Override
        public boolean sendAskPosition(final long nonce, final String after)
        {
            return say("ask after " + after);
        }

        @Override
        public boolean sendCredit(final long subscriptionId, final long byteLimit)
        {
            return true;
        }

        @Override
        public boolean sendActivateVersions(final long nonce)
        {
            return true;
        }

        @Override
        public boolean sendSkip(final long nonce, final SkipRequest request)
        {
            return true;
        }

        @Override
        public boolean sendTakeSnapshot(final long nonce)
        {
            return true;
        }
    }
}
