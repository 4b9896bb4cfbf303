// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.logs;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import io.synod.NamedLogs;
import io.synod.diagnosis.StatusFormat;
import io.synod.tools.cli.CommandGroup;
import io.synod.tools.cli.CommandText;
import io.synod.tools.cli.Exit;
import io.synod.tools.cli.LogsTool;
import io.synod.transactions.PartitionedStore;
import io.synod.transactions.StoreGaps;
import io.synod.transactions.StorePartition;

/** Lists and splits the partitions of a {@link PartitionedStore}. */
@Command(
    name = "partition",
    description = "Lists and splits the partitions of a partitioned store.",
    subcommands = {PartitionCommand.ListAll.class, PartitionCommand.Split.class},
    footer = {
        "",
        "Example:",
        "  synod partition list bank --members $M",
        "  synod partition split bank account/5000 --members $M"
    })
public final class PartitionCommand extends CommandGroup
{
    @Command(footer = {
        "",
        "Exit codes: 0 success; 1 the cluster rejected the request, or a partition is missing or does not " +
            "respond; 2 usage error or a missing right; 3 the cluster does not respond, and a split may still finish."
    })
    abstract static class StoreTool extends LogsTool
    {
        private static final List<String> HEADER = List.of("log", "first key", "keys", "heap", "state");

        @Parameters(index = "0", paramLabel = "STORE", description = "The store's name.")
        String name;

        final StoreGaps.Status print(final NamedLogs logs) throws InterruptedException
        {
            // Wait for only part of the timeout, so that a partition without a quorum does not hide the others.
            final StoreGaps.Status status = await(StoreGaps.statusOf(logs, name, Duration.ofNanos(timeoutNs() / 4)));
            final List<StorePartition> all = status.partitions();
            printTable(Stream.concat(Stream.of(HEADER), all.stream().map(partition ->
                rowOf(partition, status.gaps().containsKey(partition.log())))).toList());
            for (final StorePartition partition : all)
            {
                partition.waiting().stream().filter(txn -> txn.age().toSeconds() > 0).forEach(txn -> out().println(
                    "transaction " + txn.transactionId() + " has held locks in " + partition.log() + " for " +
                    StatusFormat.duration(txn.age().toSeconds()) + ", and waits for " +
                    String.join(", ", txn.awaitedLogs())));
            }
            status.gaps().values().forEach(this::printError);
            return status;
        }

        private static List<String> rowOf(final StorePartition partition, final boolean isGap)
        {
            if (!partition.isResponding())
            {
                return List.of(partition.log(), "-", "-", "-", isGap ? "missing" : "no response");
            }
            return List.of(
                partition.log(),
                partition.range().map(range -> '"' + CommandText.escaped(range.fromKey()) + '"').orElse("-"),
                Long.toString(partition.keys()),
                StatusFormat.bytes(partition.bytes()),
                isGap ? "replaced" :
                partition.range().isEmpty() ? "no range yet" : partition.isSplitting() ? "splitting" : "serving");
        }
    }

    @Command(name = "list", description = "Lists the partitions in key order, those that are missing, and the " +
        "transactions that have held locks for a second or more.")
    static final class ListAll extends StoreTool
    {
        @Override
        public int run(final NamedLogs logs) throws InterruptedException
        {
            final StoreGaps.Status status = print(logs);
            if (status.partitions().stream()
                .anyMatch(each -> !each.isResponding() && !status.gaps().containsKey(each.log())))
            {
                return printError("a partition does not respond, and may have no quorum: run 'synod doctor'");
            }
            return status.gaps().isEmpty() ? Exit.OK : Exit.FINDING;
        }
    }

    @Command(name = "split", description = {
        "Splits a partition while it is in use, so that a new one starts at a key.",
        "Writes to the moving keys wait until they are copied. It is safe to repeat this command. Partitions " +
            "cannot be merged."
    })
    static final class Split extends StoreTool
    {
        @Parameters(index = "1", paramLabel = "KEY", description = "The first key of the new partition.")
        private String key;

        @Option(names = "--hex", description = "Reads KEY as hexadecimal bytes instead of UTF-8 text.")
        private boolean isHex;

        @Override
        public int run(final NamedLogs logs) throws InterruptedException
        {
            if (isHex && (key.length() % 2 != 0 || !key.chars().allMatch(HexFormat::isHexDigit)))
            {
                throw mistake("with --hex, KEY must have two hexadecimal digits for each byte");
            }
            final PartitionedStore store = await(PartitionedStore.open(logs, name));
            await(store.split(isHex ? HexFormat.of().parseHex(key) : key.getBytes(StandardCharsets.UTF_8)));
            print(logs);
            return Exit.OK;
        }
    }
}
