// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

import io.synod.Appender;
import io.synod.LogProducer;
import io.synod.ProducerOptions;
import io.synod.SynodException;
import io.synod.client.ProducerCore;
import io.synod.client.loop.AdminCall;
import io.synod.client.loop.RemoteClient;
import io.synod.failure.Reason;
import io.synod.protocol.ProducerDescriptor;

/**
 * Implements {@link LogProducer}. While it is idle, it has no connection and no session.
 */
public final class FutureProducer implements LogProducer
{
    private static final Pattern NAME = Pattern.compile("[!-~]{1," + MAX_NAME_LENGTH + "}");

    private final ProducerCore core;
    private final LogFutures futures;
    private volatile boolean isClosed;
    /** The {@link Appender} code of a limit that makes {@link #open} fail, or 0. Used only by the loop. */
    private long limitReached;

    /** The last two parameters are as for {@link LogFutures#newChild}. */
    public FutureProducer(
        final String name,
        final ProducerOptions options,
        final LogFutures parent,
        final RemoteClient.Opener opener,
        final long lingerNs)
    {
        if (!NAME.matcher(Objects.requireNonNull(name, "name must not be null")).matches())
        {
            throw new IllegalArgumentException("a producer's name must have 1 to " + MAX_NAME_LENGTH +
                " printable ASCII characters without spaces, but is '" + name + "'");
        }
        core = new ProducerCore(name, Objects.requireNonNull(options, "options must not be null"), parent.nextRandom());
        futures = parent.newChild(task -> opener.open(task).asProducer(core), lingerNs);
    }

    /** Opens the first session. The producer is closed if that fails, or if the caller completes the future. */
    public CompletableFuture<LogProducer> open()
    {
        final CompletableFuture<LogProducer> opened =
            futures.client().call(new AdminCall(requests -> {}, this::isSettled), this::requireOpened);
        final CompletableFuture<?> unused = opened.whenComplete((producer, failure) ->
        {
            if (producer != this)
            {
                close();
            }
        });
        return opened;
    }

    private LogProducer requireOpened()
    {
        final SynodException failure = limitReached != 0 ? SynodException.of(limitReached) : core.failure();
        if (failure != null)
        {
            throw failure;
        }
        return this;
    }

    private boolean isSettled(final RemoteClient client)
    {
        final long obstacle = core.hasOpened() ? 0 : client.core().obstacle();
        limitReached = RequestQueue.isFinal(obstacle) ? obstacle : 0;
        return core.hasOpened() || core.failure() != null || limitReached != 0;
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
        checkNumber(number);
        final Request<Long> request = Request.command(command, Outcome.SEQUENCE).numbered(number);
        return isClosed ? closed() : futures.client().commands().add(request);
    }

    @Override
    public CompletableFuture<Long> appendAll(final long firstNumber, final List<byte[]> commands)
        throws InterruptedException
    {
        checkNumber(firstNumber);
        return isClosed ? closed() : futures.client().commands().add(atomic(firstNumber, commands));
    }

    @Override
    public CompletableFuture<Long> appendAllAsync(final long firstNumber, final List<byte[]> commands)
    {
        checkNumber(firstNumber);
        return isClosed ? closed() : futures.client().commands().tryAdd(atomic(firstNumber, commands));
    }

    private Request<Long> atomic(final long firstNumber, final List<byte[]> commands)
    {
        final Request<Long> request =
            core.hasLongAppends() ? Request.atomic(commands, Integer.MAX_VALUE).uncounted() : Request.atomic(commands);
        return request.numbered(firstNumber);
    }

    private static void checkNumber(final long number)
    {
        if (number < 1 || number > ProducerDescriptor.MAX_NUMBER)
        {
            throw new IllegalArgumentException("a producer's number must be from 1 to 2^62, but is " + number);
        }
    }

    private CompletableFuture<Long> closed()
    {
        return CompletableFuture.failedFuture(new SynodException(Reason.CLOSED, this + " was closed"));
    }

    @Override
    public void close()
    {
        isClosed = true;
        final Runnable report = futures.flush();
        abort();
        report.run();
    }

    @Override
    public void abort()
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
