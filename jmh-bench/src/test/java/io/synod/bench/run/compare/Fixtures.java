// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.compare;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.HdrHistogram.Histogram;
import picocli.CommandLine;

import io.synod.bench.load.ClientResult;
import io.synod.bench.load.Load;
import io.synod.bench.load.RunSpec;
import io.synod.bench.run.BenchCommand;
import io.synod.bench.run.harness.Conditions;
import io.synod.bench.run.harness.Profile;
import io.synod.bench.run.harness.WarmUp;
import io.synod.bench.system.ClusterSetup.FailOver;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Made-up results, and short real runs. */
final class Fixtures
{
    static final WarmUp WARM = new WarmUp(12, false);

    private Fixtures()
    {
    }

    static Case custom(final Load load, final boolean isForced)
    {
        return new Case(load, isForced, 8192, FailOver.DEFAULT, Profile.CUSTOM);
    }

    /** Its processes have used 3 s of CPU time. */
    static Result result(
        final String contender, final Case row, final long acks, final Histogram latencies, final WarmUp warmUp,
        final List<ProcessUse> uses)
    {
        return new Result(
            row, new RunSpec(contender, null), 1,
            new ClientResult(acks, 0, 0, 0, 1_000_000_000L, 0, latencies, List.of()),
            new Conditions(warmUp, 0, 0, 0, 0, 0), 2_000_000_000L, uses, List.of(), Deliveries.none());
    }

    /** Numbers the results of each case and contender from 1. */
    static List<Result> inRounds(final Result... results)
    {
        final Map<List<?>, Integer> rounds = new HashMap<>();
        return Stream.of(results).map(each -> new Result(
            each.row(), each.spec(), rounds.merge(List.of(each.row(), each.spec()), 1, Integer::sum), each.clients(),
            each.conditions(), each.membersCpuNs(), each.processes(), each.recoveriesNs(), each.deliveries())).toList();
    }

    /** Runs one round of a command that compares systems, and fails unless it measures something. */
    static Results measure(final Path out, final String... args)
    {
        final CommandLine bench = BenchCommand.commandLine();
        assertEquals(0, bench.execute(
            Stream.concat(Stream.of(args), Stream.of("--rounds=1", "--out=" + out)).toArray(String[]::new)));
        return bench.getSubcommands().get(args[0]).<LoadCommand>getCommand().results;
    }
}
