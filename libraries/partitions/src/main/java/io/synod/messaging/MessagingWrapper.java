// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;

import io.synod.MachineContext;
import io.synod.ReplicatedStateMachine;
import io.synod.StateLimit;
import io.synod.StateTable;
import io.synod.Versioned;
import io.synod.messaging.codec.FieldReader;
import io.synod.messaging.codec.MalformedException;
import io.synod.messaging.codec.PrefixedSnapshot;
import io.synod.support.FieldWriter;

/** Wraps a {@link MessagingMachine}: keeps its outbox, and passes each incoming message to it once and in order. */
final class MessagingWrapper implements ReplicatedStateMachine
{
    private static final int FORMAT = 1;
    private static final int MAX_SHORT_LENGTH = 2048;
    private static final int MAX_SHORT_MESSAGES = 8;

    final MessagingMachine machine;
    final OutboxState outbox = new OutboxState();
    /** The number of the last message applied, by the id of the sending log. Ids are never reused. */
    final Map<Integer, Long> received = new TreeMap<>();

    private final int logId;
    private final Courier courier;
    private final StateLimit limit;

    MessagingWrapper(
        final MachineContext context, final Function<? super OutboxState, ? extends MessagingMachine> factory)
    {
        if (!Messaging.hasOutbox(context.options()))
        {
            throw new IllegalArgumentException("log " + context.logName() + " lacks the property outbox=true, " +
                "which its state machine needs: drop it, and create it with Messaging.options");
        }
        logId = context.logId();
        machine = Objects.requireNonNull(factory.apply(outbox), "the factory returned null");
        courier = new Courier(context, outbox);
        limit = new MessagingLimit(machine.limit(), outbox::bytes, courier::alarm);
        context.onClose(courier::close);
    }

    @Override
    public void onStart(final Timers timers)
    {
        machine.onStart(timers);
    }

    @Override
    public void onCommand(final Command command, final Reply reply)
    {
        outbox.beginStep(command.timeNs());
        machine.onSequence(command.sequence());
        if (Envelope.isEnvelope(command.buffer(), command.offset(), command.length()))
        {
            final FieldReader in = Envelope.open(command.buffer(), command.offset(), command.length());
            Envelope.send(apply(in, command.timeNs()), reply);
        }
        else
        {
            machine.onCommand(command, reply);
        }
        endStep();
    }

    private FieldWriter apply(final FieldReader in, final long timeNs)
    {
        final LongSupplier step;
        try
        {
            step = decode(in, timeNs);
            in.end();
        }
        catch (final MalformedException ex)
        {
            return Envelope.begin(Envelope.REFUSED).writeText(ex.getMessage());
        }
        return Envelope.begin(Envelope.RESULT).writeLong(step.getAsLong());
    }

    /** Returns the action that applies a command. Decodes all of it first, so that a malformed one changes nothing. */
    private LongSupplier decode(final FieldReader in, final long timeNs)
    {
        final int kind = in.readByte();
        if (kind == Envelope.DELIVER)
        {
            final Batch batch = Batch.read(in);
            return () -> deliver(batch, timeNs);
        }
        if (kind == Envelope.ACKNOWLEDGE)
        {
            final int senderId = in.readInt();
            final List<Map.Entry<String, Long>> numbers =
                in.readAll(from -> Map.entry(from.readText(), from.readLong()));
            return () -> acknowledge(senderId, numbers);
        }
        if (kind == Envelope.PAUSE || kind == Envelope.RELEASE)
        {
            final long token = in.readLong();
            return () -> (kind == Envelope.PAUSE ? outbox.pause(token, timeNs) : outbox.release(token)) ? 1 : 0;
        }
        if (kind == Envelope.RENUMBER || kind == Envelope.INJECT)
        {
            return decodeRepair(kind, in, timeNs);
        }
        throw unknown(kind);
    }

    private LongSupplier decodeRepair(final int kind, final FieldReader in, final long timeNs)
    {
        final String other = in.readText();
        FieldReader.require(MessageOutbox.isName(other), "the name of a log is invalid");
        if (kind == Envelope.RENUMBER)
        {
            final long discardedThrough = in.readLong();
            final long last = in.readLong();
            FieldReader.require(last >= 0, "the number of a message is negative");
            return () -> outbox.renumber(other, discardedThrough, last);
        }
        final byte[] message = in.readBytes();
        return () ->
        {
            machine.onMessage(other, message, timeNs);
            return 0;
        };
    }

    private static MalformedException unknown(final int kind)
    {
        return new MalformedException(kind == Envelope.REFUSED ? MessagingLimit.REFUSAL :
            "a messaging request of kind " + kind + " is not known to this release");
    }

    private long deliver(final Batch batch, final long timeNs)
    {
        // Messages that the sender records as acknowledged count as received. The acknowledged number exceeds the
        // received one only if the sender's earlier messages went to a dropped log that had this log's name.
        long last = Math.max(received.getOrDefault(batch.senderId(), 0L), batch.acknowledged());
        long number = batch.firstNumber();
        for (final byte[] message : batch.messages())
        {
            if (number == last + 1)
            {
                last = number;
                machine.onMessage(batch.sender(), message, timeNs);
            }
            number++;
        }
        received.put(batch.senderId(), last);
        return last;
    }

    /** Applies an acknowledgement, unless it comes from the courier of a dropped log that had the same name. */
    private long acknowledge(final int senderId, final List<Map.Entry<String, Long>> numbers)
    {
        if (senderId == logId)
        {
            numbers.forEach(entry -> outbox.acknowledge(entry.getKey(), entry.getValue()));
        }
        return 0;
    }

    private void endStep()
    {
        if (outbox.endStep())
        {
            courier.wake();
        }
    }

    @Override
    public boolean isShort(final Command command)
    {
        if (!Envelope.isEnvelope(command.buffer(), command.offset(), command.length()))
        {
            return machine.isShort(command);
        }
        final FieldReader in = Envelope.open(command.buffer(), command.offset(), command.length());
        if (command.length() > MAX_SHORT_LENGTH || in.readByte() != Envelope.DELIVER)
        {
            return false;
        }
        final List<byte[]> messages = Batch.read(in).messages();
        return messages.size() <= MAX_SHORT_MESSAGES && messages.stream().allMatch(machine::isShortMessage);
    }

    @Override
    public void onTimer(final long timerId, final long timeNs)
    {
        outbox.beginStep(timeNs);
        machine.onTimer(timerId, timeNs);
        endStep();
    }

    @Override
    public void onRestored(final long timeNs)
    {
        outbox.beginStep(timeNs);
        outbox.endPause();
        machine.onRestored(timeNs);
        endStep();
    }

    @Override
    public boolean lacksDigest(final Command command)
    {
        return machine.lacksDigest(command);
    }

    @Override
    public void leafParts(final ObjLongConsumer<ReplicatedStateMachine> parts)
    {
        machine.leafParts(parts);
    }

    @Override
    public ReplicatedStateMachine leafOf(final Command command)
    {
        return Envelope.isEnvelope(command.buffer(), command.offset(), command.length()) ?
            this : machine.leafOf(command);
    }

    @Override
    public void versionParts(final ObjLongConsumer<Versioned> parts)
    {
        machine.versionParts(
            (code, key) -> parts.accept(Versioned.wrap(code, outbox::beginStep, this::endStep), key));
    }

    @Override
    public void onQuery(final Query query, final Reply reply)
    {
        if (!Envelope.isEnvelope(query.buffer(), query.offset(), query.length()))
        {
            machine.onQuery(query, reply);
            return;
        }
        Envelope.send(answer(Envelope.open(query.buffer(), query.offset(), query.length())), reply);
    }

    private FieldWriter answer(final FieldReader in)
    {
        try
        {
            final int kind = in.readByte();
            if (kind != Envelope.RECEIVED)
            {
                throw unknown(kind);
            }
            return Envelope.begin(Envelope.RESULT).writeLong(received.getOrDefault(in.readInt(), 0L));
        }
        catch (final MalformedException ex)
        {
            return Envelope.begin(Envelope.REFUSED).writeText(ex.getMessage());
        }
    }

    @Override
    public StateLimit limit()
    {
        return limit;
    }

    @Override
    public List<StateTable> tables()
    {
        return machine.tables();
    }

    @Override
    public long digest()
    {
        return machine.digest() ^ outbox.digest();
    }

    @Override
    public boolean needsTrialRestore()
    {
        return machine.needsTrialRestore();
    }

    @Override
    public Snapshot snapshot()
    {
        final FieldWriter own = new FieldWriter().writeByte(FORMAT)
            .writeAll(received.entrySet(), (entry, to) -> to.writeInt(entry.getKey()).writeLong(entry.getValue()));
        outbox.write(own);
        final Snapshot inner = machine.snapshot();
        return inner == null ? null : new PrefixedSnapshot(own, inner);
    }

    @Override
    public void restore(final InputStream in) throws IOException
    {
        final FieldReader own = FieldReader.readFrom(in);
        if (own.readByte() != FORMAT)
        {
            throw new IOException("the snapshot's outbox is from a newer release, or the log had no messaging");
        }
        own.readMap(received, FieldReader::readInt, FieldReader::readLong);
        outbox.read(own);
        machine.restore(in);
        courier.wake();
    }
}
