// SPDX-License-Identifier: Apache-2.0
package io.synod.catalog;

import org.junit.jupiter.api.Test;

import io.synod.logs.agent.CatalogCopy;
import io.synod.spi.LocalCatalog;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class OlderMembersTest
{
    @Test
    void aGatewayLearnsOfAnOlderMemberUntilThatIsUpgraded()
    {
        final Catalog catalog = new Catalog();
        final LocalCatalog local = new CatalogCopy(() -> catalog, () -> 0, null);

        catalog.onClusterVersion(4);
        assertTrue(local.hasMemberBefore(5));
        catalog.onClusterVersion(5);
        assertFalse(local.hasMemberBefore(5));
    }
}
