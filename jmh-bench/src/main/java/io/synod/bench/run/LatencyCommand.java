// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.util.List;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import io.synod.bench.load.Load;

/** Measures latency with one command in flight. */
@Command(
    name = "latency", mixinStandardHelpOptions = true,
    description = "Measures latency with one command in flight.")
final class LatencyCommand extends LoadCommand
{
    @Option(
        names = "--payload", split = ",", defaultValue = "100",
        description = "Command size in bytes (default: ${DEFAULT-VALUE}).")
    private List<Integer> payloads;

    @Override
    List<Case> cases(final BenchOptions of)
    {
        return payloads.stream()
            .map(payload -> of.caseOf(Load.closed(payload, of.warmUpSeconds(), of.seconds())))
            .toList();
    }
}
