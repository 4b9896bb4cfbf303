// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

import io.synod.Consistency;
import io.synod.LogOptions;
import io.synod.MachineKind;
import io.synod.NamedLogs;
import io.synod.messaging.codec.FieldReader;
import io.synod.support.FieldWriter;

/**
 * Sends numbered messages to the log that a command names, and expects those of each sender in order. It answers every
 * third message. A query returns how many messages it has sent to a log, and how many it has received from it.
 */
final class Relay implements MessagingMachine
{
    static final MachineKind KIND = Messaging.kind("relay", (context, outbox) -> new Relay(outbox));
    static final LogOptions OPTIONS = Messaging.options(KIND.name());

    private final MessageOutbox outbox;
    private final Map<String, long[]> counts = new TreeMap<>();

    Relay(final MessageOutbox outbox)
    {
        this.outbox = outbox;
    }

    static byte[] send(final String target, final int padding)
    {
        return new FieldWriter().writeText(target).writeInt(padding).toBytes();
    }

    private long[] countsOf(final String log)
    {
        return counts.computeIfAbsent(log, key -> new long[2]);
    }

    @Override
    public void onCommand(final Command command, final Reply reply)
    {
        final FieldReader in = new FieldReader(command.buffer(), command.offset(), command.length());
        final String target = in.readText();
        final boolean isSent = outbox.offer(target, message(countsOf(target)[0] + 1, in.readInt()));
        countsOf(target)[0] += isSent ? 1 : 0;
        reply.reply(new FieldWriter().writeBoolean(isSent).buffer(), 0, 1);
    }

    private static byte[] message(final long number, final int padding)
    {
        return new FieldWriter().writeLong(number).writeBytes(new byte[padding]).toBytes();
    }

    @Override
    public void onMessage(final String sender, final byte[] message, final long timeNs)
    {
        final long number = new FieldReader(message).readLong();
        if (number != ++countsOf(sender)[1])
        {
            throw new AssertionError("message " + number + " of " + sender + " came in place " + countsOf(sender)[1]);
        }
        if (number % 3 == 0)
        {
            outbox.send(sender, message(++countsOf(sender)[0], 0));
        }
    }

    @Override
    public void onQuery(final Query query, final Reply reply)
    {
        final long[] found =
            counts.getOrDefault(query.buffer().getStringWithoutLengthUtf8(query.offset(), query.length()), new long[2]);
        reply.reply(new FieldWriter().writeLong(found[0]).writeLong(found[1]).buffer(), 0, 2 * Long.BYTES);
    }

    /** Returns the number of messages that a log has sent to another, and the number that it has received from it. */
    static CompletableFuture<List<Long>> counts(final NamedLogs logs, final String log, final String other)
    {
        try
        {
            return logs.log(log).query(other.getBytes(StandardCharsets.UTF_8), Consistency.LINEARIZABLE)
                .thenApply(FieldReader::new).thenApply(in -> List.of(in.readLong(), in.readLong()));
        }
        catch (final InterruptedException ex)
        {
            throw new AssertionError(ex);
        }
    }

    @Override
    public Snapshot snapshot()
    {
        return new FieldWriter().writeAll(counts.entrySet(),
            (entry, out) -> out.writeText(entry.getKey()).writeLong(entry.getValue()[0]).writeLong(entry.getValue()[1]))
            ::writeTo;
    }

    @Override
    public void restore(final InputStream in) throws IOException
    {
        counts.clear();
        FieldReader.readFrom(in)
            .readAll(from -> Map.entry(from.readText(), new long[]{from.readLong(), from.readLong()}))
            .forEach(entry -> counts.put(entry.getKey(), entry.getValue()));
    }
}
