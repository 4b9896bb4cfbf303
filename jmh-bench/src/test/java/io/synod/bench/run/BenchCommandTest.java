// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.bench.system.Client;
import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.Contender;
import io.synod.bench.system.Member;
import io.synod.bench.system.ServerProgram;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class BenchCommandTest
{
    private static final ServerProgram SERVER = new ServerProgram("uninstalled.program", "no-such-server", "a-package");

    private final StringWriter said = new StringWriter();

    /** A system whose program is missing. */
    public static final class Uninstalled implements Contender
    {
        @Override
        public String name()
        {
            return "uninstalled";
        }

        @Override
        public Optional<String> obstacle(final Map<String, String> options)
        {
            return SERVER.obstacle(options);
        }

        @Override
        public String settings(final ClusterSetup setup)
        {
            throw new IllegalStateException("a report would ask the program for its version");
        }

        @Override
        public Member startMember(final ClusterSetup setup, final int memberId)
        {
            throw new IllegalStateException("cannot start");
        }

        @Override
        public Client connect(final ClusterSetup setup)
        {
            throw new IllegalStateException("cannot connect");
        }
    }

    @Test
    void aSystemWhoseProgramIsMissingIsRefusedBeforeAnythingRuns(@TempDir final Path out)
    {
        assertEquals(2, execute("compare", "--against", "uninstalled", "--without-synod", "--out", out.toString()));
        assertEquals(List.of("synod bench compare: --against uninstalled: the program no-such-server is missing: " +
            "install it (on Debian, a-package), or use --set uninstalled.program=PATH"),
            said.toString().lines().toList());
    }

    @Test
    void anOptionNamesAProgramThatIsInstalledElsewhere()
    {
        assertEquals(Optional.empty(),
            SERVER.obstacle(Map.of(SERVER.option(), ProcessHandle.current().info().command().orElseThrow())));
    }

    @Test
    void anyOtherMissingProgramIsNamedWithoutAStackTrace(@TempDir final Path out)
    {
        final String script = out.resolve("no-such-script").toString();
        assertEquals(1, execute("logs", "--sections", "startup", "--scripts", script, "--out", out.toString()));
        assertEquals(1, said.toString().lines().count(), said::toString);
        assertTrue(said.toString().contains(script), said::toString);
    }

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
