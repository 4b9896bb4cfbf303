// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.util.List;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import io.synod.bench.load.Load;
import io.synod.bench.system.ClusterSetup.FailOver;
import io.synod.protocol.ConfigException;

/** A topic, compared with message brokers. */
@Command(
    name = "topic",
    mixinStandardHelpOptions = true,
    description = "Produces to a topic of 16 partitions and consumes it, and measures from the send to the consumer. " +
        "Compare with --against nats,kafka, or numbered-topic for a producer with a stable identity. The report " +
        "lists each system's settings; --forced makes each fsync before it acknowledges.")
final class TopicCommand extends LoadCommand
{
    @Option(
        names = "--window",
        split = ",",
        defaultValue = "1024,1",
        description = "Records in flight (default: ${DEFAULT-VALUE}).")
    private List<Integer> windows;

    @Override
    List<String> contenders(final BenchOptions of)
    {
        return of.contenders().stream().map(name -> "synod".equals(name) ? "topic" : name).toList();
    }

    @Override
    List<Case> cases(final BenchOptions of)
    {
        if (of.clients() != 1)
        {
            throw new ConfigException("--clients must be 1, because a client measures the records that it consumes");
        }
        return windows.stream()
            .map(each -> new Load(Load.Kind.WINDOW, CompareCommand.SHORT, each, 0, of.warmUpSeconds(), of.seconds()))
            .map(load -> of.caseOf(load, FailOver.DEFAULT, of.isForced() ? Profile.DEFAULT : Profile.WRITTEN)).toList();
    }
}
