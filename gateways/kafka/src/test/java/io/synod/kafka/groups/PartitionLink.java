// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.groups;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.CommandHandler;
import io.synod.LogProducer;
import io.synod.OrderedLog;
import io.synod.ProducerOptions;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.UnknownOutcomeException;
import io.synod.failure.Reason;
import io.synod.simulation.LogsHost;
import io.synod.spi.UnnamedSubscription;

/**
 * A simulated process's connection to a {@link ModelPartition}. Requests are delayed, and some end with an unknown
 * outcome before they take effect. Only a producer's appends keep their order.
 *
 * @param isCurrent false once the process has been restarted, so that its requests have no effect.
 */
record PartitionLink(ModelPartition partition, LogsHost host, BooleanSupplier isFaulty, BooleanSupplier isCurrent)
{
    private static final int MOST_MS = 4500;

    OrderedLog log()
    {
        return SlowLinks.proxy(OrderedLog.class, (proxy, method, arguments) -> switch (method.getName())
        {
            case "logId" -> partition.info.id();
            case "logName" -> partition.info.name();
            case "endSequence" -> send(partition::end);
            case "appendAsync" -> orUnknown(send(() -> partition.add((byte[])arguments[0])));
            case "openProducer" -> orUnknown(open((String)arguments[0], (ProducerOptions)arguments[1]));
            case "subscribe" -> subscribe(((Start)arguments[0]).sequence(), (CommandHandler)arguments[1]);
            default -> throw new AssertionError("a model partition lacks " + method.getName());
        });
    }

    private CompletableFuture<LogProducer> open(final String name, final ProducerOptions options)
    {
        final int epoch = partition.epoch();
        return until(partition.slowOpensUntilNs)
            .thenCompose(due -> send(epoch, () -> new Writer(partition.open(name, options))));
    }

    private CompletableFuture<Void> until(final long timeNs)
    {
        return host.after(Duration.ofNanos(timeNs - host.clock().nanoTime()));
    }

    private boolean isRare(final int oneIn)
    {
        return isFaulty.getAsBoolean() && host.random().nextInt(oneIn) == 0;
    }

    private CompletableFuture<Void> delay()
    {
        return host.after(Duration.ofMillis(host.random().nextInt(isRare(60) ? MOST_MS : 3)));
    }

    private <T> CompletableFuture<T> send(final Supplier<T> effect)
    {
        return send(partition.epoch(), effect);
    }

    private <T> CompletableFuture<T> send(final int epoch, final Supplier<T> effect)
    {
        return delay()
            .thenCompose(due -> until(partition.downUntilNs))
            .thenApply(arrived ->
            {
                if (epoch != partition.epoch() || !isCurrent.getAsBoolean())
                {
                    throw new SynodException(Reason.CLUSTER_REPLACED, "the log was restored");
                }
                return effect.get();
            })
            .thenCompose(result -> delay().thenApply(due -> result));
    }

    private <T> CompletableFuture<T> orUnknown(final CompletableFuture<T> result)
    {
        return isRare(60) ? host.after(Duration.ZERO).thenApply(due ->
        {
            throw new UnknownOutcomeException(Reason.UNKNOWN_OUTCOME, "the request is held back");
        }) : result;
    }

    Subscription subscribe(final long fromSequence, final CommandHandler handler)
    {
        return new Reader(fromSequence, handler);
    }

    /** Has only what a gateway uses. */
    private final class Writer implements LogProducer
    {
        private final ModelPartition.Holder holder;
        private final int leaderEpoch = partition.epoch();
        private CompletableFuture<?> previous = host.after(Duration.ZERO);

        Writer(final ModelPartition.Holder holder)
        {
            this.holder = holder;
        }

        @Override
        public CompletableFuture<Long> appendAllAsync(final long firstNumber, final List<byte[]> commands)
        {
            final CompletableFuture<Long> result =
                previous.thenCompose(turn -> send(leaderEpoch, () -> holder.append(firstNumber, commands)));
            previous = result.exceptionally(ex -> null);
            return orUnknown(result);
        }

        @Override
        public long lastNumberBeforeEpoch()
        {
            return holder.lastNumberBeforeEpoch;
        }

        @Override
        public long lastNumber()
        {
            return holder.lastNumber;
        }

        @Override
        public String name()
        {
            throw new UnsupportedOperationException();
        }

        @Override
        public long epoch()
        {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletableFuture<Long> append(final long number, final byte[] command)
        {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletableFuture<Long> appendAll(final long firstNumber, final List<byte[]> commands)
        {
            throw new UnsupportedOperationException();
        }

        @Override
        public void close()
        {
            // Appends in flight may still enter the log.
        }
    }

    /** Often delivers fewer commands than it could. */
    private final class Reader implements UnnamedSubscription
    {
        private final CommandHandler handler;
        private final int leaderEpoch = partition.epoch();
        private long next;

        Reader(final long next, final CommandHandler handler)
        {
            this.next = next;
            this.handler = handler;
        }

        @Override
        public int poll(final int limit)
        {
            if (leaderEpoch != partition.epoch())
            {
                throw new SynodException(Reason.CLUSTER_REPLACED, "the log was restored");
            }
            final int most = Math.min(limit, host.random().nextInt(16));
            int count = 0;
            for (; count < most && next < partition.end(); count++)
            {
                final byte[] command = partition.commands.get((int)next - 1);
                handler.onCommand(next, 0, 0, new UnsafeBuffer(command), 0, command.length);
                next++;
            }
            return count;
        }

        @Override
        public long nextSequence()
        {
            return next;
        }

        @Override
        public void close()
        {
            // It holds nothing.
        }
    }
}
