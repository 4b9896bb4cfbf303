// SPDX-License-Identifier: Apache-2.0
package io.synod.recovery;

import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.MachineKind;
import io.synod.messaging.Messaging;
import io.synod.messaging.RecoveredAppenderSeeds;
import io.synod.recovery.copy.Finding;
import io.synod.recovery.copy.Finding.Kind;
import io.synod.simulation.Seeds;
import io.synod.simulation.SimulatedCopy;
import io.synod.simulation.Simulation;
import io.synod.transactions.PartitionedStore;
import io.synod.transactions.protocol.Wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

/** Recovers simulated logs from random cuts. */
@Tag("once")
@Tag("slow")
final class ResolutionTest
{
    private static final int SEEDS = Integer.getInteger("synod.seeds", 12);

    private final Map<Kind, Integer> seen = new EnumMap<>(Kind.class);

    private void count(final Finding finding)
    {
        seen.merge(finding.kind(), 1, Integer::sum);
    }

    @Test
    void aStoreWorksAgainAndItsReportNamesEachTransactionThatIsNotAtomic()
    {
        RecoveredStoreSeeds.simulation(this::count).run(Seeds.first(SEEDS));

        assertEquals(Set.of(Kind.COMMITTED, Kind.ABORTED, Kind.PARTIAL, Kind.SPLIT, Kind.GAP), seen.keySet());
    }

    @Test
    void aDecisionSurvivesInOneParticipantAlthoughTheCoordinatorIsMissing()
    {
        final MachineKind kind = PartitionedStore.machineKind();
        Simulation.ofLogs(kind).withoutConsensus().withoutFaults().log("s/partition-0", Messaging.options(kind.name()))
            .atStart(host -> RecoveredStoreSeeds.open(host).thenCompose(store -> store.split("b")
                .thenCompose(split -> store.split("c")).thenCompose(split -> store.transactAsync(tx ->
                {
                    List.of("a", "b", "c").forEach(key -> tx.put(key, ""));
                    return CompletableFuture.completedFuture(null);
                }))))
            .atEnd(host -> host.after(Duration.ofSeconds(5)).thenRun(() ->
            {
                final List<SimulatedCopy> copies = SimulatedCopy.ofAll(host, 0).stream()
                    .filter(copy -> copy.decidedCommands().stream().noneMatch(command -> command[0] == Wire.COMMIT))
                    .toList();
                // The kind follows the magic number of an envelope, and 1 is a delivery.
                copies.get(0).endBeforeLast(command -> command[Long.BYTES] == 1);
                Resolution.resolve(copies, Map.of(kind.name(), kind)).forEach(this::count);
            })).run(Seeds.of(1));

        assertEquals(1, seen.get(Kind.PARTIAL), seen.toString());
        assertFalse(seen.containsKey(Kind.ABORTED), seen.toString());
    }

    @Test
    void anAppenderWorksAgainAndItsReportAccountsForEachCommand()
    {
        // These runs are shorter, and only few of them lack the appender's kind.
        RecoveredAppenderSeeds.simulation(this::count).run(Seeds.first(3 * SEEDS));

        assertEquals(Set.of(Kind.RESENT, Kind.GAP, Kind.OFFSET, Kind.UNCHECKED), seen.keySet());
    }
}
