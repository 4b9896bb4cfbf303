// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.security.SecureRandom;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.regex.Pattern;

import io.synod.Appender;
import io.synod.LogProducer;
import io.synod.ProducerOptions;
import io.synod.SynodException;
import io.synod.client.ProducerCore;
import io.synod.client.aeron.AdminCall;
import io.synod.client.aeron.RemoteClient;
import io.synod.failure.Reason;
import io.synod.protocol.ProducerDescriptor;

/**
 * A producer, polled as one of the {@link ChildClients} of log 0. While it is idle, it has no connection and no
 * session.
 */
final class FutureProducer implements LogProducer
{
    private static final Pattern NAME = Pattern.compile("[!-~]{1," + MAX_NAME_LENGTH + "}");
    private static final SecureRandom RANDOM = new SecureRandom();

    private final ProducerCore core;
    private final LogFutures futures;
    private volatile boolean isClosed;
    /** An obstacle that fails the initial open; 0 if there is none. Used only by the polling thread. */
    private long limit;

    FutureProducer(
        final String name,
        final ProducerOptions options,
        final LogFutures parent,
        final Supplier<RemoteClient> childClients,
        final long lingerNs)
    {
        if (!NAME.matcher(Objects.requireNonNull(name, "name must not be null")).matches())
        {
            throw new IllegalArgumentException("a producer's name must have 1 to " + MAX_NAME_LENGTH +
                " printable ASCII characters without spaces, but is '" + name + "'");
        }
        core = new ProducerCore(name, Objects.requireNonNull(options, "options must not be null"), RANDOM.nextLong());
        futures = parent.newChild(() -> childClients.get().asProducer(core), lingerNs);
    }

    /** Returns a future whose callbacks run like those of a command, and not on the I/O thread. */
    CompletableFuture<LogProducer> open(final Callbacks callbacks)
    {
        final FutureClient client = futures.client();
        final AppendFuture<LogProducer> result = new AppendFuture<>(new Semaphore(0), client::waitCause);
        final CompletableFuture<?> unusedClose = result.whenComplete((producer, failure) ->
        {
            if (producer != this)
            {
                close();
            }
        });
        final CompletableFuture<?> unusedResult = client.call(new AdminCall(requests -> {}, this::isSettled))
            .whenComplete((done, ended) ->
            {
                final Throwable failure =
                    ended != null ? ended : limit != 0 ? SynodException.of(limit) : core.failure();
                if (failure == null)
                {
                    result.settle(this);
                }
                else
                {
                    result.settle(failure);
                }
                callbacks.add(result);
                callbacks.wake();
            });
        return result;
    }

    private boolean isSettled(final RemoteClient client)
    {
        final long obstacle = core.hasOpened() ? 0 : client.obstacle();
        limit = obstacle == Appender.SESSION_LIMIT || obstacle == Appender.CONNECTION_LIMIT ? obstacle : 0;
        return core.hasOpened() || core.failure() != null || limit != 0;
    }

    @Override
    public String name()
    {
        return core.name();
    }

    @Override
    public long epoch()
    {
        return core.epoch();
    }

    @Override
    public long lastNumberBeforeEpoch()
    {
        return core.epochStart();
    }

    @Override
    public long lastNumber()
    {
        return core.lastNumber();
    }

    @Override
    public CompletableFuture<Long> append(final long number, final byte[] command) throws InterruptedException
    {
        final Commands commands = Commands.of(checked(number), command);
        if (isClosed)
        {
            return closed();
        }
        final RequestQueue queue = futures.commands();
        return queue.add(queue.newRequest(commands));
    }

    @Override
    public CompletableFuture<Long> appendAll(final long firstNumber, final List<byte[]> commands)
        throws InterruptedException
    {
        checked(firstNumber);
        return isClosed ? closed() : futures.appendAll(firstNumber, commands);
    }

    @Override
    public CompletableFuture<Long> appendAllAsync(final long firstNumber, final List<byte[]> commands)
    {
        checked(firstNumber);
        return isClosed ? closed() : futures.appendAllAsync(firstNumber, commands);
    }

    private static long checked(final long number)
    {
        if (number < 1 || number > ProducerDescriptor.MAX_NUMBER)
        {
            throw new IllegalArgumentException("a producer's number must be from 1 to 2^62, but is " + number);
        }
        return number;
    }

    private CompletableFuture<Long> closed()
    {
        return CompletableFuture.failedFuture(new SynodException(Reason.CLOSED, this + " was closed"));
    }

    @Override
    public void close()
    {
        isClosed = true;
        futures.close();
    }

    @Override
    public String toString()
    {
        return "producer '" + name() + "'";
    }
}
