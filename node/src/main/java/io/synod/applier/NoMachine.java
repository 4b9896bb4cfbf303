// SPDX-License-Identifier: Apache-2.0
package io.synod.applier;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.replica.Replica;
import io.synod.server.MachineAnswers;
import io.synod.transport.FrameSink;
import io.synod.transport.PeerAdapter;
import io.synod.transport.PeerIdentity;
import io.synod.transport.VersionChannel;
import io.synod.transport.client.AnswerLimits;

/** Tells clients and peers that this member has no state machine. */
public final class NoMachine implements MachinePort
{
    private static final DirectBuffer EMPTY = new UnsafeBuffer(new byte[0]);

    private final Replica replica;
    private final MachineAnswers answers;
    private final PeerIdentity identity;
    private final FrameSink peers;

    public NoMachine(
        final Replica replica, final MachineAnswers answers, final PeerIdentity identity, final FrameSink peers)
    {
        this.replica = replica;
        this.answers = answers;
        this.identity = identity;
        this.peers = peers;
    }

    @Override
    public boolean isHosted()
    {
        return false;
    }

    @Override
    public void onFrame(final DirectBuffer buffer, final int offset, final int length)
    {
        if (VersionChannel.takes(PeerAdapter.templateId(buffer, offset, length)))
        {
            new VersionReplies(identity, peers).onFrame(buffer, offset, length);
        }
    }

    @Override
    public void ask(
        final long connectionId,
        final long nonce,
        final long leastSequence,
        final DirectBuffer query,
        final int offset,
        final int length)
    {
        answers.onMachineAnswer(connectionId, nonce, AnswerLimits.NO_MACHINE, EMPTY, 0, 0);
    }

    @Override
    public void onAnswersAsked(final long connectionId, final long sessionId, final long fromRequest)
    {
        answers.onNoMachine(connectionId, sessionId);
    }

    @Override
    public void memberReady(final boolean isReady)
    {
        replica.applicationReady(isReady);
    }
}
