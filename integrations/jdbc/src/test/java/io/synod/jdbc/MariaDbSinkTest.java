// SPDX-License-Identifier: Apache-2.0
package io.synod.jdbc;

import org.junit.jupiter.api.Tag;

import io.synod.testkit.MariaDb;
import io.synod.testkit.TestDatabase;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

@Tag("slow")
@Tag("once")
class MariaDbSinkTest extends AnyDatabaseTests
{
    @Override
    TestDatabase launch()
    {
        assumeTrue(MariaDb.isInstalled(), MariaDb.NEEDS);
        return MariaDb.launch();
    }

    @Override
    String waitingUpdates()
    {
        return "select id from information_schema.processlist where info like 'update total%'";
    }
}
