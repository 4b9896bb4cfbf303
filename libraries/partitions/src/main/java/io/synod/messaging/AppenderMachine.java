// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import io.synod.LogPosition;
import io.synod.StateLimit;
import io.synod.messaging.codec.FieldReader;
import io.synod.support.FieldWriter;

/**
 * The state machine of an {@link AtomicAppender}'s log. A single APPEND checks and moves a batch's offsets, and puts
 * its commands into the outbox for delivery to the target logs. No two-phase commit is needed, because a target cannot
 * refuse a command. The leader's {@link AppenderLimit} may replace an APPEND with OUTBOX_FULL or FORBIDDEN.
 * <pre>
 *   APPEND       offsets, commands -&gt; DONE, log id, (target, last number)* | CONFLICT | BUSY, target | INVALID, text
 *   OUTBOX_FULL                    -&gt; BUSY, empty target
 *   FORBIDDEN    text              -&gt; FORBIDDEN, text
 *   OFFSET       name; a query     -&gt; DONE, value
 *   AWAIT_SPACE  target; a query   -&gt; DONE, once a batch for that target may no longer be BUSY
 * </pre>
 */
final class AppenderMachine implements MessagingMachine
{
    static final String KIND = "atomic-appender";

    static final int APPEND = 1;
    static final int OFFSET = 2;
    static final int AWAIT_SPACE = 3;
    static final int OUTBOX_FULL = 4;
    /** Used both as a command and as the reply to that command. */
    static final int FORBIDDEN = 5;

    static final int DONE = 1;
    static final int CONFLICT = 2;
    static final int BUSY = 3;
    static final int INVALID = 4;

    /** The maximum number of offsets and targets. It is limited because they are never removed. */
    private static final int MAX_NAMES = 16_384;
    private static final int FORMAT = 1;
    /** The approximate heap size of an offset, or of a target with its empty queue. */
    private static final int NAME_BYTES = 256;

    private final int logId;
    private final OutboxState outbox;
    private final AppenderLimit limit;
    private final Map<String, Long> offsets = new TreeMap<>();
    /** The number of the last message to each target. */
    private final Map<String, Long> sent = new TreeMap<>();

    AppenderMachine(final int logId, final OutboxState outbox)
    {
        this.logId = logId;
        this.outbox = outbox;
        limit = new AppenderLimit(outbox::bytes);
    }

    @Override
    public void onCommand(final Command command, final Reply reply)
    {
        if (command.length() == 1 && command.buffer().getByte(command.offset()) == OUTBOX_FULL)
        {
            Envelope.send(new FieldWriter().writeByte(BUSY).writeText(""), reply);
            return;
        }
        if (command.length() > 0 && command.length() <= Reply.MAX_LENGTH &&
            command.buffer().getByte(command.offset()) == FORBIDDEN)
        {
            reply.reply(command.buffer(), command.offset(), command.length());
            return;
        }
        final AtomicBatch batch;
        try
        {
            batch = AtomicBatch.read(new FieldReader(command.buffer(), command.offset(), command.length()));
        }
        catch (final IllegalArgumentException ex)
        {
            Envelope.send(new FieldWriter().writeByte(INVALID).writeText(ex.getMessage()), reply);
            return;
        }
        Envelope.send(apply(batch), reply);
        countHeap();
    }

    private void countHeap()
    {
        limit.share().onUsed((long)NAME_BYTES * (offsets.size() + sent.size()));
    }

    @Override
    public StateLimit limit()
    {
        return limit;
    }

    private FieldWriter apply(final AtomicBatch batch)
    {
        final Set<String> targets = new TreeSet<>();
        batch.appends.forEach(append -> targets.add(append.log()));
        if (!batch.moves.entrySet().stream().allMatch(move -> offsetOf(move.getKey()) == move.getValue().expected()))
        {
            return new FieldWriter().writeByte(CONFLICT);
        }
        if (wouldOverflow(offsets, batch.moves.keySet()) || wouldOverflow(sent, targets))
        {
            return new FieldWriter().writeByte(INVALID)
                .writeText("an appender can have " + MAX_NAMES + " offsets and as many targets: use another appender");
        }
        // Reject the batch if a target's queue is full, or during a ConsistentCut for a backup. During a cut, the batch
        // could move an offset beyond the backed-up end of the log that the offset refers to.
        final String full = targets.stream().filter(target -> !outbox.hasRoom(target)).findFirst().orElse("");
        if (outbox.isPaused() || !full.isEmpty())
        {
            return new FieldWriter().writeByte(BUSY).writeText(full);
        }
        batch.moves.forEach((name, move) -> offsets.put(name, move.next()));
        for (final AtomicBatch.Append append : batch.appends)
        {
            outbox.send(append.log(), append.command());
            sent.put(append.log(), outbox.lastNumber(append.log()));
        }
        return new FieldWriter().writeByte(DONE).writeInt(logId)
            .writeAll(targets, (target, to) -> to.writeText(target).writeLong(sent.get(target)));
    }

    private static boolean wouldOverflow(final Map<String, Long> known, final Set<String> names)
    {
        return known.size() + names.stream().filter(name -> !known.containsKey(name)).count() > MAX_NAMES;
    }

    /** Returns, by name, the offsets that were stored as a {@link LogPosition}, and not as a plain number. */
    Map<String, LogPosition> positions()
    {
        final Map<String, LogPosition> positions = new TreeMap<>();
        offsets.forEach((name, sequence) ->
        {
            final List<String> names = StoredPosition.namesOf(name);
            if (sequence > 0 && offsets.containsKey(names.get(2)))
            {
                positions.put(name,
                    new StoredPosition(sequence, offsetOf(names.get(1)), offsetOf(names.get(2))).toPosition(name));
            }
        });
        return positions;
    }

    private long offsetOf(final String name)
    {
        return offsets.getOrDefault(name, 0L);
    }

    @Override
    public void onQuery(final Query query, final Reply reply)
    {
        final FieldReader in = new FieldReader(query.buffer(), query.offset(), query.length());
        final int kind = in.readByte();
        final String name = in.readText();
        if (kind == OFFSET)
        {
            Envelope.send(new FieldWriter().writeByte(DONE).writeLong(offsetOf(name)), reply);
        }
        else if (!outbox.isPaused() && outbox.hasRoom(name) && !limit.isFull() || !query.waitForChange())
        {
            Envelope.send(new FieldWriter().writeByte(DONE), reply);
        }
    }

    @Override
    public void onMessage(final String sender, final byte[] message, final long timeNs)
    {
        // An appender only sends.
    }

    @Override
    public boolean needsTrialRestore()
    {
        return false;
    }

    @Override
    public Snapshot snapshot()
    {
        return new FieldWriter().writeByte(FORMAT).writeAll(offsets.entrySet(), AppenderMachine::write)
            .writeAll(sent.entrySet(), AppenderMachine::write)::writeTo;
    }

    private static void write(final Map.Entry<String, Long> entry, final FieldWriter out)
    {
        out.writeText(entry.getKey()).writeLong(entry.getValue());
    }

    @Override
    public void restore(final InputStream stream) throws IOException
    {
        final FieldReader in = FieldReader.readFrom(stream);
        if (in.readByte() != FORMAT)
        {
            throw new IOException("the snapshot of an atomic appender is from a newer release");
        }
        in.readMap(offsets, FieldReader::readText, FieldReader::readLong);
        in.readMap(sent, FieldReader::readText, FieldReader::readLong);
        countHeap();
    }
}
