// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.util.ArrayList;
import java.util.List;

import picocli.CommandLine.Command;

import io.synod.bench.load.Load;
import io.synod.bench.system.ClusterSetup.FailOver;

/** The table of docs/reference/performance.md. */
@Command(
    name = "compare", mixinStandardHelpOptions = true,
    description = "Measures latency, open-loop latency, throughput, CPU time and failover, and prints one table. The " +
    "latency runs warm up three times as long.")
final class CompareCommand extends LoadCommand
{
    private static final int PAYLOAD = 100;
    private static final int WINDOW = 1024;
    private static final int FAIL_OVER_SECONDS = 600;
    /** Compilers wait for calls. Where few are in flight they come later, and are in the way of what is measured. */
    private static final int SLOWER = 3;

    @Override
    List<Case> cases(final BenchOptions of)
    {
        final int mtu = of.mtuLength();
        final int warmUp = of.warmUpSeconds();
        final int longWarmUp = warmUp == Load.UNTIL_WARM ? warmUp : SLOWER * warmUp;
        final List<Case> cases = new ArrayList<>();
        cases.add(new Case(Load.closed(PAYLOAD, longWarmUp, of.seconds()), false, mtu, FailOver.DEFAULT));
        cases.add(new Case(Load.closed(PAYLOAD, longWarmUp, of.seconds()), true, mtu, FailOver.DEFAULT));
        for (final double rate : new double[] { 20_000, 100_000 })
        {
            cases.add(new Case(
                new Load(Load.Kind.OPEN, PAYLOAD, Load.MAX_WINDOW, rate, longWarmUp, of.seconds()),
                false, mtu, FailOver.DEFAULT));
        }
        for (final int payload : new int[] { 32, PAYLOAD, 1024 })
        {
            cases.add(windowed(payload, false, of));
        }
        cases.add(windowed(PAYLOAD, true, of));
        for (final FailOver each : List.of(FailOver.DEFAULT, FailOver.FAST))
        {
            cases.add(new Case(
                new Load(Load.Kind.FAIL_OVER, PAYLOAD, Load.MAX_WINDOW, 1000, warmUp, FAIL_OVER_SECONDS),
                false, mtu, each));
        }
        return cases;
    }

    private static Case windowed(final int payload, final boolean isForced, final BenchOptions of)
    {
        return new Case(
            new Load(Load.Kind.WINDOW, payload, WINDOW, 0, of.warmUpSeconds(), of.seconds()),
            isForced, of.mtuLength(), FailOver.DEFAULT);
    }
}
