// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import io.synod.journal.MappedJournal;
import io.synod.member.MemberHost;
import io.synod.member.MemberPorts;
import io.synod.member.MemberProbe;
import io.synod.member.config.LiveOptions;
import io.synod.member.config.MemberConfig;
import io.synod.member.membership.KnownMembers;
import io.synod.port.Journal;
import io.synod.port.Outbox;
import io.synod.replica.Replica;
import io.synod.retention.TruncatableLog;
import io.synod.server.ClientService;
import io.synod.server.MemberServices;
import io.synod.session.LogState;
import io.synod.simulator.environment.SimJournal;
import io.synod.simulator.environment.SpyOutbox;
import io.synod.transport.client.RequestAdapter;

/** Connects one life of a production member with its {@link SimMember}, and keeps the parts that checks look at. */
public final class ReplicaProbe implements MemberPorts, MemberProbe
{
    private static final double APPLY_SHORT_CHANCE = 0.5;

    public MemberHost host;
    Replica replica;
    ClientService service;
    RequestAdapter requests;
    public MemberServices services;
    public SimJournal journal;
    private final RunningNode process;
    private final MemberConfig config;
    private final int logId;
    /** Null until the replica knows its cluster. */
    private SimMember member;

    ReplicaProbe(final RunningNode process, final MemberConfig config)
    {
        this.process = process;
        this.config = config;
        logId = config.identity().groupId();
    }

    @Override
    public MemberProbe probe()
    {
        return this;
    }

    @Override
    public void onAssembled(final MemberHost assembled)
    {
        host = assembled;
        if (host.mailbox() != null)
        {
            host.mailbox().applyShortOnlyIf(decided -> decided <= applyLimit() &&
                process.node.random.chance(APPLY_SHORT_CHANCE) && (logId != 0 || !process.isBlocked()));
        }
        if (logId != 0)
        {
            process.manager().log(logId).onClose(this::onClosed);
        }
    }

    private void onClosed()
    {
        process.onReplicaClosed();
        if (member != null)
        {
            member.onStopped();
        }
    }

    @Override
    public Journal journal(final MappedJournal mapped, final KnownMembers initial)
    {
        final SimDisk disk = process.node.disks.at(config.directory().resolve("journal"));
        member = disk.member != null ? disk.member : process.node.catalogNode.onAdmitted(logId, disk, initial);
        journal = disk.start(mapped, member::onAppend);
        member.snapshots.onOpened(this);
        return journal;
    }

    @Override
    public Outbox outbox(final Outbox outbox)
    {
        return new SpyOutbox(member.memberId, outbox, journal, process.node.crashPoint, member.checker,
            member.cluster.network, member.cluster.trace);
    }

    @Override
    public LogState snapshot(final LogState stored)
    {
        return member.snapshots.onLoad.apply(stored);
    }

    @Override
    public TruncatableLog truncations(final MappedJournal mapped)
    {
        return new CheckedLog(member, this);
    }

    @Override
    public long durableLimit()
    {
        return member.disk.reportedPosition();
    }

    @Override
    public LiveOptions options(final LiveOptions fitted)
    {
        return member == null ? fitted : member.snapshots.options(fitted);
    }

    @Override
    public long applyLimit()
    {
        return member == null ? 0 : member.cluster.application.applyLimit(member.memberId);
    }

    @Override
    public void onReplica(
        final Replica started,
        final ClientService newService,
        final RequestAdapter input,
        final MemberServices newServices)
    {
        replica = started;
        service = newService;
        requests = input;
        services = newServices;
        member.onStarted(this);
    }

    @Override
    public void afterReplica(final long nowNs)
    {
        if (member.isAlive())
        {
            member.afterReplica(nowNs);
        }
    }

    /** Makes the member read its options again. */
    void reconfigure()
    {
        host.member().use(config.live());
    }
}
