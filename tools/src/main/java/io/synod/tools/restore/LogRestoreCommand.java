// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.restore;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import io.synod.LogInfo;
import io.synod.backup.Restore;
import io.synod.diagnosis.StatusFormat;
import io.synod.tools.backup.BackupSet;
import io.synod.tools.backup.StoredBackup;
import io.synod.topics.format.TopicLogs;

/** Restores one named log into a running cluster. */
@Command(
    name = "restore",
    description = {
        "Restores one log from a backup into the running cluster.",
        "The log keeps its sequences, times, state and options. It appears only when it is complete."
    })
public final class LogRestoreCommand extends ImportCommand
{
    @Parameters(index = "1", paramLabel = "LOG", description = "The log's name in the backup.")
    private String name;

    @Option(names = "--through", paramLabel = "SEQUENCE", description = "Restores up to and including this " +
        "sequence number. Default: the last command in the backup.")
    private long through = Restore.ALL;

    private LogInfo original;

    @Override
    List<LogCopy> select(final StoredBackup backup) throws IOException
    {
        final BackupSet.Log log = find(backup, name);
        original = log.info();
        final LogCopy copy = LogCopy.of(backup, log, newNameOr(name)).endingAt(through);
        return List.of(copy.name().equals(name) ? copy : copy.with(TopicLogs.withoutTopic(copy.options())));
    }

    @Override
    void restore(final LogImport steps, final List<LogCopy> copies) throws IOException, InterruptedException
    {
        final LogCopy copy = copies.get(0);
        final Optional<TopicLogs> topic = TopicLogs.owning(original).filter(names -> copy.name().equals(name));
        steps.restore(topic.isEmpty() ? copy : new TopicPartImport(steps, topic.get()).prepare(original, copy));
        out().println("restored the log " + name + " as " + copy.name() +
            (copy.through() == 0 ? ", without commands" : ", through sequence " + StatusFormat.number(copy.through())));
        topic.filter(names -> !names.groups().equals(name)).ifPresent(names -> out().println(
            "For each group, stop its consumers and run 'synod group reset " + names.topic() + " GROUP --to-unread'."));
        topic.ifPresent(names -> out().println("Applications must open the topic again."));
    }
}
