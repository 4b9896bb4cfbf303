// SPDX-License-Identifier: Apache-2.0
package io.synod.commands.nodes;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import io.synod.Codec;
import io.synod.LogOptions;
import io.synod.commands.bank.Loops;
import io.synod.messaging.AtomicAppender;
import io.synod.simulation.LogsHost;
import io.synod.simulation.LogsSimulation;
import io.synod.simulation.Simulation;
import io.synod.topics.ConsumerOptions;
import io.synod.topics.EncodedRecord;
import io.synod.topics.ProducerRecord;
import io.synod.topics.Topic;
import io.synod.topics.TopicConsumer;
import io.synod.topics.TopicRecord;
import io.synod.topics.Topics;
import io.synod.topics.Transformer;
import io.synod.topics.lag.GroupsKind;

/**
 * A simulated workload: the consumers of a group run the real {@link Transformer} while they join, leave, crash and
 * stall. The input with sequence n produces (n mod 3) outputs. They go to the output partition that has the same number
 * as the input partition. In the end, each output partition must contain exactly these outputs, in order.
 */
record TransformWorkload(LogsHost host, AtomicAppender appender, Topic input, Topic output)
{
    private static final String INPUT = "raw";
    private static final String OUTPUT = "refined";
    private static final String GROUP = "refinery";
    private static final int PARTITIONS = 2;
    private static final String LAST = "last";

    static LogsSimulation simulation()
    {
        return Simulation.ofLogs(new GroupsKind(), new AtomicAppender.AppenderKind(), new AtomicAppender.TargetKind())
            .atStart(host -> open(host).thenCompose(opened ->
                TopicWorkload.storeFirstOffsets(host, opened.input, GROUP, PARTITIONS)
                    .thenCompose(stored -> TopicWorkload.storeFirstOffsets(host, opened.output, GROUP, PARTITIONS))))
            .programs(1, host -> open(host).thenCompose(opened -> Loops.duringFaults(host, 120,
                () -> Loops.orUnknown(append(opened.input, host.random().nextInt(PARTITIONS), "")))))
            .programs(3, host -> open(host).thenCompose(
                opened -> Loops.duringFaults(host, 400, opened::transformForAWhile)))
            .atEnd(host -> open(host).thenCompose(TransformWorkload::finish));
    }

    private static CompletableFuture<TransformWorkload> open(final LogsHost host)
    {
        final Topics topics = Topics.on(host.logs());
        return Loops.untilDone(() -> AtomicAppender.open(host.logs(), GROUP).thenCompose(appender ->
            topics.create(INPUT, PARTITIONS).thenCombine(
                topics.create(OUTPUT, PARTITIONS, appender.targetOptions(LogOptions.defaults())),
                (input, output) -> new TransformWorkload(host, appender, input, output))));
    }

    private static EncodedRecord encode(final Topic topic, final int partition, final String value)
    {
        return topic.producer(Codec.utf8()).encode(ProducerRecord.of(null, value).withPartition(partition));
    }

    private static CompletableFuture<Long> append(final Topic topic, final int partition, final String value)
    {
        return topic.partitionLog(partition).appendAsync(encode(topic, partition, value).command());
    }

    private static List<String> valuesFor(final long sequence)
    {
        return LongStream.range(0, sequence % 3).mapToObj(each -> sequence + "." + each).toList();
    }

    private CompletableFuture<?> transformForAWhile()
    {
        final BooleanSupplier hasTime = Loops.forUpTo(host, 8_000);
        return transform(() -> hasTime.getAsBoolean() && host.isFaultPeriod(), new long[PARTITIONS]);
    }

    /**
     * Transforms while a condition is true. Offsets are committed manually, because a simulated handler cannot block
     * until its outputs are written.
     */
    private CompletableFuture<?> transform(final BooleanSupplier continues, final long[] doneThrough)
    {
        final Transformer<String> transformer = new Transformer<>(
            input, () -> TopicWorkload.storeOf(host, input), GROUP, appender, record ->
            valuesFor(record.sequence()).stream().map(value -> encode(output, record.partition(), value)).toList());
        final List<TopicRecord<String>> batch = new ArrayList<>();
        final TopicConsumer consumer =
            input.simulatedBatchConsumer(TopicWorkload.storeOf(host, input), options(), Codec.utf8(), batch::addAll);
        return Loops.repeat(host, 60, continues, () ->
        {
            batch.clear();
            CheckedConsumer.poll(consumer, 1 + host.random().nextInt(8));
            return batch.isEmpty() ? CompletableFuture.completedFuture(null) :
                repeatUntil(() -> transformer.isDone(batch), () -> Loops.orUnknown(transformer.advance(batch)))
                .thenRun(() -> onDone(consumer, batch.get(batch.size() - 1), doneThrough));
        }).thenCompose(ended -> consumer.closeAsync().exceptionally(lost -> null));
    }

    @SuppressWarnings("FutureReturnValueIgnored")
    private void onDone(final TopicConsumer consumer, final TopicRecord<String> last, final long[] doneThrough)
    {
        doneThrough[last.partition()] = last.sequence();
        if (host.random().nextInt(4) == 0)
        {
            consumer.commit();
        }
    }

    private CompletableFuture<Void> repeatUntil(final BooleanSupplier isDone, final Supplier<CompletableFuture<?>> step)
    {
        return Loops.repeat(host, 10, () -> !isDone.getAsBoolean(), step);
    }

    private static ConsumerOptions options()
    {
        return ConsumerOptions.group(GROUP).withName("transformer").withLease(Duration.ofSeconds(2)).withManualCommit();
    }

    /** Appends a final input to each partition, transforms all inputs up to it, and then reads back the outputs. */
    private CompletableFuture<?> finish()
    {
        final long[] doneThrough = new long[PARTITIONS];
        return appendLast(input).thenCompose(ends -> transform(
            () -> IntStream.range(0, PARTITIONS).anyMatch(each -> doneThrough[each] < ends.get(each)), doneThrough))
            .thenCompose(done -> host.after(Duration.ofSeconds(5))).thenCompose(delivered -> appendLast(output))
            .thenCompose(ends -> check(doneThrough));
    }

    private CompletableFuture<List<Long>> appendLast(final Topic topic)
    {
        final List<CompletableFuture<Long>> ends = IntStream.range(0, PARTITIONS)
            .mapToObj(each -> Loops.untilDone(() -> append(topic, each, LAST))).toList();
        return CompletableFuture.allOf(ends.toArray(CompletableFuture<?>[]::new))
            .thenApply(all -> ends.stream().map(CompletableFuture::join).toList());
    }

    private CompletableFuture<?> check(final long[] inputs)
    {
        final List<List<String>> found = IntStream.range(0, PARTITIONS).<List<String>>mapToObj(ArrayList::new).toList();
        final TopicConsumer reader = output.simulatedConsumer(
            TopicWorkload.storeOf(host, output), options(), Codec.utf8(), record ->
            found.get(record.partition()).add(record.value()));
        return repeatUntil(() -> found.stream().allMatch(values -> values.contains(LAST)),
            () -> CompletableFuture.completedFuture(CheckedConsumer.poll(reader, 1000)))
            .thenRun(() -> IntStream.range(0, PARTITIONS).forEach(each -> check(each, inputs[each], found.get(each))))
            .thenCompose(checked -> reader.closeAsync());
    }

    private static void check(final int partition, final long inputs, final List<String> found)
    {
        final List<String> expected =
            LongStream.rangeClosed(1, inputs).boxed().flatMap(sequence -> valuesFor(sequence).stream()).toList();
        if (!expected.equals(found.subList(0, found.indexOf(LAST))))
        {
            throw new AssertionError("X1: the outputs of the " + inputs + " inputs of partition " + partition +
                " are not each there once and in order: " + found);
        }
    }
}
