// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

import io.synod.ReplicatedStateMachine;
import io.synod.StateLimit;
import io.synod.messaging.codec.FieldReader;
import io.synod.spi.ReservedProperties;
import io.synod.support.FieldWriter;

/**
 * The state machine of a log that an {@link AtomicAppender} appends to. After a failover, the appender's {@link
 * Courier} may deliver a command twice, or deliver a command whose predecessor was lost. Readers must skip such
 * commands. This machine records their sequences, so that a {@link TargetReader} can start anywhere in the log.
 */
final class TargetMachine implements ReplicatedStateMachine
{
    static final String KIND = ReservedProperties.TARGET_KIND;
    /** The log's property that names the only appender that may write to the log. */
    static final String APPENDER = "atomic.appender";
    /**
     * The property that marks a log restored under another name. No appender may write to such a log, but it keeps
     * {@link #APPENDER}, which is needed to replay its existing commands.
     */
    static final String DETACHED = "atomic.detached";

    private static final int FORMAT = 1;

    /** The number of the last command received, by the id of the appender's log. */
    final Map<Integer, Long> received = new TreeMap<>();

    private final String appender;
    /** The ranges of sequences that readers must skip, as a map from the first sequence to the last. */
    private final NavigableMap<Long, Long> dropped = new TreeMap<>();
    private final StateLimit limit = new MessagingLimit(null, () -> 0, () -> null);

    TargetMachine(final String appender)
    {
        this.appender = appender;
    }

    @Override
    public void onCommand(final Command command, final Reply reply)
    {
        final Batch delivery = Envelope.isEnvelope(command.buffer(), command.offset(), command.length()) ?
            Batch.readSingle(command.buffer(), command.offset(), command.length()) : null;
        if (delivery == null)
        {
            return;
        }
        if (!delivery.sender().equals(appender))
        {
            drop(command.sequence());
            refuse(reply);
            return;
        }
        final long last = received.getOrDefault(delivery.senderId(), 0L);
        if (!delivery.isNextAfter(last))
        {
            drop(command.sequence());
        }
        received.put(delivery.senderId(), delivery.advance(last));
        Envelope.send(Envelope.begin(Envelope.RESULT).writeLong(delivery.advance(last)), reply);
    }

    private void refuse(final Reply reply)
    {
        Envelope.send(
            Envelope.begin(Envelope.REFUSED).writeText("only the appender " + appender + " may write to it"), reply);
    }

    private void drop(final long sequence)
    {
        dropped.put(isValid(sequence - 1) ? sequence : dropped.lastKey(), sequence);
    }

    /** Returns false if readers must skip the command with this sequence. */
    boolean isValid(final long sequence)
    {
        final Map.Entry<Long, Long> run = dropped.floorEntry(sequence);
        return run == null || sequence > run.getValue();
    }

    @Override
    public void onQuery(final Query query, final Reply reply)
    {
        FieldReader.require(
            Envelope.isEnvelope(query.buffer(), query.offset(), query.length()), "this log has no state to query");
        final FieldReader in = Envelope.open(query.buffer(), query.offset(), query.length());
        final int kind = in.readByte();
        final long result;
        if (kind == Envelope.IS_VALID)
        {
            result = isValid(in.readLong()) ? 1 : 0;
        }
        else
        {
            result = received.getOrDefault(in.readInt(), 0L);
            if (kind == Envelope.RECEIVED && !in.readText().equals(appender))
            {
                refuse(reply);
                return;
            }
            if (kind == Envelope.ARRIVED && result < in.readLong() && query.waitForChange())
            {
                return;
            }
        }
        Envelope.send(Envelope.begin(Envelope.RESULT).writeLong(result), reply);
    }

    @Override
    public StateLimit limit()
    {
        return limit;
    }

    @Override
    public boolean needsTrialRestore()
    {
        return false;
    }

    @Override
    public Snapshot snapshot()
    {
        return new FieldWriter().writeByte(FORMAT)
            .writeAll(received.entrySet(), (entry, to) -> to.writeInt(entry.getKey()).writeLong(entry.getValue()))
            .writeAll(dropped.entrySet(), (run, to) -> to.writeLong(run.getKey()).writeLong(run.getValue()))::writeTo;
    }

    @Override
    public void restore(final InputStream stream) throws IOException
    {
        final FieldReader in = FieldReader.readFrom(stream);
        if (in.readByte() != FORMAT)
        {
            throw new IOException("the snapshot of a target of atomic appends is from a newer release");
        }
        in.readMap(received, FieldReader::readInt, FieldReader::readLong);
        in.readMap(dropped, FieldReader::readLong, FieldReader::readLong);
    }
}
