// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.util.List;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import io.synod.bench.load.Load;

/** Measures peak throughput. */
@Command(
    name = "throughput", mixinStandardHelpOptions = true,
    description = "Measures peak throughput with a bounded number of commands in flight.")
final class ThroughputCommand extends LoadCommand
{
    @Option(
        names = "--payload", split = ",", defaultValue = "100",
        description = "Command size in bytes (default: ${DEFAULT-VALUE}).")
    private List<Integer> payloads;

    @Option(
        names = "--window", split = ",", defaultValue = "1024",
        description = "Commands in flight (default: ${DEFAULT-VALUE}).")
    private List<Integer> windows;

    @Override
    List<Case> cases(final BenchOptions of)
    {
        return payloads.stream()
            .flatMap(payload -> windows.stream().map(window -> of.caseOf(
                new Load(Load.Kind.WINDOW, payload, window, 0, of.warmUpSeconds(), of.seconds()))))
            .toList();
    }
}
