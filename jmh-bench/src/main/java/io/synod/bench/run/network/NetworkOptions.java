// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.network;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import picocli.CommandLine.Option;

import io.synod.bench.run.harness.RunOptions;
import io.synod.bench.run.harness.Scenario;

/** The options of {@code synod bench network}. */
final class NetworkOptions extends RunOptions
{
    @Option(
        names = "--payload", split = ",", paramLabel = "BYTES", defaultValue = "100,1024,1000000",
        description = "Command sizes (default: ${DEFAULT-VALUE}).")
    List<Integer> payloads;

    @Option(
        names = "--rtt", split = ",", paramLabel = "MS", defaultValue = "2,80,150",
        description = "Round trips for saturate, single and failover (default: ${DEFAULT-VALUE}).")
    List<Integer> roundTrips;

    @Option(
        names = "--distance", paramLabel = "MS", defaultValue = "80",
        description = "Round trip for the other cases, and for the throughput targets (default: ${DEFAULT-VALUE}).")
    int distanceMs;

    @Option(
        names = "--loss", split = ",", paramLabel = "PERCENT", defaultValue = "0,1",
        description = "Packet loss in each direction, for saturate and etcd (default: ${DEFAULT-VALUE}).")
    List<Double> losses;

    @Option(
        names = "--seconds", defaultValue = "10",
        description = "Measured seconds per load (default: ${DEFAULT-VALUE}).")
    int seconds;

    @Option(
        names = "--ramp", paramLabel = "SECONDS", defaultValue = "3",
        description = "Time for which each load runs before its rate and gaps are measured. Elections always count " +
        "(default: ${DEFAULT-VALUE}).")
    int rampSeconds;

    @Option(
        names = "--warm-up", paramLabel = "SECONDS", defaultValue = "15",
        description = "JIT warm-up of a new cluster (default: ${DEFAULT-VALUE}).")
    int warmUpSeconds;

    @Option(
        names = "--transfer", paramLabel = "MB", defaultValue = "100",
        description = "Size of the missed log and of the snapshot, up to 400 (default: ${DEFAULT-VALUE}).")
    int transferMegabytes;

    @Option(
        names = "--window", defaultValue = "1024",
        description = "Commands in flight for veth (default: ${DEFAULT-VALUE}).")
    int window;

    @Option(
        names = "--tcp", split = ",", paramLabel = "NAME", defaultValue = "cubic",
        description = "TCP congestion control algorithms for tcp and etcd, such as cubic,bbr " +
        "(default: ${DEFAULT-VALUE}).")
    List<String> tcpAlgorithms;

    @Option(
        names = "--build", paramLabel = "JAR",
        description = "The synod.jar of another build, for members and clients.")
    Path build;

    void check()
    {
        payloads.forEach(payload -> Scenario.requireRange("--payload", payload, 8, 1 << 20));
        roundTrips.forEach(roundTrip -> Scenario.requireRange("--rtt", roundTrip, 0, 2000));
        losses.forEach(loss -> Scenario.requireRange("--loss", loss, 0, 50));
        Scenario.requireRange("--distance", distanceMs, 0, 2000);
        Scenario.requireRange("--seconds", seconds, 1, 3600);
        Scenario.requireRange("--ramp", rampSeconds, 0, 3600);
        Scenario.requireRange("--warm-up", warmUpSeconds, 0, 3600);
        Scenario.requireRange("--transfer", transferMegabytes, 1, 400);
        Scenario.requireRange("--window", window, 1, 32 * 1024);
        Scenario.require(tcpAlgorithms.stream().allMatch(name -> name.matches("\\w+")),
            "--tcp=" + String.join(",", tcpAlgorithms) + " must list names such as cubic");
        Scenario.require(build == null || Files.isReadable(build), "--build: cannot read " + build);
    }

    String classPath()
    {
        return (build == null ? "" : build + File.pathSeparator) + System.getProperty("java.class.path");
    }
}
