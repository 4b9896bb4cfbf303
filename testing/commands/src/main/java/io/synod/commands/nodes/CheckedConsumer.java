// SPDX-License-Identifier: Apache-2.0
package io.synod.commands.nodes;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;

import io.synod.Codec;
import io.synod.DeadLetter;
import io.synod.ErrorPolicy;
import io.synod.SynodException;
import io.synod.commands.bank.Loops;
import io.synod.failure.Reason;
import io.synod.simulation.LogsHost;
import io.synod.store.Store;
import io.synod.topics.Assignment;
import io.synod.topics.AssignmentListener;
import io.synod.topics.ConsumerOptions;
import io.synod.topics.RecordId;
import io.synod.topics.Topic;
import io.synod.topics.TopicConsumer;
import io.synod.topics.TopicRecord;

/**
 * A simulated application with a real {@link TopicConsumer}, which reports to a {@link GroupLedger}. It has a random
 * error policy, takes records singly or in batches, and pauses partitions. Its handler sometimes throws, and it tries
 * to commit with assignments that have ended.
 */
final class CheckedConsumer implements AssignmentListener
{
    static final String GROUP = "group";

    private static final int MAX_POLL_PAUSE_MS = 40;
    private static final int FAILURE_ODDS = 12;
    private static final int LATE_FAILURE_ODDS = 20;
    private static final int PAUSE_ODDS = 30;
    private static final int RESUME_ODDS = 8;
    private static final int REJECTION_ODDS = 4;
    private static final int MAX_DELAY_MS = 300;

    private enum Policy
    {
        STOP, STOP_PARTITION, RETRY, DEAD_LETTER
    }

    /** The most recent record for which the handler has thrown, in one partition. */
    private record Failed(Assignment assignment, TopicRecord<String> record)
    {
    }

    private final LogsHost host;
    private final GroupLedger ledger;
    private final ToLongFunction<TopicRecord<String>> numbers;
    private final boolean areFaultsOver;
    private final Topic deadLetters;
    private final Policy policy;
    private final TopicConsumer consumer;
    private final Map<Integer, Failed> failed = new HashMap<>();
    private final Set<Integer> paused = new HashSet<>();
    private final Set<Assignment> stopped = new HashSet<>();
    /** The assignments that have a dead letter in flight. */
    private final Set<Assignment> sending = new HashSet<>();
    private final Queue<Assignment> ended = new ArrayDeque<>();
    /** The handler throws until this time. */
    private long failsUntilNs;

    /**
     * A deliberate failure. It has no stack trace, because a dead letter would include it, and the outcome of a seed
     * would then depend on the call stack.
     */
    private static final class HandlerFailure extends RuntimeException
    {
        private static final long serialVersionUID = 1L;

        HandlerFailure()
        {
            super(null, null, false, false);
        }
    }

    /**
     * If {@code areFaultsOver} is true, the consumer also checks that partitions change owners in an orderly way: the
     * next owner must repeat no record.
     */
    CheckedConsumer(
        final LogsHost host,
        final Topic topic,
        final Topic deadLetters,
        final GroupLedger ledger,
        final ToLongFunction<TopicRecord<String>> numbers,
        final boolean areFaultsOver)
    {
        this.host = host;
        this.ledger = ledger;
        this.numbers = numbers;
        this.areFaultsOver = areFaultsOver;
        this.deadLetters = deadLetters;
        policy = host.random().nextBoolean() ? Policy.DEAD_LETTER :
            List.of(Policy.STOP, Policy.STOP_PARTITION, Policy.RETRY).get(host.random().nextInt(3));
        final ConsumerOptions options = ConsumerOptions.group(GROUP).withName("program-" + host.number())
            .withLease(Duration.ofSeconds(areFaultsOver ? 10 : 2))
            .withCommitInterval(Duration.ofMillis(50L << host.random().nextInt(6))).withListener(this)
            .withErrorPolicy(errorPolicy().withBackoff(Duration.ofMillis(10), Duration.ofMillis(200)));
        final Store store = TopicWorkload.storeOf(host, topic);
        consumer = isOneIn(3) ? topic.simulatedBatchConsumer(store, options, Codec.utf8(), this::onBatch) :
            topic.simulatedConsumer(store, options, Codec.utf8(), record -> onBatch(List.of(record)));
    }

    private ErrorPolicy errorPolicy()
    {
        return switch (policy)
        {
            case STOP -> ErrorPolicy.stop();
            case STOP_PARTITION -> ErrorPolicy.stop().confinedToPartition();
            case RETRY -> ErrorPolicy.retry();
            case DEAD_LETTER -> ErrorPolicy.deadLetter(this::sendDeadLetter).withRetries(host.random().nextInt(3))
                .confinedToPartition();
        };
    }

    private boolean isOneIn(final int odds)
    {
        return host.random().nextInt(odds) == 0;
    }

    /** Polls while a condition is true, and then closes the consumer. */
    CompletableFuture<Void> runWhile(final BooleanSupplier continues)
    {
        return Loops.repeat(host, MAX_POLL_PAUSE_MS, continues, this::poll)
            .thenCompose(polled -> consumer.closeAsync().exceptionally(thrown ->
            {
                ledger.check(!areFaultsOver, "G4", "the last commit fails although nothing else does", thrown);
                return null;
            }));
    }

    private CompletableFuture<?> poll()
    {
        for (final Assignment each : consumer.assignments())
        {
            if (isOneIn(RESUME_ODDS))
            {
                paused.remove(each.partition());
                stopped.remove(each);
                consumer.resume(each.partition());
            }
        }
        try
        {
            poll(consumer, 1 + host.random().nextInt(8));
        }
        catch (final HandlerFailure expected)
        {
            // The next poll delivers the record again.
        }
        if (!ended.isEmpty() && ledger.isFenced(ended.peek()))
        {
            commitLate(ended.remove());
        }
        return CompletableFuture.completedFuture(null);
    }

    /** Polls without waiting, as a simulated program must. */
    static int poll(final TopicConsumer consumer, final int limit)
    {
        try
        {
            return consumer.poll(limit, Duration.ZERO);
        }
        catch (final InterruptedException ex)
        {
            throw new IllegalStateException(ex);
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored")
    private void commitLate(final Assignment fenced)
    {
        fenced.commit(fenced.nextSequence()).whenComplete((done, thrown) -> host.executor().execute(
            () -> ledger.check(thrown != null, "G3", "a fenced consumer has committed", fenced)));
    }

    private void onBatch(final List<TopicRecord<String>> batch)
    {
        final TopicRecord<String> first = batch.get(0);
        final Assignment assignment = consumer.assignment(first.partition()).orElseThrow();
        ledger.check(!sending.contains(assignment), "G5", "a record is delivered during a dead letter", assignment);
        ledger.check(!paused.contains(first.partition()), "G6", "a paused partition is delivered", assignment);
        ledger.check(!stopped.contains(assignment), "G6", "a stopped partition is delivered", assignment);
        if (isOneIn(PAUSE_ODDS))
        {
            paused.add(first.partition());
            consumer.pause(first.partition());
        }
        if (fails())
        {
            ledger.onRecord(assignment, first, numbers.applyAsLong(first), false);
            failed.put(first.partition(), new Failed(assignment, first));
            if (policy == Policy.STOP_PARTITION && batch.size() == 1)
            {
                stopped.add(assignment);
            }
            throw new HandlerFailure();
        }
        batch.forEach(record -> ledger.onRecord(assignment, record, numbers.applyAsLong(record), true));
    }

    private boolean fails()
    {
        final long nowNs = host.clock().nanoTime();
        if (nowNs >= failsUntilNs && isOneIn(areFaultsOver ? LATE_FAILURE_ODDS : FAILURE_ODDS))
        {
            failsUntilNs = nowNs + TimeUnit.MILLISECONDS.toNanos(1 + host.random().nextInt(MAX_DELAY_MS));
        }
        return nowNs < failsUntilNs;
    }

    /** Sends a dead letter after a delay, which lets commits, handovers and crashes happen while it is in flight. */
    private CompletableFuture<?> sendDeadLetter(final DeadLetter letter)
    {
        final Failed last = failed.get(letter.partition().orElseThrow());
        ledger.check(last.record.sequence() == letter.sequence(), "G5", "another record is sent", letter);
        sending.add(last.assignment);
        return host.after(Duration.ofMillis(host.random().nextInt(MAX_DELAY_MS)))
            .thenCompose(due -> isOneIn(REJECTION_ODDS) ? rejection() : deadLetters.sendDeadLetter(letter))
            .thenRun(() -> ledger.onDeadLetter(last.assignment, last.record, numbers.applyAsLong(last.record)))
            .whenComplete((done, thrown) -> sending.remove(last.assignment));
    }

    /** A rejection. The consumer retries after DISK_FULL, and stops the partition after NOT_PERMITTED. */
    private CompletableFuture<RecordId> rejection()
    {
        return CompletableFuture.failedFuture(new SynodException(
            host.random().nextBoolean() ? Reason.DISK_FULL : Reason.NOT_PERMITTED, "a simulated rejection"));
    }

    @Override
    public void onAssigned(final List<Assignment> assignments)
    {
        host.tell("gains " + assignments + " of " + consumer.topic());
        assignments.forEach(ledger::onAssigned);
    }

    @Override
    public void onRevoked(final List<Assignment> assignments)
    {
        host.tell("loses " + assignments + " of " + consumer.topic());
        ended.addAll(assignments);
        if (areFaultsOver)
        {
            ledger.check(assignments.stream().noneMatch(sending::contains), "G4",
                "an orderly handover does not wait for a dead letter", assignments);
            assignments.forEach(ledger::onOrderlyEnd);
        }
    }
}
