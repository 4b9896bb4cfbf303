// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.util.List;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import io.synod.bench.load.Load;

/** By the clock. */
@Command(
    name = "openloop", mixinStandardHelpOptions = true,
    description = "So many a second, whatever the cluster does; each counts from when it should have been offered.")
final class OpenLoopCommand extends LoadCommand
{
    @Option(
        names = "--payload", split = ",", defaultValue = "100", description = "Bytes of a command (${DEFAULT-VALUE}).")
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
