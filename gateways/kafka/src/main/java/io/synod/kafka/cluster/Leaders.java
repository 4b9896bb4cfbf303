// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.cluster;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import io.synod.LogInfo;
import io.synod.node.SynodNode;
import io.synod.spi.LocalCatalog;
import io.synod.spi.LocalJournal;
import io.synod.spi.LocalMember;
import io.synod.spi.LocalReplica;
import io.synod.topics.compaction.Compaction;

/**
 * Decides which broker serves a log: the gateway on the log's wanted leader while that is alive, or else the one on its
 * leader, or else the first replica that has a gateway, or else a gateway chosen by the log's id. Gateways may briefly
 * disagree, so correctness must not depend on this choice.
 */
public final class Leaders
{
    /** The broker id that is returned for a log without a leader. */
    public static final int NONE = -1;

    private final LocalMember member;
    private final LocalCatalog catalog;
    private final Brokers brokers;
    private final RemoteLeaders remote;

    public Leaders(final SynodNode node, final Brokers brokers)
    {
        member = node.localMember();
        this.brokers = brokers;
        catalog = member.catalog();
        remote = new RemoteLeaders(catalog, id -> brokers.all().containsKey(id));
    }

    /** This member's replica of a log; empty if it has none. */
    public Optional<LocalReplica> localReplica(final LogInfo log)
    {
        return member.replica(log.id());
    }

    /**
     * The first sequence of a partition, as far as this member knows without a request; otherwise 1. A compacted
     * partition has records before the start of its journal.
     */
    public long localStart(final LogInfo log)
    {
        return Compaction.isOn(log.options()) ? 1 : localReplica(log).map(LocalReplica::firstSequence).orElse(1L);
    }

    /** The journal of this member's replica of a log; empty if it has none. */
    public Optional<LocalJournal> localJournal(final LogInfo log)
    {
        return member.journal(log.id());
    }

    /** Whether this gateway serves the log, judging only from this member's local state. */
    public boolean isServedHere(final LogInfo log)
    {
        final int self = brokers.self().id();
        return localReplica(log).map(replica -> brokerOf(log, replica.leaderMemberId()) == self)
            .orElseGet(() -> (log.replicas().contains(self) ? brokerOf(log, NONE) : substituteFor(log)) == self);
    }

    /** The id of the broker that serves a log, or {@link #NONE}. */
    public CompletableFuture<Integer> brokerOf(final LogInfo log)
    {
        final LogInfo current = catalog.log(log.id()).orElse(log);
        return prepare(List.of(current)).thenApply(prepared -> knownBrokerOf(current));
    }

    /** Call this before {@link #knownBrokerOf}. The future is usually complete already. */
    CompletableFuture<Void> prepare(final List<LogInfo> logs)
    {
        return remote.prepare(logs.stream().filter(log -> localReplica(log).isEmpty()).toList());
    }

    /** Like {@link #brokerOf(LogInfo)}, from memory. */
    int knownBrokerOf(final LogInfo log)
    {
        return brokerOf(log, localReplica(log).map(LocalReplica::leaderMemberId).orElseGet(() -> remote.leaderOf(log)));
    }

    private int brokerOf(final LogInfo log, final int leader)
    {
        final int wanted = catalog.wantedLeader(log.id()).orElse(leader);
        if (wanted != leader && staysWith(log, wanted, leader))
        {
            return wanted;
        }
        return leader == NONE || brokers.all().containsKey(leader) ? leader : substituteFor(log);
    }

    /**
     * Whether the wanted leader's gateway serves a log that its member does not lead. A busy member can lose an
     * election within a second, and moving its producers would reorder the records of those that are not idempotent.
     */
    private boolean staysWith(final LogInfo log, final int wanted, final int leader)
    {
        final boolean mayElect =
            2 * log.replicas().stream().filter(brokers.all()::containsKey).count() > log.replicas().size();
        return (leader != NONE || mayElect) && log.replicas().contains(wanted) && brokers.isAlive(wanted);
    }

    private int substituteFor(final LogInfo log)
    {
        final List<Integer> running = List.copyOf(brokers.all().keySet());
        return log.replicas().stream().filter(running::contains).findFirst()
            .orElse(running.get(log.id() % running.size()));
    }

    /** The time by which this member stamps commands when it leads. It is right even if the member's clock is wrong. */
    public long currentTimeMs()
    {
        return member.currentTimeMs();
    }

    /** See {@link LocalMember#latestTimeMs}. */
    public long latestTimeMs()
    {
        return member.latestTimeMs();
    }
}
