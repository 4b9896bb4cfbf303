// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.synod.Append;
import io.synod.Appender;
import io.synod.CommandHandler;
import io.synod.Consistency;
import io.synod.LogProducer;
import io.synod.OrderedLog;
import io.synod.ProducerOptions;
import io.synod.Querier;
import io.synod.ReplicatedStateMachine;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.UnknownOutcomeException;
import io.synod.failure.Reason;
import io.synod.simulator.application.SimAppends;
import io.synod.simulator.environment.SimExecutor;
import io.synod.simulator.environment.SimListeners;
import io.synod.support.SubjectFilter;

/**
 * A simulated process's connection to one log. Commands and responses keep their order, except that a command whose
 * outcome was reported as unknown may reach the log late.
 */
final class VirtualConnection implements OrderedLog, SimListeners
{
    private static final int MAX_COMMAND_LENGTH = 1 << 20;
    private static final int FAULT_ODDS = 200;

    private final VirtualWorld world;
    private final VirtualProcess process;
    private final SimulatedLog log;
    private final SimulatedLog.Inlet inlet;
    private final WaitingSubscription.Query handlerQuery;
    /** The connection of which this is a filtered view, or else this one. */
    private final VirtualConnection sender;
    /** Null for all commands. */
    private final SubjectFilter filter;
    private long arrivalNs;
    private long responseNs;

    VirtualConnection(final VirtualWorld world, final VirtualProcess process, final SimulatedLog log)
    {
        this.world = world;
        this.process = process;
        this.log = log;
        inlet = log.connect(process);
        sender = this;
        filter = null;
        handlerQuery = new WaitingSubscription.Query();
    }

    private VirtualConnection(final VirtualConnection sender, final SubjectFilter filter)
    {
        this.sender = sender;
        this.filter = filter;
        world = sender.world;
        process = sender.process;
        log = sender.log;
        inlet = sender.inlet;
        handlerQuery = sender.handlerQuery;
    }

    void cut(final long durationNs)
    {
        arrivalNs = Math.max(arrivalNs, world.nowNs() + durationNs);
        responseNs = Math.max(responseNs, world.nowNs() + durationNs);
    }

    private CompletableFuture<byte[]> ask(final byte[] bytes, final Consistency consistency)
    {
        return sender.send(bytes, consistency, request -> request.wantsResult = true, (sequence, reply) -> reply);
    }

    private CompletableFuture<Long> store(final byte[] bytes, final Append append)
    {
        return sender.send(bytes, null, request -> request.append = append, (sequence, reply) -> sequence);
    }

    private <T> CompletableFuture<T> send(
        final byte[] bytes,
        final Consistency consistency,
        final Consumer<VirtualRequest> setUp,
        final BiFunction<Long, byte[], T> result)
    {
        final CompletableFuture<T> future = process.executor.newFuture();
        if (bytes.length > (consistency == null ? MAX_COMMAND_LENGTH : ReplicatedStateMachine.Query.MAX_LENGTH))
        {
            future.completeExceptionally(new IllegalArgumentException(bytes.length + " bytes are too long"));
            return future;
        }
        final VirtualRequest[] request = new VirtualRequest[1];
        request[0] = new VirtualRequest(bytes.clone(), consistency, (reply, failure) ->
        {
            responseNs = Math.max(responseNs, world.nowNs() + world.delayNs());
            process.after(responseNs - world.nowNs(), failure == null ?
                () -> future.complete(result.apply(request[0].sequence, reply)) :
                () -> future.completeExceptionally(failure));
        });
        setUp.accept(request[0]);
        if (consistency == null && world.isFaulty() && world.random.nextInt(FAULT_ODDS) == 0)
        {
            lose(request[0]);
        }
        else
        {
            arrivalNs = Math.max(arrivalNs, world.nowNs() + world.delayNs());
            // Occasionally delay a query as if it had been lost and resent, so that later requests overtake it.
            final boolean isRepeated = consistency != null && world.isFaulty() && world.random.nextInt(30) == 0;
            inlet.receiveAfter(arrivalNs - world.nowNs() + (isRepeated ? world.between(0, 100 * VirtualWorld.MS) : 0),
                request[0]);
        }
        return future;
    }

    private void lose(final VirtualRequest request)
    {
        world.onFault("UNKNOWN_OUTCOME", process);
        request.respond(null, new UnknownOutcomeException("the session closed before the command was acknowledged"));
        final int fate = world.random.nextInt(3);
        if (fate > 0)
        {
            inlet.receiveAfter(fate == 1 ? 0 : world.between(0, 30 * VirtualWorld.MS), request);
        }
    }

    private <T> CompletableFuture<T> trySend(final Supplier<CompletableFuture<T>> send)
    {
        if (world.isFaulty() && world.random.nextInt(FAULT_ODDS) == 0)
        {
            world.onFault("BACK_PRESSURE", process);
            return CompletableFuture.failedFuture(new RejectedExecutionException("too many requests are in flight"));
        }
        return send.get();
    }

    @Override
    public CompletableFuture<Long> append(final byte[] command)
    {
        return store(command, null);
    }

    @Override
    public CompletableFuture<byte[]> submit(final byte[] command)
    {
        return ask(command, null);
    }

    @Override
    public CompletableFuture<byte[]> query(final byte[] query, final Consistency consistency)
    {
        Objects.requireNonNull(consistency, "consistency");
        return handlerQuery.resume(query, () -> ask(query, consistency));
    }

    @Override
    public CompletableFuture<Long> appendAsync(final byte[] command)
    {
        return trySend(() -> append(command));
    }

    @Override
    public CompletableFuture<Long> publish(final Append append)
    {
        return store(new byte[SimAppends.lengthOf(append)], append);
    }

    @Override
    public CompletableFuture<Long> publishAsync(final Append append)
    {
        return trySend(() -> publish(append));
    }

    @Override
    public OrderedLog filter(final String... patterns)
    {
        if (filter != null)
        {
            throw new SynodException(Reason.MISUSE, "this view has a filter already: pass all patterns in one call");
        }
        return new VirtualConnection(this, SubjectFilter.of(patterns));
    }

    @Override
    public boolean isOwn(final long sessionId)
    {
        return inlet.isOwnSession().test(sessionId);
    }

    @Override
    public CompletableFuture<byte[]> submitAsync(final byte[] command)
    {
        return trySend(() -> submit(command));
    }

    @Override
    public CompletableFuture<byte[]> queryAsync(final byte[] query, final Consistency consistency)
    {
        return trySend(() -> query(query, consistency));
    }

    @Override
    public Appender newAppender()
    {
        throw new UnsupportedOperationException("a simulated log has no appenders: use append or submit");
    }

    @Override
    public Subscription subscribe(final Start start, final CommandHandler handler)
    {
        // The check of a position needs the command before it, whatever its subject.
        final OrderedLog view = filter != null && start.position().isPresent() ?
            new VirtualConnection(sender, filter.from(start.sequence())) : this;
        return start.subscribeTo(view, handler, sequence ->
        {
            final Subscription subscription = log.subscribe(process, sequence, filter, handler);
            process.onKill(subscription::close);
            return new WaitingSubscription(subscription, handlerQuery);
        });
    }

    @Override
    public SimExecutor executor()
    {
        return process.executor;
    }

    @Override
    public int logId()
    {
        return log.info.id();
    }

    @Override
    public String logName()
    {
        return log.info.name();
    }

    @Override
    public CompletableFuture<Long> endSequence()
    {
        final CompletableFuture<Long> end = new CompletableFuture<>();
        world.after(world.delayNs(), () -> log.findEnd(end));
        return process.executor.<Boolean>newFuture().completeAsync(() -> true, Runnable::run)
            .thenCompose(begun -> end.whenCompleteAsync((sequence, thrown) -> {}, process.executor));
    }

    @Override
    public Appender newSubmitter()
    {
        throw new UnsupportedOperationException("a simulated log has no appenders: use submit");
    }

    @Override
    public Querier newQuerier()
    {
        throw new UnsupportedOperationException("a simulated log has no queriers: use query");
    }

    @Override
    public Subscription subscribe(final String name, final Start start, final CommandHandler handler)
    {
        throw new UnsupportedOperationException("a simulated log has no named subscriptions");
    }

    @Override
    public Subscription subscribe(final String name, final long fromSequence, final CommandHandler handler)
    {
        throw new UnsupportedOperationException("a simulated log has no named subscriptions");
    }

    @Override
    public CompletableFuture<Long> appendAll(final List<byte[]> commands)
    {
        throw new UnsupportedOperationException("a simulated log has no appendAll: use publish");
    }

    @Override
    public CompletableFuture<Long> appendAllAsync(final List<byte[]> commands)
    {
        throw new UnsupportedOperationException("a simulated log has no appendAllAsync: use publishAsync");
    }

    @Override
    public CompletableFuture<LogProducer> openProducer(final String name, final ProducerOptions options)
    {
        throw new UnsupportedOperationException("a simulated log has no producers");
    }

    @Override
    public void close()
    {
        // Nothing to do: as with a real named log, the connection is closed with its process.
    }
}
