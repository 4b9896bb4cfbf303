// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

import io.synod.Consistency;
import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.LogPosition;
import io.synod.NamedLogs;
import io.synod.OrderedLog;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.spi.PartitionMarks;
import io.synod.store.Condition;
import io.synod.store.Store;
import io.synod.store.Txn;
import io.synod.support.Causes;
import io.synod.support.Futures;
import io.synod.topics.format.GroupOffset;
import io.synod.topics.format.StoredGroups;
import io.synod.topics.format.TopicLogs;
import io.synod.topics.format.TopicParts;

/**
 * Creates the missing logs of a topic, either to finish the topic's creation or when an operator repairs it. A topic
 * has one log for each partition, and one that stores its consumer groups. A log that is missing after the creation was
 * complete counts as damage, and is never created implicitly.
 */
record TopicAssembly(NamedLogs logs, TopicLogs names)
{
    CompletableFuture<TopicParts> list()
    {
        return logs.list(names.prefix()).thenApply(listed -> new TopicParts(names, listed));
    }

    private CompletableFuture<TopicParts> listExisting()
    {
        return list().thenApply(parts -> Optional.of(parts).filter(found -> !found.isAbsent())
            .orElseThrow(this::noSuchTopic));
    }

    /** Reads all groups, and runs an action with them and their store. The store is closed afterwards. */
    <R> CompletableFuture<R> withGroups(final BiFunction<Store, StoredGroups, CompletableFuture<R>> action)
    {
        return logs.logAsync(names.groups()).thenCompose(log ->
        {
            final Store store = Store.on(log);
            return StoredGroups.read(store, "", Consistency.LINEARIZABLE)
                .thenCompose(stored -> action.apply(store, stored)).whenComplete((result, ex) -> store.close());
        });
    }

    SynodException noSuchTopic()
    {
        return new SynodException(
            Reason.NO_SUCH_LOG, "there is no topic '" + names.topic() + "': create it, or see 'synod topic list'");
    }

    SynodException droppedMeanwhile()
    {
        return new SynodException(Reason.NO_SUCH_LOG, "the topic '" + names.topic() + "' or one of its logs was " +
            "dropped while it was being altered: see 'synod topic list'");
    }

    SynodException nameTaken(final LogInfo log)
    {
        return new SynodException(Reason.LOG_EXISTS, names.isOther(log) ?
            "an earlier topic '" + names.topic() + "' was only partly dropped: run 'synod topic drop " +
            names.topic() + "' to delete the rest, or 'synod topic repair " + names.topic() + "' to keep it" :
            "the topic '" + names.topic() + "' needs the name of the log '" + log.name() + "': drop that log, or " +
            "choose another name");
    }

    /** Returns a topic with all its logs. Finishes its creation if necessary, and fails if it is damaged. */
    CompletableFuture<TopicParts> whole()
    {
        return listExisting().thenCompose(parts -> parts.missing().isEmpty() ?
            CompletableFuture.completedFuture(parts) : isUnfinished(parts).thenCompose(isUnfinished ->
                isUnfinished ? createMissing(parts).thenCompose(created -> confirmWhole()) : confirmWhole()));
    }

    /** Lists the logs again, as another client may have just finished the creation. Fails if a log is missing. */
    private CompletableFuture<TopicParts> confirmWhole()
    {
        return listExisting().thenApply(parts ->
        {
            if (!parts.missing().isEmpty())
            {
                throw new SynodException(Reason.NO_SUCH_LOG, new TopicGap(names.topic(), parts.missing()).toString());
            }
            return parts;
        });
    }

    /**
     * Whether logs are missing because the topic's creation is unfinished, and not because they were dropped. The log
     * of the groups is created last, and no client can open the topic without it. So if a partition has a record, that
     * proves that the creation was finished.
     */
    private CompletableFuture<Boolean> isUnfinished(final TopicParts parts)
    {
        if (parts.partition(0).isEmpty() || parts.groups().isPresent())
        {
            return CompletableFuture.completedFuture(false);
        }
        return Futures.all(IntStream.range(0, parts.partitions()).mapToObj(parts::partition).flatMap(Optional::stream)
            .filter(log -> log.state() != LogInfo.State.CREATING)
            .map(log -> logs.logAsync(log.name()).thenCompose(OrderedLog::endSequence)).toList())
            .thenApply(ends -> ends.stream().allMatch(end -> end == 1));
    }

    /** Creates the partitions, and then the log of the groups. Also waits for logs that other clients are creating. */
    CompletableFuture<?> createMissing(final TopicParts parts)
    {
        return createMissing(parts, false);
    }

    /** {@code areLost} is true if the missing partitions have existed, so that their sequences are used again. */
    private CompletableFuture<?> createMissing(final TopicParts parts, final boolean areLost)
    {
        final LogInfo template = parts.template().orElseThrow();
        final LogOptions options = TopicLogs.grownTo(TopicLogs.partitionOptions(template), parts.partitions());
        return Futures.all(IntStream.range(0, parts.partitions())
            .filter(each -> parts.partition(each).filter(log -> log.state() != LogInfo.State.CREATING).isEmpty())
            .mapToObj(names::partition)
            .map(name -> create(name, areLost ? new PartitionMarks(name, options).withCut(0) : options, template))
            .toList())
            .thenCompose(all -> create(names.groups(), TopicLogs.groupsOptions(template), template))
            .exceptionallyCompose(this::explainLimit);
    }

    private CompletableFuture<LogInfo> explainLimit(final Throwable thrown)
    {
        final Throwable cause = Causes.unwrapAll(thrown);
        return CompletableFuture.failedFuture(Causes.reasonOf(cause) != Reason.LIMIT_REACHED ? cause :
            new SynodException(Reason.LIMIT_REACHED, cause.getMessage() + ". The topic '" + names.topic() + "' is " +
            "incomplete: try again then, or run 'synod topic drop " + names.topic() + "'", cause));
    }

    CompletableFuture<LogInfo> create(final String name, final LogOptions options, final LogInfo template)
    {
        return logs.createOrFind(name, options).thenApply(log ->
        {
            if (!TopicLogs.belongsTo(log, template))
            {
                throw nameTaken(log);
            }
            return log;
        });
    }

    /** Creates the missing logs, and returns their names. */
    CompletableFuture<List<String>> repair()
    {
        return listExisting().thenCompose(parts ->
        {
            if (parts.isBeingRestored())
            {
                throw new SynodException(Reason.REJECTED, "the topic '" + names.topic() + "' is being restored: wait " +
                    "for 'synod topic restore' or 'synod log restore', or repeat it if it was interrupted");
            }
            if (parts.template().isEmpty())
            {
                throw new SynodException(Reason.NO_SUCH_LOG, "no partition of the topic '" + names.topic() +
                    "' remains: run 'synod topic drop " + names.topic() + "', and create it again");
            }
            return markLostOffsets(parts).thenCompose(marked -> createMissing(parts, true))
                .thenApply(created -> parts.missing());
        });
    }

    /**
     * Invalidates the offsets of missing partitions. An offset without a log id would otherwise appear
     * valid in the new log once that log is long enough.
     */
    private CompletableFuture<?> markLostOffsets(final TopicParts parts)
    {
        if (parts.groups().isEmpty())
        {
            return CompletableFuture.completedFuture(null);
        }
        return withGroups((store, stored) -> Futures.all(stored.offsets().stream()
            .filter(entry -> entry.offset().logId() == LogPosition.UNKNOWN_LOG)
            .filter(entry -> parts.partition(entry.partition()).isEmpty())
            .map(entry -> store.commit(markLost(entry))).toList()));
    }

    private static Txn markLost(final StoredGroups.Entry entry)
    {
        return Txn.when(Condition.isUnchanged(entry.keys().offset(entry.partition()), entry.revision())).then(
            entry.keys().putOffset(entry.partition(), GroupOffset.of(GroupOffset.LOST_LOG, entry.offset().sequence())));
    }
}
