// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import picocli.CommandLine.Option;

import io.synod.bench.load.Load;

/** The options of one client's background load, which runs while something else is measured. */
final class LoadOptions
{
    /** Only an upper limit: the load ends with the measurement. */
    private static final int AT_MOST_SECONDS = 3600;

    @Option(
        names = "--rate", defaultValue = "20000",
        description = "Commands per second; 0 for unlimited (default: ${DEFAULT-VALUE}).")
    private double rate;

    @Option(names = "--payload", defaultValue = "100",
        description = "Command size in bytes (default: ${DEFAULT-VALUE}).")
    private int payload;

    @Option(
        names = "--window", defaultValue = "1024",
        description = "Commands in flight with --rate=0 (default: ${DEFAULT-VALUE}).")
    private int window;

    @Option(names = "--seconds", defaultValue = "10",
        description = "Seconds per throughput sample (default: ${DEFAULT-VALUE}).")
    private int seconds;

    @Option(names = "--warm-up", defaultValue = "10",
        description = "Warm-up time in seconds (default: ${DEFAULT-VALUE}).")
    private int warmUpSeconds;

    Load load()
    {
        return rate == 0 ?
            new Load(Load.Kind.WINDOW, payload, window, 0, 0, AT_MOST_SECONDS) :
            new Load(Load.Kind.OPEN, payload, Load.MAX_WINDOW, rate, 0, AT_MOST_SECONDS);
    }

    int seconds()
    {
        return seconds;
    }

    int warmUpSeconds()
    {
        return warmUpSeconds;
    }
}
