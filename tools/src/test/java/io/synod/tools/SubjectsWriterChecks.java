// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

import io.synod.Append;
import io.synod.Codec;
import io.synod.ConflictException;
import io.synod.Listener;
import io.synod.Message;
import io.synod.NamedLogs;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.services.Adapter;
import io.synod.services.Adapters;
import io.synod.services.Command;
import io.synod.services.Query;
import io.synod.services.ServiceClient;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Adds one more number to each log of {@code released/SubjectsWriter.java}, and checks all that the log has. */
final class SubjectsWriterChecks
{
    private static final int NEXT = 21;

    interface Booking<T>
    {
        @Command
        boolean reserve(T seat);
    }

    @Adapters(Theater.Bits.class)
    interface Theater extends Booking<Integer>
    {
        class Bits implements Adapter<BitSet, long[]>
        {
            @Override
            public long[] store(final BitSet bits)
            {
                return bits.toLongArray();
            }

            @Override
            public BitSet restore(final long[] words)
            {
                return BitSet.valueOf(words);
            }
        }

        @Query
        BitSet taken();

        @Query
        long tickets();
    }

    private SubjectsWriterChecks()
    {
    }

    static void checkAll(final NamedLogs logs) throws Exception
    {
        checkStock(logs.log("stock"));
        final Theater theater = ServiceClient.of(Theater.class, logs.log("theater")).blocking();
        assertFalse(theater.reserve(1));
        assertTrue(theater.reserve(NEXT));
        assertEquals(IntStream.rangeClosed(1, NEXT).boxed().toList(), theater.taken().stream().boxed().toList());
        assertEquals(NEXT, theater.tickets());
    }

    /** The writer's failed conditions have no sequence, and its filtered name has read through command 10. */
    static void checkStock(final OrderedLog log) throws Exception
    {
        final Append next = Append.to("stock.0", Integer.toString(NEXT), Codec.utf8());
        assertEquals(18, assertInstanceOf(ConflictException.class, assertThrows(ExecutionException.class,
            () -> log.publish(next.unlessSubjectAfter(17)).get()).getCause()).sequence());
        assertEquals(NEXT, log.publish(next.unlessSubjectAfter(18)).get());

        assertEquals(IntStream.rangeClosed(1, NEXT).mapToObj(i -> i + " stock." + i % 3 + "=" + i).toList(),
            read(handler -> log.listen(Start.sequence(1), Codec.utf8(), handler)));
        assertEquals(List.of("13 stock.1=13", "16 stock.1=16", "19 stock.1=19"),
            read(handler -> log.filter("stock.1").listen("billing", Start.sequence(1), Codec.utf8(), handler)));
    }

    private static List<String> read(final Function<Consumer<Message<String>>, Listener> listen)
        throws InterruptedException
    {
        final List<String> read = new CopyOnWriteArrayList<>();
        try (Listener listener =
            listen.apply(message -> read.add(message.sequence() + " " + message.subject() + "=" + message.value())))
        {
            assertTrue(listener.awaitHandled(NEXT, Duration.ofMinutes(1)));
        }
        return read;
    }
}
