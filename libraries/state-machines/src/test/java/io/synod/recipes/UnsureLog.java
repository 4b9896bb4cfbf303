// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntPredicate;

import io.synod.Appender;
import io.synod.CommandHandler;
import io.synod.Consistency;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.UnknownOutcomeException;
import io.synod.testkit.PartialLog;

/** A log whose session ends, and whose queries wait, when a test says so. */
final class UnsureLog extends PartialLog
{
    /** What is lost with the session, so that its outcome is unknown. */
    enum Loss
    {
        COMMAND,
        ANSWER
    }

    /** First byte of a transaction, and of a query for changes. */
    static final int TXN = 4;
    static final int CHANGES = 32;
    /** First byte of a command that begins a lease. */
    static final int GRANT = 17;
    /** Where the answer to a query for changes says how many there are. */
    private static final int COUNT_OFFSET = 17;

    private final OrderedLog log;
    private final AtomicReference<Loss> next = new AtomicReference<>();
    private volatile IntPredicate isHeldBack = kind -> false;
    private volatile int lateKind;
    private volatile int lostKind;
    private volatile CompletableFuture<Void> released = new CompletableFuture<>();
    private volatile CompletableFuture<Void> heldOne = new CompletableFuture<>();
    private final AtomicInteger news = new AtomicInteger();
    private final AtomicBoolean isInterrupted = new AtomicBoolean();

    UnsureLog(final OrderedLog log)
    {
        this.log = log;
    }

    /** For the next transaction. */
    void lose(final Loss loss)
    {
        lose(loss, TXN);
    }

    /** For the next command of a kind. */
    void lose(final Loss loss, final int kind)
    {
        lostKind = kind;
        next.set(loss);
    }

    /** For the next transaction: its thread is interrupted while it waits for room. */
    void interrupt()
    {
        isInterrupted.set(true);
    }

    /** Lets some queries wait from now on, by their first byte. */
    void holdBack(final IntPredicate kinds)
    {
        isHeldBack = kinds;
    }

    /** Lets the answers to commands of a kind wait from now on. */
    void holdAnswers(final int kind)
    {
        lateKind = kind;
    }

    /** Done when a query or an answer waits. */
    CompletableFuture<Void> heldOne()
    {
        return heldOne;
    }

    /** How often somebody here has heard of changes. */
    int news()
    {
        return news.get();
    }

    void release()
    {
        isHeldBack = kind -> false;
        lateKind = 0;
        final CompletableFuture<Void> last = released;
        released = new CompletableFuture<>();
        heldOne = new CompletableFuture<>();
        last.complete(null);
    }

    @Override
    public CompletableFuture<byte[]> submit(final byte[] command) throws InterruptedException
    {
        if (command[0] == TXN && isInterrupted.getAndSet(false))
        {
            throw new InterruptedException("the test has interrupted it");
        }
        // Read first: after a concurrent release, the field holds a future that nobody completes.
        final CompletableFuture<Void> gate = released;
        if (command[0] == lateKind)
        {
            final CompletableFuture<byte[]> late = log.submit(command).thenCombine(gate, (bytes, nothing) -> bytes);
            heldOne.complete(null);
            return late;
        }
        final Loss loss = command[0] == lostKind ? next.getAndSet(null) : null;
        final CompletableFuture<byte[]> answer =
            loss == Loss.COMMAND ? CompletableFuture.completedFuture(null) : log.submit(command);
        return loss == null ? answer : answer.thenCompose(lost ->
            CompletableFuture.failedFuture(new UnknownOutcomeException("the test has lost the " + loss)));
    }

    @Override
    public CompletableFuture<byte[]> query(final byte[] query, final Consistency consistency)
        throws InterruptedException
    {
        final CompletableFuture<Void> gate = released;
        if (!isHeldBack.test(query[0]))
        {
            return log.query(query, consistency).thenApply(answer -> count(query, answer));
        }
        final CompletableFuture<byte[]> answer = gate.thenCompose(nothing -> ask(query, consistency));
        heldOne.complete(null);
        return answer;
    }

    private byte[] count(final byte[] query, final byte[] answer)
    {
        if (query[0] == CHANGES && answer[0] == 0 && ByteBuffer.wrap(answer, COUNT_OFFSET, 4).getInt() != 0)
        {
            news.incrementAndGet();
        }
        return answer;
    }

    private CompletableFuture<byte[]> ask(final byte[] query, final Consistency consistency)
    {
        try
        {
            return log.query(query, consistency);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            return CompletableFuture.failedFuture(ex);
        }
    }

    @Override
    public Appender newAppender()
    {
        return log.newAppender();
    }

    @Override
    public Subscription subscribe(final long fromSequence, final CommandHandler handler)
    {
        return log.subscribe(Start.sequence(fromSequence), handler);
    }

    @Override
    public CompletableFuture<Long> append(final byte[] command) throws InterruptedException
    {
        return log.append(command);
    }

    @Override
    public void close()
    {
        // The log belongs to the test.
    }
}
