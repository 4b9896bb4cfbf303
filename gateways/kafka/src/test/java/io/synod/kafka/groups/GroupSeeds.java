// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.groups;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import io.synod.Consistency;
import io.synod.LogOptions;
import io.synod.kafka.cluster.GatewayStore;
import io.synod.simulation.LogsHost;
import io.synod.simulation.LogsSimulation;
import io.synod.simulation.Simulation;
import io.synod.store.Store;
import io.synod.store.StoreKind;
import io.synod.topics.format.StoredGroups;
import io.synod.topics.format.TopicLogs;

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * Three gateways and four consumers of one group, on simulated logs. On top of the simulator's faults, the choice of
 * the coordinator changes often and reaches the gateways late, so that several coordinate at once.
 */
public final class GroupSeeds
{
    static final String GROUP = "g";
    static final String TOPIC = "t";
    static final int PARTITIONS = 3;
    static final int GATEWAYS = 3;
    static final int CONSUMERS = 4;

    private static final TopicLogs LOGS = new TopicLogs(TOPIC);

    /** Both are null if the seed has found nothing. */
    public record Result(String failure, String invariant)
    {
    }

    private GroupSeeds()
    {
    }

    public static Result run(final long seed)
    {
        final String failure = simulation().withoutConsensus().findFailure(seed).orElse(null);
        return new Result(failure, failure == null ? null :
            Pattern.compile("K[1-4]").matcher(failure).results().map(MatchResult::group).findFirst().orElse("K5"));
    }

    static LogsSimulation simulation()
    {
        final LogOptions store = LogOptions.defaults().withMachine(StoreKind.NAME);
        return Simulation.ofLogs(new StoreKind())
            .log(GatewayStore.LOG_NAME, store)
            .log(LOGS.partition(0), TopicLogs.firstOptions(LogOptions.defaults(), PARTITIONS))
            .log(LOGS.groups(), store)
            .programs(GATEWAYS, SimulatedGateway::start)
            .programs(CONSUMERS, SimulatedConsumer::start)
            .atEnd(GroupSeeds::checkStoredOffsets);
    }

    private static CompletableFuture<?> checkStoredOffsets(final LogsHost host)
    {
        final GroupLedger ledger = host.shared(GroupLedger.class, GroupLedger::new);
        final long begun = ledger.tick();
        final Store store = Store.on(host.logs().log(LOGS.groups()), host.executor(), host.clock());
        return StoredGroups.read(store, "", Consistency.LINEARIZABLE).thenAccept(stored ->
        {
            final List<Long> offsets = stored.offsets().stream().map(each -> each.offset().sequence() - 1).toList();
            assertEquals(PARTITIONS, offsets.size(), "K2: the number of stored offsets");
            ledger.onFetched(0, begun, offsets);
        });
    }
}
