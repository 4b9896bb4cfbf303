// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.util.List;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import io.synod.bench.load.Load;

/** Measures latency at a fixed rate. */
@Command(
    name = "openloop", mixinStandardHelpOptions = true,
    description = "Offers commands at a fixed rate, whatever the cluster does. Latency is measured from each " +
    "command's scheduled time, which avoids coordinated omission.")
final class OpenLoopCommand extends LoadCommand
{
    @Option(
        names = "--payload", split = ",", defaultValue = "100",
        description = "Command size in bytes (default: ${DEFAULT-VALUE}).")
    private List<Integer> payloads;

    @Option(
        names = "--rate", split = ",", defaultValue = "20000,100000", description = "A second (${DEFAULT-VALUE}).")
    private List<Double> rates;

    @Override
    List<Case> cases(final BenchOptions of)
    {
        return payloads.stream()
            .flatMap(payload -> rates.stream().map(rate -> of.caseOf(
                new Load(Load.Kind.OPEN, payload, Load.MAX_WINDOW, rate, of.warmUpSeconds(), of.seconds()))))
            .toList();
    }
}
