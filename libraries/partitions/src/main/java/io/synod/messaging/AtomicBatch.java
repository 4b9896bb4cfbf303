// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.synod.LogPosition;
import io.synod.messaging.codec.FieldReader;
import io.synod.support.FieldWriter;

/** The commands and offset changes of one {@link AtomicAppender#append}. It is not thread-safe. */
public final class AtomicBatch
{
    /** The maximum total length of a batch's commands and names: 512 KiB. */
    public static final int MAX_LENGTH = MessageOutbox.MAX_MESSAGE_LENGTH;

    private static final int MAX_OFFSET_NAME_LENGTH = 255;
    /** The bytes allowed for the lengths and numbers that are stored with a command or an offset. */
    private static final int OVERHEAD = 24;

    @SuppressWarnings("ArrayRecordComponent")
    record Append(String log, byte[] command)
    {
    }

    record Move(long expected, long next)
    {
    }

    final List<Append> appends = new ArrayList<>();
    final Map<String, Move> moves = new LinkedHashMap<>();
    /** The expected sequence of each position that was given as a bare sequence, by offset name. */
    final Map<String, Long> bareSequences = new LinkedHashMap<>();
    private long length;

    /** Creates an empty batch. */
    public AtomicBatch()
    {
    }

    /**
     * Adds a command. The commands for one log keep their order. For a topic, pass the log and the command that
     * {@code Producer.encode} returns.
     *
     * @param log     the name of a log that was created with {@link AtomicAppender#targetOptions}.
     * @param command the command, which is copied.
     * @return this batch.
     * @throws IllegalArgumentException if the name is invalid, or the batch would exceed {@link #MAX_LENGTH}.
     */
    public AtomicBatch add(final String log, final byte[] command)
    {
        if (!MessageOutbox.isName(Objects.requireNonNull(log, "log must not be null")))
        {
            throw new IllegalArgumentException("the target of a command must be a valid name for a log");
        }
        grow((long)log.length() + command.length);
        appends.add(new Append(log, command.clone()));
        return this;
    }

    /**
     * Moves an offset that the appender stores, and makes the whole batch conditional on the offset's present value. A
     * consumer that appends its results together with its offset processes each record exactly once, even if it has
     * stalled and another consumer has taken over. For a position in a log or topic, use {@link #moveOffset(String,
     * LogPosition, LogPosition)}: a bare sequence number cannot reveal that its log was replaced.
     *
     * @param name     1 to 255 printable ASCII characters, such as a group, a topic and a partition.
     * @param expected the offset's present value; 0 if it has never been moved.
     * @param next     its new value.
     * @return this batch.
     * @throws IllegalArgumentException if the name is invalid or already in this batch, or the batch is full.
     */
    public AtomicBatch moveOffset(final String name, final long expected, final long next)
    {
        checkOffsetName(name);
        checkUnmoved(name);
        grow(name.length());
        moves.put(name, new Move(expected, next));
        return this;
    }

    /**
     * Like {@link #moveOffset(String, long, long)}, for a position that identifies its log. Seeking to such a position
     * fails if the log was replaced, or has lost commands in a restore. A position counts as three of the appender's
     * 16,384 offsets. Its sequence is also the value of {@link AtomicAppender#offset}.
     *
     * @param name     1 to 255 printable ASCII characters, such as a group, a topic and a partition.
     * @param expected what {@link AtomicAppender#position} has returned, or the {@code next} of the last batch. If it
     *                 is a bare sequence, only the sequence is compared.
     * @param next     the new position, such as {@code TopicRecord.logPosition()}.
     * @return this batch.
     * @throws IllegalArgumentException if the name is invalid or already in this batch, or the batch is full.
     */
    public AtomicBatch moveOffset(final String name, final LogPosition expected, final LogPosition next)
    {
        checkOffsetName(name);
        final List<String> names = StoredPosition.namesOf(name);
        final List<Long> from =
            StoredPosition.of(Objects.requireNonNull(expected, "expected must not be null")).values();
        final List<Long> to = StoredPosition.of(Objects.requireNonNull(next, "next must not be null")).values();
        names.forEach(this::checkUnmoved);
        grow(String.join("", names).length() + (names.size() - 1L) * OVERHEAD);
        for (int i = 0; i < names.size(); i++)
        {
            moves.put(names.get(i), new Move(from.get(i), to.get(i)));
        }
        if (expected.equals(LogPosition.ofSequence(expected.nextSequence())))
        {
            bareSequences.put(name, expected.nextSequence());
        }
        return this;
    }

    /**
     * Completes an expected position that was given as a bare sequence. If that sequence matches the stored one, the
     * batch expects the stored log id and time too, so that only the sequence decides. An offset that was never moved
     * is at sequence 1.
     */
    void expect(final String name, final StoredPosition stored)
    {
        if (Math.max(1, stored.sequence()) == bareSequences.get(name) && stored.sequence() >= 0)
        {
            final List<String> names = StoredPosition.namesOf(name);
            for (int i = 0; i < names.size(); i++)
            {
                moves.put(names.get(i), new Move(stored.values().get(i), moves.get(names.get(i)).next()));
            }
        }
    }

    AtomicBatch copy()
    {
        final AtomicBatch copy = new AtomicBatch();
        copy.appends.addAll(appends);
        copy.moves.putAll(moves);
        copy.bareSequences.putAll(bareSequences);
        copy.length = length;
        return copy;
    }

    private void checkUnmoved(final String name)
    {
        if (moves.containsKey(name))
        {
            throw new IllegalArgumentException("the batch already moves the offset " + name);
        }
    }

    static void checkOffsetName(final String name)
    {
        if (name.isEmpty() || name.length() > MAX_OFFSET_NAME_LENGTH || name.chars().anyMatch(c -> c < ' ' || c > '~'))
        {
            throw new IllegalArgumentException("the name of an offset must be 1 to 255 printable ASCII characters");
        }
    }

    private void grow(final long bytes)
    {
        if (length + OVERHEAD + bytes > MAX_LENGTH)
        {
            throw new IllegalArgumentException(
                "an atomic batch may have " + MAX_LENGTH + " bytes (AtomicBatch.MAX_LENGTH): use several batches");
        }
        length += OVERHEAD + bytes;
    }

    List<String> targets()
    {
        return appends.stream().map(Append::log).distinct().toList();
    }

    byte[] toBytes()
    {
        return new FieldWriter()
            .writeByte(AppenderMachine.APPEND)
            .writeAll(moves.entrySet(), (move, to) ->
                to.writeText(move.getKey()).writeLong(move.getValue().expected()).writeLong(move.getValue().next()))
            .writeAll(appends, (append, to) -> to.writeText(append.log()).writeBytes(append.command()))
            .toBytes();
    }

    /** Decodes a batch. Throws {@link IllegalArgumentException} for anything that {@link #toBytes} cannot write. */
    static AtomicBatch read(final FieldReader in)
    {
        FieldReader.require(in.readByte() == AppenderMachine.APPEND, "the command is not an atomic batch");
        final AtomicBatch batch = new AtomicBatch();
        in.readAll(from -> batch.moveOffset(from.readText(), from.readLong(), from.readLong()));
        in.readAll(from -> batch.add(from.readText(), from.readBytes()));
        in.end();
        return batch;
    }
}
