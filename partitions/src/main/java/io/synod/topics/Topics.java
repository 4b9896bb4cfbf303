// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.NamedLogs;
import io.synod.OrderedLog;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.topics.format.TopicLogs;

/**
 * Creates, opens, lists and drops the topics of a cluster whose members run with {@code namedLogs=true}.
 * <pre>{@code
 * Topic orders = Topics.on(client.logs()).create("orders", 16).get();
 * orders.producer(Codec.utf8()).send("customer-7", "2 pears").get();
 * TopicListener billing = orders.listen("billing", Codec.utf8(), record -> System.out.println(record.value()));
 * }</pre>
 * A topic {@code t} consists of the named logs {@code t/0}, {@code t/1} and so on, and of {@code t/groups} for its
 * consumer groups. Its name follows the rules of {@link NamedLogs}, and has at most 193 characters; methods throw
 * {@link IllegalArgumentException} for any other name. Members need the artifact {@code synod-partitions}.
 * <p>
 * Instances are thread-safe and hold no resources.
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
     * @param partitions from 1 to {@link #MAX_PARTITIONS}. A group can use at most this many consumers.
     * @param options    the replicas and the retention of each partition; ignored if the topic exists.
     * @return a future that fails with {@link Reason#LOG_EXISTS} if the topic exists with another number of
     *         partitions, or if another log has one of the names that the topic needs.
     */
    public CompletableFuture<Topic> create(final String name, final int partitions, final LogOptions options)
    {
        final TopicLogs names = new TopicLogs(name);
        if (partitions < 1 || partitions > MAX_PARTITIONS)
        {
            throw new IllegalArgumentException("partitions=" + partitions + " must be from 1 to " + MAX_PARTITIONS);
        }
        final LogOptions firstOptions = TopicLogs.firstOptions(options, partitions);
        return logs.list(names.prefix()).thenCompose(existing ->
        {
            if (existing.stream().noneMatch(log -> log.name().equals(names.partition(0))))
            {
                refuseIfNamesAreTaken(names, partitions, existing);
            }
            return logs.createIfAbsent(names.partition(0), firstOptions);
        }).thenCompose(first ->
        {
            final int actual = TopicLogs.partitionsOf(first);
            if (actual != partitions)
            {
                throw actual == 0 ? nameTaken(names, first) : new SynodException(Reason.LOG_EXISTS, "the topic '" +
                    name + "' exists with " + actual + " partitions, not " + partitions + ", and that cannot change");
            }
            return open(name);
        });
    }

    private static void refuseIfNamesAreTaken(final TopicLogs names, final int partitions, final List<LogInfo> existing)
    {
        final Set<String> needed = new HashSet<>(List.of(names.groups()));
        IntStream.range(1, partitions).forEach(partition -> needed.add(names.partition(partition)));
        for (final LogInfo log : existing)
        {
            if (needed.contains(log.name()) || names.isOther(log))
            {
                throw nameTaken(names, log);
            }
        }
    }

    private static SynodException nameTaken(final TopicLogs names, final LogInfo log)
    {
        return new SynodException(Reason.LOG_EXISTS, names.isOther(log) ?
            "an earlier topic '" + names.topic() + "' was only partly dropped: drop it again, then create it" :
            "the topic '" + names.topic() + "' needs the name of the log '" + log.name() + "': drop that log, or " +
            "choose another name");
    }

    /**
     * Opens a topic. If its creation was interrupted, this method completes it.
     *
     * @param name the topic's name.
     * @return a future that fails with {@link Reason#NO_SUCH_LOG} if there is no such topic.
     */
    public CompletableFuture<Topic> open(final String name)
    {
        final TopicLogs names = new TopicLogs(name);
        return logs.list(names.prefix()).thenCompose(existing ->
        {
            final LogInfo first = firstOf(names, existing).orElseThrow(() -> noSuchTopic(name));
            return complete(names, first, existing).thenCompose(done -> openLogs(names, first));
        });
    }

    private static Optional<LogInfo> firstOf(final TopicLogs names, final List<LogInfo> existing)
    {
        return existing.stream().filter(log -> TopicLogs.startingWith(log).equals(Optional.of(names))).findFirst();
    }

    private static SynodException noSuchTopic(final String name)
    {
        return new SynodException(
            Reason.NO_SUCH_LOG, "there is no topic '" + name + "': create it, or see 'synod topic list'");
    }

    private CompletableFuture<?> complete(final TopicLogs names, final LogInfo first, final List<LogInfo> existing)
    {
        final Map<String, LogInfo> byName = existing.stream().collect(Collectors.toMap(LogInfo::name, log -> log));
        final List<CompletableFuture<LogInfo>> others = new ArrayList<>();
        names.others(first).forEach((name, options) -> others.add(byName.containsKey(name) ?
            CompletableFuture.completedFuture(byName.get(name)) : logs.createIfAbsent(name, options)));
        return Futures.all(others).thenAccept(all ->
        {
            for (final LogInfo log : all)
            {
                if (!TopicLogs.belongsTo(log, first))
                {
                    throw nameTaken(names, log);
                }
            }
        });
    }

    private CompletableFuture<Topic> openLogs(final TopicLogs names, final LogInfo first)
    {
        final TopicInfo info = infoOf(names, first);
        final CompletableFuture<List<OrderedLog>> partitions = Futures.all(
            IntStream.range(0, info.partitions()).mapToObj(each -> logs.logAsync(names.partition(each))).toList());
        return partitions.thenCombine(logs.logAsync(names.groups()), (all, groups) -> new Topic(info, all, groups));
    }

    private static TopicInfo infoOf(final TopicLogs names, final LogInfo first)
    {
        return new TopicInfo(names.topic(), first.id(), TopicLogs.partitionsOf(first), first.options());
    }

    /** Lists the topics that the caller's credentials can reach, in the order of their names. */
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
            final Optional<LogInfo> first = firstOf(names, existing);
            final List<LogInfo> others = existing.stream().filter(names::isOther).toList();
            if (first.isEmpty() && others.isEmpty())
            {
                throw noSuchTopic(name);
            }
            return dropAll(first.stream().toList()).thenCompose(done -> dropAll(others));
        });
    }

    private CompletableFuture<Void> dropAll(final List<LogInfo> all)
    {
        return CompletableFuture.allOf(all.stream().map(log -> logs.drop(log.name()).exceptionallyCompose(ex ->
            Futures.reasonOf(ex) == Reason.NO_SUCH_LOG ?
                CompletableFuture.completedFuture(null) : CompletableFuture.failedFuture(ex)))
            .toArray(CompletableFuture[]::new));
    }
}
