// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.status;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.synod.LogInfo;
import io.synod.NamedLogs;
import io.synod.diagnosis.StatusFormat;
import io.synod.diagnosis.Symptom;
import io.synod.spi.PartitionMarks;
import io.synod.store.KeyRange;
import io.synod.store.KeyValue;
import io.synod.store.Store;
import io.synod.topics.format.KafkaNames;
import io.synod.topics.format.LeaderEpochs;
import io.synod.topics.format.TransactionTag;
import io.synod.topics.transactional.StoredTransaction;
import io.synod.topics.transactional.TransactionKeys;

/**
 * Finds the Kafka transactions that hold readers back. It reads only the catalog and the store of the gateways.
 *
 * @param endingLimit how long a transaction may take to end, or a partition to be checked. The store has no times for
 *                    these, so this class watches them for that long.
 */
record HeldReaders(NamedLogs logs, long timeoutNs, Duration endingLimit)
{
    static final Duration ENDING_LIMIT = Duration.ofSeconds(10);

    private static final Duration OPEN_LIMIT = Duration.ofMinutes(1);
    /** The prefix under which the running gateways are registered. */
    private static final String BROKERS = "brokers/";
    private static final int LISTED = 5;
    private static final long POLL_MS = 100;
    private static final String MEANS = "native consumers, and Kafka consumers with read_committed, wait at ";
    private static final String START = "start a member with --kafka";

    /** {@code listed} has the logs that the credentials show. */
    List<Symptom> find(final List<LogInfo> listed) throws InterruptedException, ExecutionException, TimeoutException
    {
        final List<LogInfo> marked =
            listed.stream().filter(log -> TransactionKeys.hasTransactions(log.options())).toList();
        if (marked.isEmpty())
        {
            return List.of();
        }
        if (await(logs.find(TransactionKeys.LOG_NAME)).isEmpty())
        {
            return unchecked(marked, false);
        }
        try (Store store = Store.on(await(logs.logAsync(TransactionKeys.LOG_NAME))))
        {
            final List<StoredTransaction> open = open(store);
            if (await(store.list(KeyRange.prefix(BROKERS))).isEmpty())
            {
                final Set<String> repeats = await(store.list(KeyRange.prefix(TransactionKeys.REPEAT))).stream()
                    .map(KeyValue::key).collect(Collectors.toSet());
                final List<LogInfo> due = Stream.concat(uncheckedIn(store, marked).stream(),
                    marked.stream().filter(log -> repeats.contains(TransactionKeys.REPEAT + log.id())))
                    .distinct().toList();
                return Stream.concat(describe(open, false).stream(), unchecked(due, false).stream()).toList();
            }
            return Stream.concat(
                describe(overdue(store, open), true).stream(), unchecked(stillUnchecked(store, marked), true).stream())
                .toList();
        }
    }

    private <T> T await(final CompletableFuture<T> future) throws InterruptedException, ExecutionException,
        TimeoutException
    {
        return future.get(timeoutNs, TimeUnit.NANOSECONDS);
    }

    private List<StoredTransaction> open(final Store store) throws InterruptedException, ExecutionException,
        TimeoutException
    {
        return await(store.list(KeyRange.prefix(TransactionKeys.OPEN))).stream()
            .map(key -> StoredTransaction.decode(key.value()))
            .sorted(Comparator.comparingLong(StoredTransaction::sinceMs)).toList();
    }

    private List<StoredTransaction> overdue(final Store store, final List<StoredTransaction> open)
        throws InterruptedException, ExecutionException, TimeoutException
    {
        final long nowMs = System.currentTimeMillis();
        final List<StoredTransaction> found = new ArrayList<>(open);
        found.removeIf(
            each -> nowMs - each.sinceMs() <= (each.state().isEnding() ? endingLimit : OPEN_LIMIT).toMillis());
        final long startNs = System.nanoTime();
        while (found.stream().anyMatch(each -> each.state().isEnding()) &&
            System.nanoTime() - startNs < endingLimit.toNanos())
        {
            Thread.sleep(POLL_MS);
            final Set<TransactionTag> still =
                open(store).stream().map(StoredTransaction::tag).collect(Collectors.toSet());
            found.removeIf(each -> !still.contains(each.tag()));
        }
        return found;
    }

    private static List<Symptom> describe(final List<StoredTransaction> held, final boolean hasGateway)
    {
        final List<Symptom> symptoms = new ArrayList<>();
        for (final StoredTransaction each : held.subList(0, Math.min(LISTED, held.size())))
        {
            final boolean isLast = symptoms.size() == LISTED - 1 && held.size() > LISTED;
            symptoms.add(new Symptom(
                stateOf(each) + (isLast ? "; " + (held.size() - LISTED) + " newer ones hold readers back too" : ""),
                MEANS + "its first record in each partition",
                hasGateway ? remedyFor(each) : "no Kafka gateway runs to end it: " + START));
        }
        return symptoms;
    }

    private static String stateOf(final StoredTransaction held)
    {
        final String age = StatusFormat.duration(Math.max(0, System.currentTimeMillis() - held.sinceMs()) / 1000);
        final String state = switch (held.state())
        {
            case COMMITTING -> "has not finished its commit";
            case ABORTING -> "has not finished its abort";
            default -> "is still open";
        };
        final List<String> partitions = held.partitions().stream().map(StoredTransaction.Part::logName).toList();
        return "the Kafka transaction of " + KafkaNames.quoted(held.id()) + " began " + age + " ago, and " + state +
            (partitions.isEmpty() ? "" : " in " + some(partitions));
    }

    private static String remedyFor(final StoredTransaction held)
    {
        if (held.state().isEnding())
        {
            return "the gateway cannot write to one of its partitions, or to the groups of its input: fix the other " +
                "findings, and read the members' logs";
        }
        return "wait for its producer, or for its timeout of " +
            StatusFormat.duration(held.producer().timeoutMs() / 1000) + ". To abort it now, run " +
            "'kafka-transactions.sh --bootstrap-server HOST:PORT forceTerminateTransaction --transactionalId ID'";
    }

    private List<LogInfo> uncheckedIn(final Store store, final List<LogInfo> marked) throws InterruptedException,
        ExecutionException, TimeoutException
    {
        final long restoredAt = await(store.capacity()).restoredAt();
        final Map<String, String> checks = await(store.list(KeyRange.prefix(TransactionKeys.CHECKED))).stream()
            .collect(Collectors.toMap(KeyValue::key, KeyValue::text));
        return marked.stream().filter(log -> PartitionMarks.of(log).cut().isPresent() ||
            !TransactionKeys.checkOf(LeaderEpochs.of(PartitionMarks.of(log)).current(), restoredAt)
                .equals(checks.get(TransactionKeys.CHECKED + log.id()))).toList();
    }

    private List<LogInfo> stillUnchecked(final Store store, final List<LogInfo> marked) throws InterruptedException,
        ExecutionException, TimeoutException
    {
        final long startNs = System.nanoTime();
        List<LogInfo> found = uncheckedIn(store, marked);
        while (!found.isEmpty() && System.nanoTime() - startNs < endingLimit.toNanos())
        {
            Thread.sleep(POLL_MS);
            // The options change when a gateway begins the partition's new leader epoch.
            final Set<Integer> ids = found.stream().map(LogInfo::id).collect(Collectors.toSet());
            found = uncheckedIn(store, await(logs.list("")).stream().filter(log -> ids.contains(log.id())).toList());
        }
        return found;
    }

    private static List<Symptom> unchecked(final List<LogInfo> partitions, final boolean hasGateway)
    {
        return partitions.isEmpty() ? List.of() : List.of(new Symptom(
            (hasGateway ? "the Kafka gateway has yet to check " : "no Kafka gateway runs to check ") +
                some(partitions.stream().map(LogInfo::name).toList()) +
                " for transactions whose outcome was lost or not restored",
            MEANS + "the first record of such a transaction",
            hasGateway ? "wait while it reads the partitions. If it cannot, the members' logs say why" :
                START + "; its gateway aborts them"));
    }

    private static String some(final List<String> names)
    {
        return String.join(", ", names.subList(0, Math.min(LISTED, names.size()))) +
            (names.size() > LISTED ? " and " + StatusFormat.number(names.size() - LISTED) + " more" : "");
    }
}
