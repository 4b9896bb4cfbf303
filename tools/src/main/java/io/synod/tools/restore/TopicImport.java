// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.restore;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

import io.synod.Consistency;
import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.LogPosition;
import io.synod.SynodException;
import io.synod.catalog.ImportSource;
import io.synod.failure.Reason;
import io.synod.spi.PartitionMarks;
import io.synod.store.KeyRange;
import io.synod.store.Op;
import io.synod.store.Store;
import io.synod.store.Txn;
import io.synod.tools.cli.LogsTool;
import io.synod.topics.format.GroupKeys;
import io.synod.topics.format.GroupOffset;
import io.synod.topics.format.KafkaNote;
import io.synod.topics.format.LeaderEpochs;
import io.synod.topics.format.StoredGroups;
import io.synod.topics.format.TopicLogs;
import io.synod.topics.format.TopicParts;

/**
 * Restores a topic into a running cluster. Partition 0 is restored last, so that until then no client can open the
 * topic or finish creating it. Its <i>upload</i>, the temporary log that receives its backup, is created first, as a
 * <i>marker</i> that keeps clients from creating the topic meanwhile. The marker's log id becomes the topic's id, so
 * that a repeated restore can recognize the logs left by an interrupted one.
 */
record TopicImport(LogImport steps, TopicParts original, TopicLogs names)
{
    /** The topic id given to uploads. No topic has it, so {@code synod topic drop} deletes uploads as leftovers. */
    private static final int NO_TOPIC = 0;
    private static final int OFFSETS_PER_COMMIT = 16;

    /** Restores the topic. {@code copies} has the partitions in order, followed by the log of the consumer groups. */
    void restore(final List<LogCopy> copies) throws IOException, InterruptedException
    {
        final LogCopy first = copies.get(0);
        steps.awaitCreation(first);
        dropLeftovers();
        refuseIfNamesAreTaken(copies);
        restore(copies, steps.createUpload(first, uploadOptions(first)));
    }

    /** Drops the topic that a restore replaces. */
    @FunctionalInterface
    interface Removal
    {
        /** {@code topicId} is the id that the restored topic will have. */
        void run(int topicId) throws IOException, InterruptedException;
    }

    /** Like {@link #restore(List)}, in place of an existing topic. No client can create the topic in between. */
    void replace(final List<LogCopy> copies, final Removal removal) throws IOException, InterruptedException
    {
        dropLeftovers();
        final LogInfo marker = steps.createUpload(copies.get(0), uploadOptions(copies.get(0)));
        try
        {
            removal.run(marker.id());
        }
        catch (final IOException | RuntimeException ex)
        {
            steps.cleanUp(marker);
            throw ex;
        }
        restore(copies, marker);
    }

    private void restore(final List<LogCopy> copies, final LogInfo marker) throws IOException, InterruptedException
    {
        final LogCopy first = copies.get(0);
        try
        {
            for (final LogCopy copy : copies.subList(1, copies.size()))
            {
                steps.restore(inTopic(copy, marker), uploadOptions(copy));
            }
            rewriteGroups();
            requireAllButFirst(marker, copies.size() - 1);
            steps.restoreFrom(marker, inTopic(first, marker));
        }
        catch (final IOException | SynodException ex)
        {
            undo(marker);
            throw ex;
        }
        steps.cleanUp(marker);
    }

    private static LogOptions uploadOptions(final LogCopy copy)
    {
        return TopicLogs.withTopicId(ImportSource.uploadOptions(copy.options()), NO_TOPIC);
    }

    private static LogCopy inTopic(final LogCopy copy, final LogInfo marker)
    {
        return copy.with(TopicLogs.withTopicId(copy.options(), marker.id()));
    }

    private List<LogInfo> list() throws InterruptedException
    {
        return steps.tool().await(steps.logs().list(names.prefix())).stream()
            .filter(log -> log.name().indexOf('/', names.prefix().length()) < 0).toList();
    }

    private List<LogInfo> partsOf(final LogInfo marker) throws InterruptedException
    {
        return list().stream()
            .filter(log -> names.isOther(log) && TopicLogs.topicIdOf(log).equals(Integer.toString(marker.id())))
            .toList();
    }

    private void dropLeftovers() throws InterruptedException
    {
        for (final LogInfo upload : list().stream().filter(ImportSource::isUpload).toList())
        {
            steps.dropLeftover(upload);
            dropIncomplete(upload);
        }
    }

    /**
     * Drops the restored logs unless partition 0 is among them. The caller must have dropped the marker, so that
     * partition 0 can no longer be created from it.
     */
    private void dropIncomplete(final LogInfo marker) throws InterruptedException
    {
        final List<LogInfo> parts = partsOf(marker);
        if (parts.stream().noneMatch(log -> log.name().equals(names.partition(0))))
        {
            for (final LogInfo part : parts)
            {
                steps.drop(part);
            }
        }
    }

    private void undo(final LogInfo marker) throws InterruptedException
    {
        try
        {
            steps.drop(marker);
            dropIncomplete(marker);
            if (partsOf(marker).isEmpty())
            {
                return;
            }
        }
        catch (final SynodException ex)
        {
            steps.tool().printError("warning: the restored logs cannot be dropped: " + ex.getMessage());
        }
        steps.tool().printError("warning: logs of the topic '" + names.topic() +
            "' may remain: run 'synod topic drop " + names.topic() + "' before you repeat the command");
    }

    private void refuseIfNamesAreTaken(final List<LogCopy> copies) throws InterruptedException
    {
        final List<LogInfo> existing = list();
        if (!new TopicParts(names, existing).isAbsent())
        {
            throw new SynodException(Reason.LOG_EXISTS, "the topic '" + names.topic() + "' exists already, or a part " +
                "of it: choose another name with --as, or run 'synod topic drop " + names.topic() + "' first");
        }
        for (final LogInfo log : existing)
        {
            if (copies.stream().anyMatch(copy -> copy.name().equals(log.name())))
            {
                throw new SynodException(Reason.LOG_EXISTS, "the topic '" + names.topic() + "' needs the name of " +
                    "the log '" + log.name() + "': drop that log, or choose another name with --as");
            }
        }
    }

    private void requireAllButFirst(final LogInfo marker, final int count) throws IOException, InterruptedException
    {
        if (partsOf(marker).size() != count)
        {
            throw new IOException("another command has changed the topic '" + names.topic() + "' during the restore");
        }
    }

    /** Removes the original topic's group members from the restored groups, and adapts the offsets to the new logs. */
    private void rewriteGroups() throws InterruptedException
    {
        final LogsTool tool = steps.tool();
        try (Store store = Store.on(tool.await(steps.logs().logAsync(names.groups()))))
        {
            tool.await(store.commit(Txn.of(Op.delete(KeyRange.prefix(GroupKeys.LIVE)))));
            final StoredGroups stored = tool.await(StoredGroups.read(store, "", Consistency.LINEARIZABLE));
            final List<Op> puts = Stream.concat(stored.holds().stream().map(Op::delete),
                stored.offsets().stream().map(entry -> rewritten(stored, entry))).toList();
            for (int from = 0; from < puts.size(); from += OFFSETS_PER_COMMIT)
            {
                tool.await(store.commit(Txn.of(
                    puts.subList(from, Math.min(puts.size(), from + OFFSETS_PER_COMMIT)).toArray(Op[]::new))));
            }
        }
    }

    /**
     * Returns the operation that adapts an offset to the restored topic. The offset is deleted if its partition was
     * added during the backup: the restored topic lacks that partition, and may later get a different one with the same
     * number.
     */
    private Op rewritten(final StoredGroups stored, final StoredGroups.Entry entry)
    {
        final GroupKeys keys = entry.keys();
        final int partition = entry.partition();
        if (partition >= original.partitions())
        {
            return Txn.of(Op.delete(keys.offset(partition)), Op.delete(keys.position(partition)));
        }
        final LogInfo log = original.partition(partition).orElseThrow();
        // Without its log id, a Kafka gateway judges an offset by the leader epoch in which it was stored.
        final KafkaNote note = entry.offset().logId() == LogPosition.UNKNOWN_LOG ? stored.kafkaNote(entry) :
            new KafkaNote(LeaderEpochs.of(PartitionMarks.of(log)).current(), -1, false);
        return Txn.of(keys.putOffset(partition, moved(entry.offset(), log.id())), keys.putNote(partition, note));
    }

    /**
     * Converts an offset for use with the restored partition. The result has no log id, because offsets are converted
     * before partition 0 exists. Consumers can still validate the offset by its timestamp. An offset that belonged to a
     * log other than the original partition is marked as lost, so that it stays invalid.
     */
    static GroupOffset moved(final GroupOffset offset, final int originalLogId)
    {
        return new GroupOffset(offset.isForeignTo(originalLogId) ? GroupOffset.LOST_LOG : LogPosition.UNKNOWN_LOG,
            offset.sequence(), offset.timeNs(), offset.mayBeAhead(), offset.cleanThrough());
    }
}
