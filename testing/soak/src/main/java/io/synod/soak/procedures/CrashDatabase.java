// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import io.synod.soak.rig.Rig;
import io.synod.testkit.TestDatabase;

/** Crashes PostgreSQL or MariaDB while the JDBC sink and the XA transactions are running, and starts it again. */
final class CrashDatabase implements Procedure
{
    @Override
    public void apply(final Rig rig) throws Exception
    {
        final TestDatabase database = rig.database(rig.random().nextBoolean() ? "postgres" : "mariadb");
        database.crash();
        rig.idle(0, 3);
        database.start();
    }
}
