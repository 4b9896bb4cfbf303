// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.topics;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import io.synod.tools.cli.Exit;
import io.synod.topics.Topics;

/** Deletes the oldest records of a partition. */
@Command(name = "trim", description = "Deletes the records of a partition before a sequence, whatever its retention.")
final class TopicTrimCommand extends TopicCommand.OneTopic
{
    @Option(names = "--partition", paramLabel = "N", required = true, description = "The partition, from 0.")
    private int partition;

    @Option(names = "--before", paramLabel = "SEQUENCE", required = true, description = "The first record to keep. " +
        "A Kafka offset is the sequence minus 1.")
    private long sequence;

    @Override
    int run(final Topics topics) throws InterruptedException
    {
        if (sequence < 1 || partition < 0)
        {
            throw mistake("--before must be at least 1, and --partition at least 0");
        }
        final long first = await(topics.deleteBefore(name, partition, sequence));
        out().println("topic " + name + ": the records of partition " + partition + " before " + first +
            " are deleted");
        return Exit.OK;
    }
}
