// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.io.PrintWriter;
import java.io.StringWriter;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class BenchCommandTest
{
    private final StringWriter said = new StringWriter();

    @Test
    void aRemovedCommandSaysSoWhateverItsOptions()
    {
        assertEquals(2, execute("model", "--members", "3", "--help"));
        assertTrue(said.toString().startsWith("synod bench model: this command was removed"), said::toString);
    }

    @Test
    void aSystemThatIsNotThereIsRefusedWithTheNamesOfThoseThatAre()
    {
        assertEquals(2, execute("latency", "--against", "ratis"));
        assertTrue(said.toString().contains("--against ratis: there is no such system"), said::toString);
        assertTrue(said.toString().contains("zookeeper, etcd, jraft, gateway and zookeeper-gateway"), said::toString);
    }

    @Test
    void theNetworkBenchmarkNamesAnInvalidOptionBeforeItNeedsRoot()
    {
        assertEquals(2, execute("network", "saturate", "--loss", "0,NaN"));
        assertTrue(said.toString().contains("--loss=NaN must be in [0, 50]"), said::toString);
        assertEquals(2, execute("network", "--build", "missing.jar"));
        assertTrue(said.toString().contains("--build: cannot read missing.jar"), said::toString);
    }

    @Test
    void theCostBenchmarkNamesAnInvalidOptionBeforeItNeedsRoot()
    {
        assertEquals(2, execute("cost", "--rewrite"));
        assertTrue(said.toString().contains("name the file with --baseline"), said::toString);
        assertEquals(2, execute("cost", "--baseline=missing.txt"));
        assertTrue(said.toString().contains("missing.txt is no file"), said::toString);
        assertEquals(2, execute("cost", "--scenarios=one", "--against=etcd"));
        assertTrue(said.toString().contains("--against=etcd must be floor"), said::toString);
    }

    private int execute(final String... args)
    {
        return BenchCommand.commandLine().setErr(new PrintWriter(said, true)).execute(args);
    }
}
