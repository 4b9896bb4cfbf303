// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import io.synod.port.Journal;
import io.synod.port.Outbox;
import io.synod.quorum.CurrentMembership;
import io.synod.role.Campaign;
import io.synod.role.Elector;
import io.synod.role.Jitter;
import io.synod.role.JournalSpace;
import io.synod.role.LinkTimes;
import io.synod.role.Links;
import io.synod.role.ReadLease;

/** Base class with the components that all parts of a replica share. */
abstract class ReplicaPart
{
    final ReplicaConfig config;
    final int memberId;
    final CurrentMembership membership;
    final Step step;
    final Links links;
    final LinkTimes times;
    final RemovalShutdown removal;
    final Journal journal;
    final Outbox outbox;
    final LocalLog log;
    final JournalSpace space;
    final Elector elector;
    final Campaign campaign;
    final ReadLease lease;

    /** Creates the shared components. Replays the journal, which may change the membership. */
    ReplicaPart(
        final ReplicaConfig config,
        final CurrentMembership membership,
        final Journal journal,
        final Outbox outbox,
        final StartSnapshots snapshots)
    {
        this.config = config;
        this.membership = membership;
        this.journal = journal;
        this.outbox = outbox;
        memberId = config.memberId();
        step = new Step();
        links = new Links(memberId, membership, config.timing().leaderTimeoutNs());
        times = new LinkTimes(links, config.timing());
        removal = new RemovalShutdown(config, membership, step, links);
        log = new LocalLog(config, step, journal, outbox, snapshots, membership);
        space = new JournalSpace(journal, config.limits().maxBatchLength());
        elector = new Elector(
            memberId, membership, config.timing(), config.priority(), links, times, space, new Jitter(config.seed()));
        campaign = new Campaign(membership, journal.isSmall() ? 1 : 2 * config.limits().windowSlots());
        lease = new ReadLease(memberId, membership, links);
    }

    ReplicaPart(final ReplicaPart other)
    {
        config = other.config;
        memberId = other.memberId;
        membership = other.membership;
        step = other.step;
        links = other.links;
        times = other.times;
        removal = other.removal;
        journal = other.journal;
        outbox = other.outbox;
        log = other.log;
        space = other.space;
        elector = other.elector;
        campaign = other.campaign;
        lease = other.lease;
    }
}
