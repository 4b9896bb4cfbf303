// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.simulation.LogsSimulation;
import io.synod.simulation.Seeds;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("once")
@Tag("slow")
class MessagesOverConsensusTest
{
    @Test
    void messagesArriveOnceAndInOrder()
    {
        final LogsSimulation simulation = RelaySeeds.withConsensus();
        simulation.run(Seeds.first(Integer.getInteger("synod.seeds", 3)));
        assertTrue(simulation.faults().keySet().containsAll(
            Set.of("REPLICA_CRASH", "NETWORK_PARTITION", "MEMBERSHIP_CHANGE")), simulation.faults().toString());
    }

    @Test
    void aSeedDecidesTheWholeRun()
    {
        final List<String> first = new ArrayList<>();
        final List<String> second = new ArrayList<>();
        RelaySeeds.withConsensus().trace(first::add).run(Seeds.of(3));
        RelaySeeds.withConsensus().trace(second::add).run(Seeds.of(3));
        assertEquals(first, second);
    }
}
