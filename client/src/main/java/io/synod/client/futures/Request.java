// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

import org.agrona.DirectBuffer;

import io.synod.Append;
import io.synod.Consistency;
import io.synod.OrderedLog;
import io.synod.ReplicatedStateMachine;
import io.synod.client.TaggedCommands;
import io.synod.client.loop.RemoteClient;
import io.synod.protocol.CommandList;
import io.synod.support.AppendPart;

/**
 * A command, an atomic append or a query, for a {@link RequestQueue}.
 *
 * @param <T> the type of the result.
 */
public sealed class Request<T>
{
    /** The {@link #countedLength} of a request that has its outcome, or whose caller limits its memory. */
    static final int UNCOUNTED = -1;

    /** The number of a command that has no producer. */
    private static final long NO_NUMBER = 0;
    /** Longer requests are not copied, because they are rejected under any configuration. */
    private static final long MAX_LENGTH = RemoteClient.MAX_BYTES;

    /** A {@link CommandList} if {@link #count} is above 1, and otherwise the command or query. */
    byte[] bytes;
    int count = 1;
    /** Whether {@link #bytes} is a list from {@link TaggedCommands}. */
    boolean isTagged;
    /** The number that the producer gave to the first command. */
    long number = NO_NUMBER;
    /** Null for commands. */
    Consistency consistency;
    private boolean isCounted = true;
    /** Set when the request is queued. */
    AppendFuture<T> future;
    final Outcome<T> outcome;
    /** Whether Synod itself sends this command, and repeats it if necessary. */
    private boolean isUpkeep;
    /** This and the next field belong to the {@link CommandLedger}. Null if that does not record the request. */
    CommandLedger.Series series;
    long ordinal;

    /** A request that is too long for any cluster. It has no bytes, and is never queued. */
    private static final class TooLong<T> extends Request<T>
    {
        private final TooLongException failure;

        private TooLong(final Outcome<T> outcome, final String message)
        {
            super(outcome);
            failure = new TooLongException(message);
        }
    }

    private Request(final Outcome<T> outcome)
    {
        this.outcome = outcome;
    }

    /** Copies a command. */
    public static <T> Request<T> command(final byte[] command, final Outcome<T> outcome)
    {
        Objects.requireNonNull(command, "command must not be null");
        final Request<T> request = new Request<>(outcome);
        request.bytes = command.length > MAX_LENGTH ? command : command.clone();
        return request;
    }

    /** Copies a query. */
    public static <T> Request<T> query(final byte[] query, final Consistency consistency, final Outcome<T> outcome)
    {
        Objects.requireNonNull(consistency, "consistency must not be null");
        if (query.length > ReplicatedStateMachine.Query.MAX_LENGTH)
        {
            return new TooLong<>(outcome, "a query of " + query.length + " bytes is longer than " +
                ReplicatedStateMachine.Query.MAX_LENGTH + ": shorten it, or submit it as a command");
        }
        final Request<T> request = command(query, outcome);
        request.consistency = consistency;
        return request;
    }

    /** Copies the commands of an atomic append. The result is the sequence of the first command. */
    public static Request<Long> atomic(final List<byte[]> commands)
    {
        return atomic(commands, OrderedLog.MAX_ATOMIC_COMMANDS);
    }

    static Request<Long> atomic(final List<byte[]> commands, final int maxCommands)
    {
        if (Objects.requireNonNull(commands, "commands must not be null").isEmpty())
        {
            throw new IllegalArgumentException("an atomic append needs at least one command");
        }
        long length = 0;
        for (final byte[] command : commands)
        {
            length += Objects.requireNonNull(command, "a command must not be null").length;
        }
        if (commands.size() > maxCommands || length > MAX_LENGTH)
        {
            return new TooLong<>(Outcome.SEQUENCE, "an atomic append of " + commands.size() + " commands and " +
                length + " bytes exceeds " + maxCommands + " commands or limits.maxCommandLength: split it");
        }
        final Request<Long> request = new Request<>(Outcome.SEQUENCE);
        request.count = commands.size();
        request.bytes = request.count == 1 ?
            commands.get(0).clone() : CommandList.of(commands.toArray(byte[][]::new)).byteArray();
        return request;
    }

    /** Encodes commands with subjects or conditions. The result is the sequence of the first. */
    public static Request<Long> tagged(final Append append)
    {
        final int count = Objects.requireNonNull(append, "append must not be null").parts().size();
        if (append.parts().stream().allMatch(AppendPart::isPlain))
        {
            // Without tags, the commands may be as long as any other.
            return atomic(append.parts().stream().map(AppendPart::command).toList());
        }
        final long length = TaggedCommands.lengthOf(append);
        if (count == 1 && length > MAX_LENGTH)
        {
            return new TooLong<>(Outcome.SEQUENCE, "a command of " + length + " bytes, with its subject, exceeds " +
                "limits.maxCommandLength: split it");
        }
        if (count > OrderedLog.MAX_ATOMIC_COMMANDS || length > MAX_LENGTH)
        {
            return new TooLong<>(Outcome.SEQUENCE, "an append of " + count + " commands and " + length +
                " bytes exceeds " + OrderedLog.MAX_ATOMIC_COMMANDS + " commands or limits.maxCommandLength: split it");
        }
        final Request<Long> request = new Request<>(Outcome.SEQUENCE);
        request.count = count;
        request.isTagged = true;
        request.bytes = TaggedCommands.of(append).byteArray();
        return request;
    }

    public boolean isTooLong()
    {
        return this instanceof TooLong<T>;
    }

    /** The failure of a request that {@link #isTooLong}. */
    TooLongException tooLong()
    {
        return ((TooLong<T>)this).failure;
    }

    /** The failed future of a request that {@link #isTooLong}. */
    public CompletableFuture<T> rejection()
    {
        return CompletableFuture.failedFuture(tooLong());
    }

    Request<T> numbered(final long firstNumber)
    {
        number = firstNumber;
        return this;
    }

    boolean isNumbered()
    {
        return number != NO_NUMBER;
    }

    /** Marks a command of Synod itself. Its failure affects no other command, and {@code close} ignores it. */
    public Request<T> asUpkeep()
    {
        isUpkeep = true;
        return this;
    }

    boolean isApplicationsCommand()
    {
        return consistency == null && !isUpkeep;
    }

    Request<T> uncounted()
    {
        isCounted = false;
        return this;
    }

    /** The bytes that count toward the limit of the queue, or {@link #UNCOUNTED}. */
    int countedLength()
    {
        return isCounted ? bytes.length : UNCOUNTED;
    }

    /** Returns the request id, or a code of {@link io.synod.Appender}. {@code buffer} wraps the {@link #bytes}. */
    long send(final RemoteClient client, final DirectBuffer buffer)
    {
        if (consistency != null)
        {
            return client.ask(buffer, consistency);
        }
        if (isTagged)
        {
            return client.core().offerTagged(buffer, bytes.length, count, false);
        }
        if (count > 1 || isNumbered())
        {
            return client.offerAll(number, buffer, count);
        }
        return outcome.isAppend() ?
            client.core().offer(buffer, 0, bytes.length) : client.core().submit(buffer, 0, bytes.length);
    }

    void onAck(final long sequence)
    {
        future.settle(outcome.ofAck().apply(sequence), null);
    }

    /** Settles the future, which has no continuation. {@code failure} is null if there is an answer. */
    void onAnswer(final byte[] answer, final Throwable failure)
    {
        future.settle(outcome.ofAnswer() == null ? null : outcome.ofAnswer().apply(answer), outcome.converted(failure));
    }
}
