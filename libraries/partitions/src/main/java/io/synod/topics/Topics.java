// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.NamedLogs;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.messaging.AtomicAppender;
import io.synod.messaging.TargetRetention;
import io.synod.spi.ExistingLogs;
import io.synod.spi.PartitionMarks;
import io.synod.support.Causes;
import io.synod.support.Futures;
import io.synod.topics.compaction.Compaction;
import io.synod.topics.compaction.CompactionConfigs;
import io.synod.topics.format.GroupKeys;
import io.synod.topics.format.TopicLogs;
import io.synod.topics.format.TopicParts;
import io.synod.topics.lag.PartitionEnd;

/**
 * Creates, opens, alters, lists and drops the topics of a cluster whose members run with {@code namedLogs=true}.
 * <pre>{@code
 * Topic orders = Topics.on(client.logs()).create("orders", 16).get();
 * orders.producer(Codec.utf8()).send("customer-7", "2 pears").get();
 * TopicListener billing = orders.listen("billing", Codec.utf8(), record -> System.out.println(record.value()));
 * }</pre>
 * A topic {@code t} consists of the named logs {@code t/0}, {@code t/1} and so on, and of {@code t/groups} for its
 * consumer groups. Its name follows the rules of {@link NamedLogs}, and has at most 193 characters; methods throw
 * {@link IllegalArgumentException} for any other name. Members need the artifact {@code synod-partitions}.
 * <p>
 * Instances are thread-safe and need no closing.
 */
public final class Topics
{
    /** The maximum number of partitions of a topic: 1,024. */
    public static final int MAX_PARTITIONS = TopicLogs.MAX_PARTITIONS;

    private final NamedLogs logs;

    private Topics(final NamedLogs logs)
    {
        this.logs = logs;
    }

    /**
     * Returns the topics of a cluster.
     *
     * @param logs from {@code SynodClient.logs()} or {@code SynodNode.logs()}.
     */
    public static Topics on(final NamedLogs logs)
    {
        return new Topics(Objects.requireNonNull(logs, "logs must not be null"));
    }

    /**
     * Returns options for {@link #create} or {@link #alter} that decide whether a topic stores batches of records, as
     * Kafka clients and {@linkplain Producer#withCompression compressing producers} send them. This is off unless a
     * Kafka gateway has created the topic, and has no effect on the target of an atomic appender. Turning it off leaves
     * the stored batches as they are.
     */
    public static LogOptions withBatches(final LogOptions options, final boolean storesBatches)
    {
        return TopicLogs.withBatches(options, storesBatches);
    }

    /**
     * Returns options for {@link #create} that make a topic compacted: it keeps the latest record of each key, and a
     * record with a null value deletes its key. With a retention age or a maximum size, it also deletes old records,
     * as with Kafka's {@code cleanup.policy=compact,delete}. For {@link #alter}, the topic must be compacted already.
     *
     * @param settings none, or some of {@code delete.retention.ms}, {@code min.compaction.lag.ms}, {@code
     *     max.compaction.lag.ms}, {@code min.cleanable.dirty.ratio}, {@code segment.ms}, {@code segment.bytes} and
     *     {@code cleanup.policy}, as in Kafka, and {@code synod.strict.tombstones} and {@code
     *     synod.strict.producers}. The others stay as they are.
     * @throws IllegalArgumentException if a setting is invalid, or the options are for an atomic appender's target.
     */
    public static LogOptions withCompaction(final LogOptions options, final Map<String, String> settings)
    {
        return CompactionConfigs.apply(options, settings);
    }

    /** Like {@link #create(String, int, LogOptions)}, with three replicas and unlimited retention. */
    public CompletableFuture<Topic> create(final String name, final int partitions)
    {
        return create(name, partitions, LogOptions.defaults());
    }

    /**
     * Creates a topic unless it exists, and opens it. Several applications may call this at the same time, and it is
     * safe to repeat after any failure.
     *
     * @param name       the topic's name.
     * @param partitions from 1 to {@link #MAX_PARTITIONS}. A group can use at most this many consumers. A topic that
     *                   has {@linkplain #increasePartitions grown} from this number is opened as it is.
     * @param options    the replicas and the retention of each partition. Those that are not set, or have their
     *                   default value, are not compared with an existing topic's.
     * @return a future that fails with {@link Reason#LOG_EXISTS} if the topic exists with another number of partitions
     *     or with other options, or if another log has one of the names that the topic needs. It fails like
     *     {@link #open} if the topic is damaged.
     */
    public CompletableFuture<Topic> create(final String name, final int partitions, final LogOptions options)
    {
        final TopicLogs names = new TopicLogs(name);
        checkCount(partitions);
        if (!options.equals(options.withoutLeader()))
        {
            throw new IllegalArgumentException(
                "a topic has no single leader: create it without one, and set it for a partition with NamedLogs.alter");
        }
        final LogOptions stored = Compaction.isOn(options) ? Compaction.on(options) : options;
        final LogOptions firstOptions =
            TopicLogs.withAtomicBatches(TopicLogs.firstOptions(TopicLogs.withoutCounts(stored), partitions));
        final TopicAssembly assembly = new TopicAssembly(logs, names);
        return logs.list(names.prefix()).thenCompose(existing ->
        {
            final boolean isNew = existing.stream().noneMatch(log -> log.name().equals(names.partition(0)));
            if (isNew)
            {
                refuseIfNamesAreTaken(assembly, partitions, existing);
            }
            return logs.createOrFind(names.partition(0), firstOptions).thenCompose(first ->
            {
                refuseIfDifferent(assembly, first, partitions, stored);
                return isNew ? assembly.createMissing(new TopicParts(names, List.of(first))).thenApply(all -> first) :
                    CompletableFuture.completedFuture(first);
            });
        }).thenCompose(first -> open(name));
    }

    private static void checkCount(final int partitions)
    {
        if (partitions < 1 || partitions > MAX_PARTITIONS)
        {
            throw new IllegalArgumentException("partitions=" + partitions + " must be from 1 to " + MAX_PARTITIONS);
        }
    }

    private static void refuseIfNamesAreTaken(
        final TopicAssembly assembly, final int partitions, final List<LogInfo> existing)
    {
        final TopicLogs names = assembly.names();
        final Set<String> needed = new HashSet<>(List.of(names.groups()));
        IntStream.range(1, partitions).forEach(partition -> needed.add(names.partition(partition)));
        for (final LogInfo log : existing)
        {
            if (needed.contains(log.name()) || names.isOther(log))
            {
                throw assembly.nameTaken(log);
            }
        }
    }

    private static void refuseIfDifferent(
        final TopicAssembly assembly, final LogInfo first, final int partitions, final LogOptions wanted)
    {
        final int actual = TopicLogs.partitionsOf(first);
        final String exists = "the topic '" + assembly.names().topic() + "' exists with ";
        if (partitions > actual || partitions < TopicLogs.initialPartitionsOf(first.options()))
        {
            throw actual == 0 ? assembly.nameTaken(first) : new SynodException(Reason.LOG_EXISTS,
                exists + actual + " partitions, not " + partitions +
                (partitions > actual ? ": use 'synod topic alter' to add partitions" : ", and cannot have fewer"));
        }
        if (AtomicAppender.isTarget(wanted) && !(AtomicAppender.isTarget(first.options()) &&
            first.options().properties().entrySet().containsAll(wanted.properties().entrySet())))
        {
            throw new SynodException(Reason.LOG_EXISTS, exists + "other options, and is not a target of this " +
                "atomic appender: drop the topic, or choose another name");
        }
        if (Compaction.isOn(wanted) && !Compaction.isOn(first.options()))
        {
            throw new SynodException(Reason.LOG_EXISTS,
                exists + "no compaction: convert it with 'synod topic compact'");
        }
        ExistingLogs.refuse("the topic '" + assembly.names().topic() + "'",
            TargetRetention.chosen(wanted).withoutProperty(TopicLogs.KAFKA_ID).unmetBy(first.options()),
            "synod topic alter");
    }

    /**
     * Opens a topic. If its creation was interrupted, this method completes it. It never replaces a log that was
     * dropped; see {@link #repair}.
     *
     * @param name the topic's name.
     * @return a future that fails with {@link Reason#NO_SUCH_LOG} if there is no such topic, or it lacks a log.
     */
    public CompletableFuture<Topic> open(final String name)
    {
        final TopicLogs names = new TopicLogs(name);
        final long askedNs = KnownPartitions.clockOf(logs).nanoTime();
        return new TopicAssembly(logs, names).whole().thenCompose(parts ->
        {
            final TopicInfo info = infoOf(names, parts.template().orElseThrow());
            return Futures.all(
                IntStream.range(0, info.partitions()).mapToObj(each -> logs.logAsync(names.partition(each))).toList())
                .thenCombine(logs.logAsync(names.groups()),
                    (all, groups) -> new Topic(new KnownPartitions(logs, info, all, askedNs), groups));
        });
    }

    static TopicInfo infoOf(final TopicLogs names, final LogInfo first)
    {
        return new TopicInfo(names.topic(), Integer.parseInt(TopicLogs.topicIdOf(first)),
            TopicLogs.partitionsOf(first), PartitionMarks.removeFrom(first.options()).withoutLeader());
    }

    /**
     * Changes the retention, the snapshot interval, the number of replicas, the {@linkplain #withBatches batches} or
     * the settings of {@linkplain #withCompaction compaction} of all partitions. For the log that stores the consumer
     * groups, only the number of replicas changes.
     * <pre>{@code
     * topics.alter("orders", options -> options.withRetentionMaxBytes(1L << 30)).get();
     * }</pre>
     * This method uses only the catalog, so it also works while partitions are full, unavailable or missing. It does
     * not wait for the members to delete records or move replicas. After a failure, some partitions may still have
     * the old options: call it again. It needs the right {@code administer}.
     *
     * @param name   the topic's name.
     * @param change returns the new options for the current ones. It may be called several times.
     * @return a future that fails with {@link Reason#NO_SUCH_LOG} if there is no such topic, and with
     *         {@link IllegalArgumentException} if the function changes any other option, or gives a compacted topic a
     *         retention without also setting {@code cleanup.policy=compact,delete} with {@link #withCompaction}.
     */
    public CompletableFuture<TopicInfo> alter(final String name, final UnaryOperator<LogOptions> change)
    {
        Objects.requireNonNull(change, "change must not be null");
        final TopicLogs names = new TopicLogs(name);
        return new TopicSettings(new TopicAssembly(logs, names)).alter(change)
            .thenApply(parts -> infoOf(names, parts.template().orElseThrow()));
    }

    /**
     * Adds partitions to a topic. Open producers and consumers use them within 5 seconds. Every group that exists, and
     * every open consumer without a group, starts them at their first record.
     * <p>
     * <b>Most keys then belong to another partition,</b> and their earlier records stay where they are. So a consumer
     * may receive a key's new records before its old ones. If that matters, stop the producers, wait until no group
     * lags, add the partitions, and start the producers again.
     * <p>
     * It is safe to repeat this call after any failure, and to call it from several clients at once. It needs the
     * rights {@code administer}, {@code read} and {@code append}.
     *
     * @param name       the topic's name.
     * @param partitions the new total, up to {@link #MAX_PARTITIONS}.
     * @return a future that fails with {@link Reason#REJECTED} if the topic has more partitions. It fails like {@link
     *     #open} if the topic is damaged.
     */
    public CompletableFuture<TopicInfo> increasePartitions(final String name, final int partitions)
    {
        final TopicLogs names = new TopicLogs(name);
        checkCount(partitions);
        return new TopicGrowth(new TopicAssembly(logs, names), partitions).run()
            .thenApply(parts -> infoOf(names, parts.template().orElseThrow()));
    }

    /**
     * Deletes the oldest records of a partition, whatever its retention is.
     * <pre>{@code
     * topics.deleteBefore("orders", 0, 1000).get();
     * }</pre>
     * The members delete the records within seconds. They keep those that share a log entry with a remaining record,
     * but Kafka clients do not get these either. A consumer that has not read them reacts as to their deletion by
     * retention. This needs the rights {@code administer} and {@code read}.
     *
     * @param name      the topic's name.
     * @param partition the partition's number.
     * @param sequence  the first record to keep, from 1 to the partition's end sequence; or {@link Long#MAX_VALUE} to
     *     delete all records.
     * @return the sequence below which records are deleted. It is higher if an earlier call has deleted more, and lower
     *     if the data of a Kafka client's large record starts earlier. The future fails with {@link
     *     Reason#INVALID_POSITION} if the sequence is beyond the end, and with {@link Reason#REJECTED} if the
     *     topic is compacted, or is the target of an atomic appender.
     */
    public CompletableFuture<Long> deleteBefore(final String name, final int partition, final long sequence)
    {
        if (sequence < 1)
        {
            throw new IllegalArgumentException("sequence=" + sequence + " must be at least 1");
        }
        return new RecordDeletion(new TopicAssembly(logs, new TopicLogs(name)), partition).before(sequence);
    }

    /**
     * Replaces the missing logs of a topic with empty ones, and so accepts that their data is lost. Consumer groups
     * cannot read a replaced partition until {@link ConsumerGroup#resetToUnread} is called. If the log of the groups
     * was missing, all groups begin again at their {@linkplain ConsumerOptions#withStart start}, and fencing tokens
     * restart too. Open the topic again afterwards. The new logs have the topic's current options.
     *
     * @param name the topic's name.
     * @return the names of the new logs; empty if none was missing.
     */
    public CompletableFuture<List<String>> repair(final String name)
    {
        return new TopicAssembly(logs, new TopicLogs(name)).repair();
    }

    /** Lists the topics that lack a log, among those that the caller's credentials grant access to. */
    public CompletableFuture<List<TopicGap>> gaps()
    {
        return logs.list("").thenCompose(all -> Futures.all(TopicParts.allIn(all).stream()
            .filter(TopicParts::hasGap).map(this::confirmGap).toList()))
            .thenApply(gaps -> gaps.stream().flatMap(Optional::stream).toList());
    }

    /**
     * Confirms that a log is really missing, by looking it up and listing the topic again. One listing is no proof,
     * because it may omit logs that are created concurrently, and logs that the credentials do not cover.
     */
    private CompletableFuture<Optional<TopicGap>> confirmGap(final TopicParts listed)
    {
        return logs.find(listed.missing().get(0)).thenCompose(found -> new TopicAssembly(logs, listed.names()).list())
            .thenApply(parts -> Optional.of(parts).filter(TopicParts::hasGap)
            .map(each -> new TopicGap(each.names().topic(), each.missing())))
            .exceptionallyCompose(ex -> Causes.reasonOf(ex) == Reason.NOT_PERMITTED ?
            CompletableFuture.completedFuture(Optional.empty()) : CompletableFuture.failedFuture(ex));
    }

    /**
     * Returns the state of a topic's groups as far as it is known. Unlike {@link Topic#groups}, it also works while a
     * partition is missing or has no leader; the lag of that partition is then {@link PartitionStatus#UNKNOWN}.
     *
     * @param name    the topic's name.
     * @param timeout how long to wait for each partition to report its end sequence.
     * @return the groups, in the order of their names.
     */
    public CompletableFuture<List<GroupStatus>> groups(final String name, final Duration timeout)
    {
        return groups(name, "", timeout);
    }

    /**
     * Like {@link #groups(String, Duration)}, for one group. It needs rights only for that group.
     *
     * @return empty if there is no such group.
     */
    public CompletableFuture<Optional<GroupStatus>> group(final String name, final String group, final Duration timeout)
    {
        return groups(name, new GroupKeys(group).group() + "/", timeout).thenApply(found -> found.stream().findFirst());
    }

    private CompletableFuture<List<GroupStatus>> groups(final String name, final String prefix, final Duration timeout)
    {
        Objects.requireNonNull(timeout, "timeout must not be null");
        final TopicLogs names = new TopicLogs(name);
        final TopicAssembly assembly = new TopicAssembly(logs, names);
        return assembly.list().thenCompose(parts -> parts.groups().isPresent() && parts.partitions() > 0 ?
            CompletableFuture.completedFuture(parts) : assembly.whole()).thenCompose(parts ->
            logs.logAsync(names.groups()).thenCompose(log -> GroupStatuses.read(name, log, prefix, parts.partitions(),
            partition -> PartitionEnd.find(logs, names.partition(partition), timeout))));
    }

    /** Lists the topics that the caller has access to, in the order of their names. See also {@link #gaps}. */
    public CompletableFuture<List<TopicInfo>> list()
    {
        return logs.list("").thenApply(all -> all.stream()
            .flatMap(log -> TopicLogs.startingWith(log).map(names -> infoOf(names, log)).stream())
            .sorted(Comparator.comparing(TopicInfo::name)).toList());
    }

    /**
     * Drops a topic with all its records and consumer groups. Its producers and consumers fail. If the drop is
     * interrupted, the topic is gone, but some of its logs remain until this method is called again.
     *
     * @param name the topic's name.
     * @return a future that fails with {@link Reason#NO_SUCH_LOG} if nothing of such a topic exists.
     */
    public CompletableFuture<Void> drop(final String name)
    {
        final TopicLogs names = new TopicLogs(name);
        return logs.list(names.prefix()).thenCompose(existing ->
        {
            final List<LogInfo> first = existing.stream()
                .filter(log -> TopicLogs.startingWith(log).equals(Optional.of(names))).toList();
            final List<LogInfo> others =
                existing.stream().filter(log -> names.isOther(log) && !first.contains(log)).toList();
            if (first.isEmpty() && others.isEmpty())
            {
                throw new TopicAssembly(logs, names).noSuchTopic();
            }
            return dropAll(first).thenCompose(done -> dropAll(others));
        });
    }

    private CompletableFuture<Void> dropAll(final List<LogInfo> all)
    {
        return CompletableFuture.allOf(all.stream().map(log -> logs.drop(log.name()).exceptionallyCompose(ex ->
            Causes.reasonOf(ex) == Reason.NO_SUCH_LOG ?
                CompletableFuture.completedFuture(null) : CompletableFuture.failedFuture(ex)))
            .toArray(CompletableFuture[]::new));
    }
}
