// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.branches.BranchKeys;
import io.synod.node.SynodClient;
import io.synod.store.Store;
import io.synod.testkit.LoopbackPorts;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

@Tag("slow")
@Tag("once")
final class DecisionLogTest
{
    @Test
    void aCleanupThatIsNotStoredIsNoLossOfTheApplication()
    {
        try (SynodClient client = SynodClient.builder("0=127.0.0.1:" + LoopbackPorts.find(1)[0]).connect();
            Store store = Store.on(client))
        {
            new DecisionLog(store, new BranchKeys("bank")).forget(List.of("branch"));

            assertDoesNotThrow(client::close);
        }
    }
}
