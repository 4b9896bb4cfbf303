// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import io.synod.DeadLetter;
import io.synod.LogProducer;
import io.synod.OrderedLog;
import io.synod.ProducerOptions;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.support.BackgroundLog;
import io.synod.support.Causes;

/**
 * Stores one dead letter once, however often it is sent. The letter is the only command of a {@link LogProducer} that
 * is named after its record and its reader. The log forgets that name when the reader has committed a later position.
 * <p>
 * One producer for all letters of a reader would not do: after a crash, other records may fail than before, and the log
 * would take their letters for duplicates.
 */
record DeadLetterProducer(OrderedLog log, DeadLetter letter, ProducerOptions options)
{
    private static final ProducerOptions FORGETTING = ProducerOptions.defaults().withExpiry(Duration.ofMillis(1));

    /** Returns the sequence of the letter, which is that of the original for a repetition. */
    CompletableFuture<Long> append(final byte[] command)
    {
        if (letter.group().isEmpty())
        {
            // Such a reader has no position, so it reads a record again only on purpose.
            return log.appendAsync(command);
        }
        final CompletableFuture<LogProducer> opened =
            CompletableFuture.completedFuture(name()).thenCompose(name -> log.openProducer(name, options));
        return opened.handle((producer, ex) -> ex)
            .thenCompose(ex -> ex == null ? append(opened.join(), command) : appendPlainly(command, ex));
    }

    /** The time distinguishes the record from one with the same sequence in a restored or recreated log. */
    private String name()
    {
        final String identity = String.join("\n", letter.source(), Integer.toString(letter.partition().orElse(-1)),
            letter.group().orElseThrow(), Long.toString(letter.sequence()), letter.time().toString());
        return "dead-letter/" + UUID.nameUUIDFromBytes(identity.getBytes(StandardCharsets.UTF_8));
    }

    private CompletableFuture<Long> append(final LogProducer producer, final byte[] command)
    {
        letter.releaseWith(releaseOf(log, producer.name()));
        return CompletableFuture.completedFuture(List.of(command))
            .thenCompose(commands -> producer.appendAllAsync(1, commands))
            .whenComplete((sequence, ex) -> producer.close())
            .exceptionallyCompose(ex -> CompletableFuture.failedFuture(retriable(ex)));
    }

    /** Static, so that the action does not retain the letter. */
    private static Supplier<CompletableFuture<?>> releaseOf(final OrderedLog log, final String name)
    {
        return () -> log.openProducer(name, FORGETTING).thenAccept(LogProducer::close);
    }

    /** The partition's previous owner may still be sending the same letter. The next attempt finds out. */
    private static Throwable retriable(final Throwable failure)
    {
        final Reason reason = Causes.reasonOf(failure);
        return reason == Reason.PRODUCER_FENCED || reason == Reason.PRODUCER_EXPIRED ?
            new SynodException(Reason.UNKNOWN_OUTCOME, "another reader sends the same dead letter", failure) : failure;
    }

    /**
     * Falls back to an ordinary append if waiting cannot yield a producer. If the name belongs to the credentials of
     * the previous reader, this one cannot learn whether the letter was stored, and must not lose it.
     */
    private CompletableFuture<Long> appendPlainly(final byte[] command, final Throwable failure)
    {
        final Reason reason = Causes.reasonOf(failure);
        if (reason == Reason.LIMIT_REACHED)
        {
            return CompletableFuture.failedFuture(new SynodException(Reason.BACK_PRESSURED, "the log '" +
                log.logName() + "' has no free producer name until other readers commit their positions", failure));
        }
        if (reason != Reason.NOT_PERMITTED && reason != Reason.UNSUPPORTED &&
            !(Causes.unwrapAll(failure) instanceof UnsupportedOperationException))
        {
            return CompletableFuture.failedFuture(failure);
        }
        return log.appendAsync(command).thenApply(sequence ->
        {
            BackgroundLog.warn("the log '" + log.logName() + "' cannot detect a repetition of " + letter + ": " +
                Causes.unwrapAll(failure).getMessage());
            return sequence;
        });
    }
}
