// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.workloads;

import java.util.function.BooleanSupplier;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class KafkaClientsTest
{
    private final KafkaClients clients = new KafkaClients(Grant.AUDITOR, "readers", "clicks");
    private final BooleanSupplier isCurrent = clients.lifetime();

    @Test
    void onlyTheClientsOfADroppedTopicAreReplaced()
    {
        clients.replace("payments");
        assertTrue(isCurrent.getAsBoolean());
        clients.replace("clicks");
        assertFalse(isCurrent.getAsBoolean());
        assertTrue(clients.lifetime().getAsBoolean());
    }

    @Test
    void newPasswordsReplaceAllClients()
    {
        clients.replace("");
        assertFalse(isCurrent.getAsBoolean());
    }
}
