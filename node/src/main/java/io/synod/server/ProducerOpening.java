// SPDX-License-Identifier: Apache-2.0
package io.synod.server;

import io.synod.protocol.Proposal;
import io.synod.replica.Replica;
import io.synod.session.Claimant;
import io.synod.session.ProducerClaim;
import io.synod.session.ProducerState;
import io.synod.session.ProducerTable;

/**
 * Serves one request for a producer's session, as a {@link PendingProposal}. A rejection is final, but a deposed leader
 * may reject wrongly. So before it rejects a request, the leader proposes an empty entry, and responds only when that
 * entry is decided.
 */
final class ProducerOpening
{
    private final Replica replica;
    private final MemberServices services;
    private final ProducerClaim claim;
    private final Claimant claimant;
    private final long sessionOwner;
    /** A code of {@link Proposal}; 0 if the last proposed entry opens the session. */
    private long rejection;

    /** Call this while the request is being read, because it captures the sender's credentials. */
    ProducerOpening(final Replica replica, final MemberServices services, final ProducerClaim claim)
    {
        this.replica = replica;
        this.services = services;
        this.claim = claim;
        claimant = services.claimant();
        sessionOwner = services.sessionOwner();
    }

    /** Returns the slot of an entry, or a code of {@link Proposal}. */
    long propose()
    {
        final long result = replica.openProducer(claim, claimant, sessionOwner);
        final boolean isRejected = result == Proposal.STALE_EPOCH || result == Proposal.NOT_OWNER ||
            result == Proposal.PRODUCER_UNKNOWN || result == Proposal.PRODUCER_LIMIT;
        rejection = isRejected ? result : 0;
        return isRejected ? replica.tick() : result;
    }

    /** Sends the response for a decided slot or a code. Returns false if the client's stream is full. */
    boolean respond(final Connection connection, final long nonce, final long result)
    {
        final ProducerTable producers = replica.sessions().producers();
        if (result > 0 && rejection == 0)
        {
            // If the session has been closed meanwhile, send nothing. The client then repeats its request.
            final ProducerState state = producers.ofSession(result);
            return state == null || connection.answers.sendProducerOpened(nonce, result, state.epoch(), state);
        }
        final long code = result < 0 ? result : rejection;
        final ProducerTable.Row known = producers.find(claim.name(), replica.timeNs());
        if (code == Proposal.NOT_OWNER && known != null)
        {
            services.onRefused("refused to " + claimant.name() + ": producer '" + claim.name() + "' belongs to " +
                known.state().owner());
        }
        return connection.answers.sendProducerOpened(
            nonce, code, code == Proposal.STALE_EPOCH && known != null ? known.state().epoch() : 0, null);
    }
}
