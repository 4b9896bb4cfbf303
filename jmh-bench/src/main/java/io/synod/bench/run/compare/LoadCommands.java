// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.compare;

import java.util.List;
import java.util.stream.Stream;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import io.synod.bench.load.Load;
import io.synod.bench.run.harness.Profile;
import io.synod.bench.system.ClusterSetup.FailOver;

/** The subclasses of {@link LoadCommand} that differ only in which loads they run. */
public final class LoadCommands
{
    private LoadCommands()
    {
    }

    /** A command that runs the same loads for each of several command sizes. */
    abstract static class BySize extends LoadCommand
    {
        @Option(names = "--payload", split = ",", description = "Command sizes in bytes (default: 100).")
        private List<Integer> payloads = List.of(PAYLOAD);

        abstract Stream<Load> loads(int payload);

        @Override
        final List<Case> cases()
        {
            return payloads.stream().flatMap(this::loads).map(options::caseOf).toList();
        }
    }

    @Command(name = "latency", description = "Measures latency with one command in flight.")
    public static final class Latency extends BySize
    {
        @Override
        Stream<Load> loads(final int payload)
        {
            return Stream.of(options.window(payload, 1));
        }
    }

    @Command(name = "throughput", description = "Measures peak throughput with a bounded number of commands in flight.")
    public static final class Throughput extends BySize
    {
        @Option(names = "--window", split = ",", description = "Commands in flight (default: 1024).")
        private List<Integer> windows = List.of(1024);

        @Override
        Stream<Load> loads(final int payload)
        {
            return windows.stream().map(window -> options.window(payload, window));
        }
    }

    @Command(
        name = "openloop",
        description = "Offers commands at a fixed rate, whatever the cluster does. Latency is measured from each " +
            "command's scheduled time, which avoids coordinated omission.")
    public static final class OpenLoop extends BySize
    {
        @Option(names = "--rate", split = ",", description = "Commands per second (default: 20000,100000).")
        private List<Double> rates = List.of(20_000.0, 100_000.0);

        @Override
        Stream<Load> loads(final int payload)
        {
            return rates.stream().map(rate -> Load.open(payload, rate, options.warmUpSeconds, options.seconds));
        }
    }

    @Command(
        name = "failover",
        description = "Kills the leader five times per run, and measures the time until a command offered after the " +
            "kill is acknowledged.")
    public static final class LeaderKills extends LoadCommand
    {
        @Option(names = "--rate", description = "Load in commands per second (default: 1000).")
        private double rate = 1000;

        @Option(
            names = "--tuned", split = ",", defaultValue = "DEFAULT,FAST",
            description = "Timeouts: each system's own (DEFAULT), the shortest that it supports (FAST), or Synod's " +
                "defaults for Synod and Aeron Cluster alike (EQUAL). Default: ${DEFAULT-VALUE}.")
        private List<FailOver> timeouts;

        @Override
        List<Case> cases()
        {
            final Load load = Load.failOver(PAYLOAD, rate, options.warmUpSeconds);
            return timeouts.stream().map(each -> options.caseOf(load, each)).toList();
        }
    }

    @Command(
        name = "follower",
        description = "Measures peak throughput with all members running, and with followers suspended (SIGSTOP) " +
            "during the measurement.")
    public static final class Follower extends LoadCommand
    {
        @Option(names = "--payload", description = "Command size in bytes (default: ${DEFAULT-VALUE}).")
        private int payload = PAYLOAD;

        @Option(names = "--window", description = "Maximum commands in flight (default: ${DEFAULT-VALUE}).")
        private int window = 1024;

        @Option(names = "--stopped", description = "Followers to suspend; a minority (default: ${DEFAULT-VALUE}).")
        private int stopped = 1;

        @Override
        List<Case> cases()
        {
            require(stopped >= 1 && stopped <= options.members / 2, "--stopped=" + stopped + " must be in [1, " +
                options.members / 2 + "], so that a majority of --members=" + options.members + " keeps running");
            final Load load = options.window(payload, window);
            return List.of(options.caseOf(load), options.caseOf(load.withStopped(stopped)));
        }
    }

    @Command(
        name = "topic",
        description = "Produces to a topic of 16 partitions and consumes it, and measures from the send to the " +
            "consumer. Compare with --against nats,kafka, with kafka-gateway for Synod under Kafka's clients, or " +
            "with numbered-topic for a producer with a stable identity. " +
            "The report lists each system's settings; --forced makes each fsync before it acknowledges.")
    public static final class Topic extends LoadCommand
    {
        @Option(names = "--window", split = ",", description = "Records in flight (default: 1024,1).")
        private List<Integer> windows = List.of(1024, 1);

        @Option(names = "--payload", split = ",", description = "Value sizes in bytes (default: 100).")
        private List<Integer> payloads = List.of(PAYLOAD);

        @Override
        List<String> contenders()
        {
            return options.contenders().stream().map(name -> "synod".equals(name) ? "topic" : name).toList();
        }

        @Override
        List<Case> cases()
        {
            require(options.clients == 1,
                "--clients must be 1, because a client measures the records that it consumes");
            final Profile profile = options.isForced ? Profile.DEFAULT : Profile.WRITTEN;
            return payloads.stream().flatMap(payload -> windows.stream().map(window -> options.window(payload, window)))
                .map(load -> options.caseOf(load, FailOver.DEFAULT, profile)).toList();
        }
    }
}
