// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.cluster;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.synod.LogDescription;
import io.synod.LogInfo;
import io.synod.logs.LocalReplica;
import io.synod.node.SynodNode;

/**
 * Decides which broker serves a log: the gateway on the log's leader, or else the first replica that has a gateway, or
 * else a gateway chosen by the log's id. Gateways may briefly disagree, so correctness must not depend on this choice.
 */
public final class Leaders
{
    /** The broker id that is returned for a log without a leader. */
    public static final int NONE = -1;

    private static final long DESCRIBE_SECONDS = 10;

    private final SynodNode node;
    private final Brokers brokers;

    public Leaders(final SynodNode node, final Brokers brokers)
    {
        this.node = node;
        this.brokers = brokers;
    }

    /** This member's replica of a log; empty if it has none. */
    public Optional<LocalReplica> localReplica(final LogInfo log)
    {
        return node.localReplica(log.id());
    }

    /** Whether this gateway serves the log, judging only from this member's local state. */
    public boolean isServedHere(final LogInfo log)
    {
        final int self = brokers.self().id();
        return localReplica(log).map(replica -> brokerOf(log, replica.leaderMemberId()) == self)
            .orElseGet(() -> !log.replicas().contains(self) && substituteFor(log) == self);
    }

    /** The id of the broker that serves a log, or {@link #NONE}. */
    public CompletableFuture<Integer> brokerOf(final LogInfo log)
    {
        return brokersOf(log.name(), List.of(log)).thenApply(ids -> ids.get(0));
    }

    /** Like {@link #brokerOf}, for logs with one prefix. Asks other members only if a log has no replica here. */
    CompletableFuture<List<Integer>> brokersOf(final String prefix, final List<LogInfo> logs)
    {
        final CompletableFuture<List<LogDescription>> described =
            logs.stream().allMatch(log -> localReplica(log).isPresent()) ?
            CompletableFuture.completedFuture(List.of()) : node.logs().describeAll(prefix)
            .completeOnTimeout(List.of(), DESCRIBE_SECONDS, TimeUnit.SECONDS);
        return described.thenApply(descriptions ->
        {
            final Map<Integer, Integer> remote = new HashMap<>();
            descriptions.forEach(log -> log.leader().ifPresent(leader -> remote.put(log.info().id(), leader.member())));
            return logs.stream().map(log -> brokerOf(log, localReplica(log).map(LocalReplica::leaderMemberId)
                .orElseGet(() -> remote.getOrDefault(log.id(), NONE)))).toList();
        });
    }

    private int brokerOf(final LogInfo log, final int leader)
    {
        return leader == NONE || brokers.all().containsKey(leader) ? leader : substituteFor(log);
    }

    private int substituteFor(final LogInfo log)
    {
        final List<Integer> running = List.copyOf(brokers.all().keySet());
        return log.replicas().stream().filter(running::contains).findFirst()
            .orElse(running.get(log.id() % running.size()));
    }
}
