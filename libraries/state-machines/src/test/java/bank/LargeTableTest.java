// SPDX-License-Identifier: Apache-2.0
package bank;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.OrderedLog;
import io.synod.map.LargeMap;
import io.synod.map.MapFullException;
import io.synod.map.MapMachine;
import io.synod.node.SynodNode;
import io.synod.processes.FreePorts;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class LargeTableTest
{
    @TempDir
    private Path directory;

    private static byte[] bytes(final String text)
    {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static Throwable failureOf(final CompletableFuture<?> future)
    {
        return assertThrows(ExecutionException.class, future::get).getCause();
    }

    @Test
    void aClientUsesTheTable() throws Exception
    {
        final String members = FreePorts.members(1);
        // begin tableMember
        final SynodNode node = SynodNode.builder(0, members, directory).stateMachine(new MapMachine()).start();
        // end tableMember
        try (node)
        {
            final OrderedLog log = node;
            final byte[] key = bytes("customer 1");
            final byte[] value = bytes("Ada");
            final byte[] newValue = bytes("Ada Lovelace");
            // begin tableClient
            final LargeMap customers = LargeMap.on(log);
            customers.put(key, value).get();
            final boolean isReplaced = customers.replace(key, value, newValue).get();     // false if it was not `value`
            final Optional<byte[]> found = customers.get(key).get();
            // end tableClient
            assertTrue(isReplaced);
            assertArrayEquals(newValue, found.orElseThrow());
            changesOneKeyAndNoOther(customers, key, newValue);
            refusesWhatDoesNotFit(customers);
        }
    }

    private static void changesOneKeyAndNoOther(final LargeMap map, final byte[] key, final byte[] value)
        throws Exception
    {
        assertFalse(map.putIfAbsent(key, bytes("x")).get());
        assertFalse(map.replace(key, bytes("x"), bytes("y")).get());
        assertFalse(map.remove(key, bytes("x")).get());
        assertArrayEquals(value, map.get(key).get().orElseThrow());

        map.putAll(Map.of(bytes("a"), bytes("1"), bytes("b"), bytes(""))).get();
        assertTrue(map.putIfAbsent(bytes("c"), bytes("3")).get());
        assertEquals(4, map.size().get());
        assertTrue(map.remove(bytes("a")).get());
        assertFalse(map.remove(bytes("a")).get());
        assertTrue(map.remove(bytes("c"), bytes("3")).get());
        assertTrue(map.get(bytes("a")).get().isEmpty());
        assertEquals(0, map.get(bytes("b")).get().orElseThrow().length);
        assertEquals(2, map.size().get());
    }

    private static void refusesWhatDoesNotFit(final LargeMap map) throws Exception
    {
        final byte[] longest = new byte[LargeMap.MAX_VALUE_LENGTH];
        longest[longest.length - 1] = 7;
        final byte[] longestKey = new byte[LargeMap.MAX_KEY_LENGTH];
        map.put(longestKey, longest).get();
        assertArrayEquals(longest, map.get(longestKey).get().orElseThrow());
        assertInstanceOf(IllegalArgumentException.class, failureOf(map.put(new byte[0], longest)));
        assertEquals("a key of 4097 bytes must have 1 to 4096", failureOf(map.get(new byte[4097])).getMessage());
        assertTrue(failureOf(map.put(bytes("x"), new byte[longest.length + 1])).getMessage()
            .endsWith("bytes must have at most " + longest.length));

        map.resize(1_000).get();
        final Throwable full = failureOf(map.put(bytes("new"), bytes("1")));
        assertEquals(MapFullException.class, full.getClass());
        assertTrue(full.getMessage().contains("at most 1000"), full.getMessage());
        assertTrue(map.replace(bytes("b"), bytes(""), bytes("")).get(), "what is there can be used");
        assertTrue(map.remove(longestKey).get());
        map.put(bytes("new"), bytes("1")).get();
        assertEquals(3, map.status().get().entries());
        assertEquals(1_000, map.status().get().limit());
    }
}
