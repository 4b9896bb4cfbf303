// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.synod.client.logs.LogConnector;
import io.synod.http.MemberNumbers;
import io.synod.logs.NamedReplica;
import io.synod.logs.ReplicaJournal;
import io.synod.member.metrics.Metric;
import io.synod.process.NodeProcess;
import io.synod.spi.ClusterKeys;
import io.synod.spi.LocalCatalog;
import io.synod.spi.LocalJournal;
import io.synod.spi.LocalMember;
import io.synod.spi.LocalReplica;
import io.synod.spi.MetricVisitor;
import io.synod.spi.RateLimits;
import io.synod.transport.aeron.KeyFileState;

/** The {@link LocalMember} of a {@link SynodNode}. */
final class NodeMember implements LocalMember
{
    private final NodeProcess process;
    private final LogConnector connector;
    private final LocalCatalog catalog;
    private final Supplier<NodeSetup> setup;
    private final List<Consumer<MetricVisitor>> addedMetrics = new CopyOnWriteArrayList<>();

    NodeMember(
        final NodeProcess process,
        final LogConnector connector,
        final LocalCatalog catalog,
        final Supplier<NodeSetup> setup)
    {
        this.process = process;
        this.connector = connector;
        this.catalog = catalog;
        this.setup = setup;
    }

    private Optional<NamedReplica> find(final int logId)
    {
        return Optional.ofNullable(process.replicaManager()).map(replicas -> replicas.log(logId));
    }

    @Override
    public Optional<LocalReplica> replica(final int logId)
    {
        return find(logId).filter(log -> log.fault() == null && !log.isRemoved()).map(ReplicaJournal::stateOf);
    }

    @Override
    public Optional<LocalJournal> journal(final int logId)
    {
        return find(logId).map(log -> new ReplicaJournal(log, () -> process.fault() != null));
    }

    @Override
    public boolean isStateConfirmed()
    {
        return process.isStateConfirmed();
    }

    @Override
    public boolean hasCaughtUp()
    {
        return process.member().metrics().get(Metric.CAUGHT_UP) == 1;
    }

    @Override
    public LocalCatalog catalog()
    {
        return catalog;
    }

    @Override
    public RateLimits clientLimits()
    {
        return setup.get().live().clients();
    }

    @Override
    public Optional<ClusterKeys> keys()
    {
        return Optional.ofNullable(process.driver().keyFile()).map(KeyFileState::keys).map(LoadedKeys::new);
    }

    @Override
    public boolean isOpen()
    {
        return setup.get().isOpen();
    }

    @Override
    public long currentTimeMs()
    {
        return process.member().wiring().clock().currentTimeMs();
    }

    @Override
    public void holdReadiness(final String reason)
    {
        process.holdReadiness(reason);
    }

    @Override
    public long latestTimeMs()
    {
        return process.member().wiring().clock().latestTimeMs();
    }

    @Override
    public void visitMetrics(final MetricVisitor visitor)
    {
        connector.refuseIfClosed();
        visitAll(visitor);
    }

    /** Like {@link #visitMetrics}, even while the node is closing. */
    void visitAll(final MetricVisitor visitor)
    {
        MemberNumbers.visit(setup.get().memberId(), process, visitor);
        addedMetrics.forEach(source -> source.accept(visitor));
    }

    @Override
    public Runnable addMetrics(final Consumer<MetricVisitor> source)
    {
        addedMetrics.add(source);
        return () -> addedMetrics.remove(source);
    }
}
