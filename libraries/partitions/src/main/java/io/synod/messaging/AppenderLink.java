// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

import io.synod.Consistency;
import io.synod.LogInfo;
import io.synod.NamedLogs;
import io.synod.OrderedLog;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.failure.SynodFailure;
import io.synod.messaging.codec.FieldReader;
import io.synod.node.FutureLog;
import io.synod.support.FieldWriter;

/**
 * Sends a client's requests to an {@link AtomicAppender}'s log. The link survives a restore, because the log keeps its
 * id. It fails if the log was dropped and created again, because the new log's offsets would silently start at 0.
 */
final class AppenderLink
{
    /** One restore can fail two handles: the second if it is opened before the main log's client has noticed. */
    private static final int RETRIES = 2;

    private final NamedLogs logs;
    private final LogInfo info;
    /** The appender's log; null after a drop or a restore. */
    private volatile OrderedLog log;

    AppenderLink(final NamedLogs logs, final LogInfo info, final OrderedLog log)
    {
        this.logs = logs;
        this.info = info;
        this.log = log;
    }

    /** Treats a task of several requests as one command of the log, which {@code close} waits for. */
    <T> CompletableFuture<T> track(final Supplier<CompletableFuture<T>> task)
    {
        final OrderedLog known = log;
        return known == null ? task.get() : FutureLog.trackerOf(known).track(task);
    }

    /** Sends a request, and retries it if a drop or a restore has kept it from taking effect. */
    <T> CompletableFuture<T> send(final Function<OrderedLog, CompletableFuture<T>> request)
    {
        return send(request, RETRIES);
    }

    private <T> CompletableFuture<T> send(final Function<OrderedLog, CompletableFuture<T>> request, final int retries)
    {
        final OrderedLog known = log;
        final CompletableFuture<OrderedLog> open = known == null ? reopen() : CompletableFuture.completedFuture(known);
        return open.thenCompose(request).exceptionallyCompose(thrown ->
        {
            final Optional<SynodFailure> lost = SynodException.failureOf(thrown).filter(failure ->
                failure.reason() == Reason.CLUSTER_REPLACED || failure.reason() == Reason.NO_SUCH_LOG);
            if (lost.isPresent())
            {
                log = null;
            }
            return retries > 0 && lost.filter(SynodFailure::isRetrySafe).isPresent() ? send(request, retries - 1) :
                CompletableFuture.failedFuture(thrown);
        });
    }

    private CompletableFuture<OrderedLog> reopen()
    {
        return openSame(logs, info.name(), info.id(), "the log of the appender " + info.name() + " was dropped or " +
            "lost in a restore, and so were its offsets: call AtomicAppender.open to start without them")
            .thenApply(found ->
            {
                log = found;
                return found;
            });
    }

    /** Opens a log. Fails with the given message if no log has the name, or if the log has another id. */
    static CompletableFuture<OrderedLog> openSame(
        final NamedLogs logs, final String name, final int id, final String otherwise)
    {
        // Look the log up after opening it, to also detect a log that is replaced during this call.
        final CompletableFuture<OrderedLog> opened =
            CompletableFuture.completedFuture(name).thenCompose(logs::logAsync);
        return opened.handle((found, thrown) -> name).thenCompose(logs::find).thenCompose(found ->
            found.filter(now -> now.id() == id).isPresent() ? opened :
            CompletableFuture.failedFuture(new SynodException(Reason.NO_SUCH_LOG, otherwise)));
    }

    CompletableFuture<Long> offset(final String name)
    {
        return send(to -> ask(to, AppenderMachine.OFFSET, name)).thenApply(FieldReader::readLong);
    }

    CompletableFuture<?> awaitSpace(final String target)
    {
        return send(to -> ask(to, AppenderMachine.AWAIT_SPACE, target));
    }

    static CompletableFuture<FieldReader> ask(final OrderedLog appender, final int kind, final String subject)
    {
        return appender.queryAsync(
            new FieldWriter().writeByte(kind).writeText(subject).toBytes(), Consistency.LINEARIZABLE)
            .thenApply(bytes ->
            {
                final FieldReader reply = new FieldReader(bytes);
                FieldReader.require(reply.readByte() == AppenderMachine.DONE, "the log is not an atomic appender");
                return reply;
            });
    }
}
