// SPDX-License-Identifier: Apache-2.0
package io.synod.member;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;

import io.synod.applier.GuardedLimit;
import io.synod.member.clients.AeronResponseLinks;
import io.synod.member.membership.CommandHold;
import io.synod.member.membership.MemberControl;
import io.synod.member.peers.FeatureLevel;
import io.synod.protocol.Proposal;
import io.synod.protocol.Role;
import io.synod.server.ClientService;
import io.synod.server.MemberServices;
import io.synod.session.Claimant;
import io.synod.transport.client.ClusterMembers;
import io.synod.transport.client.MachineMethod;
import io.synod.transport.client.MemberOrder;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.client.SkipRequest;
import io.synod.transport.client.SkipStatus;
import io.synod.transport.client.SnapshotAnswer;

/** Routes what {@link ClientService} needs from its member to the component that has it. */
final class ClientCallbacks implements MemberServices
{
    private final MemberControl control;
    private final NanoClock clock;
    private final AeronResponseLinks links;
    private final FeatureLevel level;
    private final GuardedLimit limit;
    private ReplicaParts parts;
    private ReplicaStatus status;

    ClientCallbacks(final Member member, final GuardedLimit limit)
    {
        control = member.control();
        clock = member.config().environment();
        this.limit = limit;
        links = member.links();
        level = member.wiring().level();
    }

    /** Call this before the first step. The parts exist only after the service, which needs these callbacks. */
    void connect(final ReplicaParts newParts, final ReplicaStatus newStatus)
    {
        parts = newParts;
        status = newStatus;
    }

    @Override
    public void fill(final MemberStatus into)
    {
        status.fill(into);
    }

    @Override
    public boolean allowsRefusals()
    {
        return level.isCurrent();
    }

    @Override
    public long sessionOwner()
    {
        return links.owner();
    }

    @Override
    public Claimant claimant()
    {
        return links.claimant();
    }

    @Override
    public String client()
    {
        return links.client();
    }

    @Override
    public void onRefused(final String line)
    {
        links.audit.refusals.write(line, clock.nanoTime());
    }

    @Override
    public boolean mayReadLog()
    {
        return links.mayReadLog();
    }

    @Override
    public ClusterMembers members()
    {
        return parts.membership().members();
    }

    @Override
    public long changeMember(final MemberOrder order)
    {
        return parts.replica().role() == Role.LEADER ? parts.membership().change(order) : Proposal.NOT_LEADER;
    }

    @Override
    public boolean checksCommands()
    {
        return limit.hasLimit();
    }

    @Override
    public DirectBuffer refusalOf(final DirectBuffer buffer, final int offset, final int length)
    {
        return limit.refusalOf(buffer, offset, length);
    }

    @Override
    public void onAnswersTaken(final long sessionId, final long throughRequest)
    {
        parts.machine().onAnswersTaken(sessionId, throughRequest);
    }

    @Override
    public void onAnswersAsked(final long connectionId, final long sessionId, final long fromRequest)
    {
        parts.machine().onAnswersAsked(connectionId, sessionId, fromRequest);
    }

    @Override
    public MachineMethod stuckMethod()
    {
        return parts.machine().stuckMethod();
    }

    @Override
    public boolean tryHoldCommand()
    {
        final CommandHold hold = control.hold();
        if (hold.awaitsConfirmation())
        {
            hold.onHeard(status.heard(), parts.current().get().members());
        }
        return parts.replica().role() == Role.LEADER && hold.holdsCommands() || parts.machine().tryHoldCommand();
    }

    @Override
    public SkipStatus skip(final SkipRequest request)
    {
        return control.skip(request);
    }

    @Override
    public void activateVersions()
    {
        parts.machine().activateVersions();
    }

    @Override
    public void askMachine(
        final long connectionId,
        final long nonce,
        final long leastSequence,
        final DirectBuffer query,
        final int offset,
        final int length)
    {
        parts.machine().ask(connectionId, nonce, leastSequence, query, offset, length);
    }

    @Override
    public SnapshotAnswer takeSnapshot(final long connectionId, final long nonce)
    {
        return parts.retention().takeSnapshot(connectionId, nonce);
    }
}
