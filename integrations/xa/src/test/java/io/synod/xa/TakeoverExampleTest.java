// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.testkit.JavaProcess;
import io.synod.testkit.MariaDb;
import io.synod.testkit.Postgres;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Runs the script {@code examples/takeover}. */
@Tag("slow")
@Tag("once")
class TakeoverExampleTest
{
    @Test
    void showsTheSurvivorFinishingTheTransaction() throws Exception
    {
        assumeTrue(Postgres.isInstalled(), Postgres.NEEDS);
        assumeTrue(MariaDb.isInstalled(), MariaDb.NEEDS);
        final ProcessBuilder script = new ProcessBuilder("examples/takeover");
        script.environment().put("SYNOD_XA_CLASSPATH", System.getProperty("java.class.path"));
        script.environment().put("JAVA_HOME", System.getProperty("java.home"));
        final String output = JavaProcess.outputOf(script);
        assertTrue(output.contains("B has finished A's transaction."), output);
    }
}
