// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.nodes;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;

import io.synod.Codec;
import io.synod.simulation.LogsHost;
import io.synod.store.Store;
import io.synod.topics.Assignment;
import io.synod.topics.AssignmentListener;
import io.synod.topics.ConsumerOptions;
import io.synod.topics.Topic;
import io.synod.topics.TopicConsumer;
import io.synod.topics.TopicRecord;

/**
 * One production consumer of a group, which reports to a {@link GroupLedger}. Its handler sometimes throws, and it
 * tries to commit with assignments that have ended.
 */
final class CheckedConsumer implements AssignmentListener
{
    static final String GROUP = "group";

    private static final int POLL_MS = 20;
    private static final int FAILURE_ODDS = 12;

    private final LogsHost host;
    private final GroupLedger ledger;
    private final ToLongFunction<TopicRecord<String>> numbers;
    private final boolean isCalm;
    private final TopicConsumer consumer;
    private final Queue<Assignment> ended = new ArrayDeque<>();
    /** The handler throws until this time. */
    private long failsUntilNs;

    /** The handler's deliberate failure. */
    private static final class HandlerFailure extends RuntimeException
    {
        private static final long serialVersionUID = 1L;
    }

    /** {@code isCalm} is true if the faults are over, so that each handover of this consumer must be orderly. */
    CheckedConsumer(
        final LogsHost host,
        final Topic topic,
        final GroupLedger ledger,
        final ToLongFunction<TopicRecord<String>> numbers,
        final boolean isCalm)
    {
        this.host = host;
        this.ledger = ledger;
        this.numbers = numbers;
        this.isCalm = isCalm;
        final ConsumerOptions options = ConsumerOptions.group(GROUP).withName("program-" + host.number())
            .withLease(Duration.ofSeconds(isCalm ? 10 : 2))
            .withCommitInterval(Duration.ofMillis(50L << host.random().nextInt(6))).withListener(this);
        consumer = topic.simulatedConsumer(
            Store.on(topic.groupsLog(), host.executor(), host.clock()), options, Codec.utf8(), this::onRecord);
    }

    /** Polls while a condition holds, and then closes the consumer. */
    CompletableFuture<Void> runWhile(final BooleanSupplier continues)
    {
        return Loops.repeat(host, POLL_MS, continues, this::poll)
            .thenCompose(polled -> consumer.closeAsync().exceptionally(thrown ->
            {
                ledger.check(!isCalm, "G4", "the last commit fails although nothing else does", thrown);
                return null;
            }));
    }

    private CompletableFuture<?> poll()
    {
        try
        {
            consumer.poll(1 + host.random().nextInt(8), Duration.ZERO);
        }
        catch (final HandlerFailure expected)
        {
            // The next poll delivers the record again.
        }
        catch (final InterruptedException ex)
        {
            throw new IllegalStateException(ex);
        }
        if (!ended.isEmpty() && ledger.isFenced(ended.peek()))
        {
            commitLate(ended.remove());
        }
        return CompletableFuture.completedFuture(null);
    }

    @SuppressWarnings("FutureReturnValueIgnored")
    private void commitLate(final Assignment fenced)
    {
        fenced.commit(fenced.nextSequence()).whenComplete((done, thrown) -> host.executor().execute(
            () -> ledger.check(thrown != null, "G3", "a fenced consumer has committed", fenced)));
    }

    private void onRecord(final TopicRecord<String> record)
    {
        final long nowNs = host.clock().nanoTime();
        if (!isCalm && nowNs >= failsUntilNs && host.random().nextInt(FAILURE_ODDS) == 0)
        {
            failsUntilNs = nowNs + TimeUnit.MILLISECONDS.toNanos(1 + host.random().nextInt(300));
        }
        final boolean isFinished = nowNs >= failsUntilNs;
        ledger.onRecord(
            consumer.assignment(record.partition()).orElseThrow(), record, numbers.applyAsLong(record), isFinished);
        if (!isFinished)
        {
            throw new HandlerFailure();
        }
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
        if (isCalm)
        {
            assignments.forEach(ledger::onOrderlyEnd);
        }
    }
}
