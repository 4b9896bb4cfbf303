// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import com.fasterxml.jackson.databind.util.StdConverter;
import org.junit.jupiter.api.Test;

import io.synod.services.StateTest.Anything;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** An object with a custom encoding stays shared if it may change. Its identity never affects a hash. */
class SharedCustomObjectsTest
{
    static final class Tags
    {
        static final Tags NONE = new Tags(new ArrayList<>());

        final List<String> names;

        @JsonCreator
        Tags(final List<String> names)
        {
            this.names = names;
        }

        @JsonValue
        List<String> names()
        {
            return names;
        }

        @Override
        public boolean equals(final Object other)
        {
            return other instanceof Tags tags && names.equals(tags.names);
        }

        @Override
        public int hashCode()
        {
            return names.hashCode();
        }
    }

    static final class Hash
    {
        static final Hash ZERO = new Hash(new byte[4]);

        final byte[] bytes;

        @JsonCreator
        Hash(final byte[] bytes)
        {
            this.bytes = bytes;
        }

        @JsonValue
        byte[] bytes()
        {
            return bytes;
        }

        @Override
        public boolean equals(final Object other)
        {
            return other instanceof Hash hash && Arrays.equals(bytes, hash.bytes);
        }

        @Override
        public int hashCode()
        {
            return Arrays.hashCode(bytes);
        }
    }

    static final class ToWords extends StdConverter<BitSet, long[]>
    {
        @Override
        public long[] convert(final BitSet bits)
        {
            return bits.toLongArray();
        }
    }

    static final class FromWords extends StdConverter<long[], BitSet>
    {
        @Override
        public BitSet convert(final long[] words)
        {
            return BitSet.valueOf(words);
        }
    }

    record Item(Tags tags)
    {
    }

    static final class Row
    {
        @JsonSerialize(converter = ToWords.class)
        @JsonDeserialize(converter = FromWords.class)
        BitSet seats;
        @JsonSerialize(using = ToStringSerializer.class)
        URI address;
    }

    static final class State implements Anything
    {
        static final URI HOME = URI.create("urn:home");

        final Tags defaults = new Tags(new ArrayList<>());
        final List<Item> items = new ArrayList<>();
        final List<Hash> hashes = new ArrayList<>();
        final List<Row> rows = new ArrayList<>();
        List<String> names;
        Tags other;

        @Override
        public void touch()
        {
            items.add(new Item(Tags.NONE));
        }

        void addImmutableConstants()
        {
            hashes.add(Hash.ZERO);
            rows.add(new Row());
            rows.get(rows.size() - 1).address = HOME;
        }
    }

    private final Host<State> live = Host.active(create());
    private final State state = live.service.state();

    private static Service<State> create()
    {
        return Service.of(Anything.class, State::new);
    }

    private static void touch(final Host<State> host) throws Exception
    {
        host.call(Anything.class, service ->
        {
            service.touch();
            return null;
        });
    }

    private static void assertSharesDefaults(final State copy)
    {
        copy.defaults.names.add("new");
        assertEquals(List.of("new"), copy.items.get(0).tags.names);
        assertEquals(List.of("new"), copy.items.get(1).tags.names);
    }

    @Test
    void anObjectWithFinalFieldsAndMutableContentsStaysShared() throws IOException
    {
        final Item item = new Item(state.defaults);
        state.items.addAll(List.of(item, item));

        assertSharesDefaults(live.restoredAs(create()).service.state());
    }

    @Test
    void itStaysSharedThroughAnActivation() throws IOException
    {
        state.items.addAll(List.of(new Item(state.defaults), new Item(state.defaults)));
        final Host<State> upgraded = live.restoredAs(create().withVersion(2));

        assertSharesDefaults(upgraded.activate(upgraded.service).service.state());
    }

    @Test
    void itStaysSharedThroughAMigration() throws IOException
    {
        state.items.addAll(List.of(new Item(state.defaults), new Item(state.defaults)));
        final Host<State> upgraded = live.restoredAs(create().withVersion(2).replacing(create(), new Migration()));

        assertSharesDefaults(upgraded.activate(upgraded.service).service.state());
    }

    @Test
    void theValueOfAFieldWithAnEncodingStaysShared() throws IOException
    {
        state.rows.addAll(List.of(new Row(), new Row()));
        state.rows.get(0).seats = BitSet.valueOf(new long[] {5});
        state.rows.get(1).seats = state.rows.get(0).seats;

        final List<Row> rows = live.restoredAs(create()).service.state().rows;
        assertSame(rows.get(0).seats, rows.get(1).seats);
    }

    @Test
    void contentsThatTheRestOfTheStateSharesAreRejected()
    {
        state.names = state.defaults.names;
        final String after = assertThrows(IOException.class, live::snapshot).getMessage();
        assertTrue(after.contains("State.names") && after.contains("custom encoding"), after);

        state.names = new ArrayList<>();
        state.other = new Tags(state.names);
        final String before = assertThrows(IOException.class, live::snapshot).getMessage();
        assertTrue(before.contains("State.other") && before.contains("custom encoding"), before);
    }

    @Test
    void aRestartedMemberHasTheSameDigestAfterCommandsStoreAConstantAgain() throws Exception
    {
        touch(live);
        final Host<State> restarted = live.restoredAs(create());
        // Enough commands for the digest to include a hash of the whole state.
        for (int i = 0; i < 1100; i++)
        {
            touch(live);
            touch(restarted);
            assertEquals(live.service.digest(), restarted.service.digest());
        }
    }

    /** A simulation compares the snapshots of a restored and an original instance. */
    @Test
    void immutableConstantsDoNotAffectASnapshot() throws IOException
    {
        state.addImmutableConstants();
        final Host<State> restarted = live.restoredAs(create());
        state.addImmutableConstants();
        restarted.service.state().addImmutableConstants();

        assertArrayEquals(live.snapshot(), restarted.snapshot());
    }
}
