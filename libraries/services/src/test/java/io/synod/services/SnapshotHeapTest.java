// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.testkit.JavaProcess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The heap that a snapshot and its verification need. The heap has 2 GiB with {@code -Dsynod.long=true}. */
@Tag("long-rest")
@Tag("slow")
class SnapshotHeapTest
{
    private static final int HEAP_MIB = Boolean.getBoolean("synod.long") ? 2048 : 96;

    /** An order, its string, its key and its entries. */
    private static final int HEAP_PER_ORDER = 150;

    @TempDir
    private Path directory;

    static final class Order
    {
        long price;
        String owner;
    }

    static final class Orders implements StateTest.Anything
    {
        final Map<Long, Order> byId = new TreeMap<>();
        final List<Order> line = new ArrayList<>();

        void growTo(final double shareOfHeap)
        {
            while (line.size() < shareOfHeap * Runtime.getRuntime().maxMemory() / HEAP_PER_ORDER)
            {
                final Order order = new Order();
                order.price = line.size();
                order.owner = "customer" + order.price;
                byId.put(order.price, order);
                line.add(order);
            }
        }
    }

    @Test
    void aQuarterOfTheHeapIsProvenAndMostOfItIsRefusedWithoutAnError() throws IOException
    {
        final JavaProcess process = new JavaProcess("state", directory.resolve("log"));
        process.start(JavaProcess.command(List.of("-Xmx" + HEAP_MIB + "m", "-XX:+UseG1GC"),
            System.getProperty("java.class.path"), getClass().getName(), directory.resolve("snapshot").toString()));
        try
        {
            assertEquals(0, process.awaitExitCode(600), process::toString);
        }
        finally
        {
            process.kill();
        }
    }

    public static void main(final String[] arguments) throws IOException
    {
        final Service<Orders> service = Host.active(Service.of(StateTest.Anything.class, Orders::new)).service;
        final Path file = Path.of(arguments[0]);
        service.state().growTo(0.25);
        final int count = service.state().line.size();
        try (OutputStream out = Files.newOutputStream(file); InputStream in = Files.newInputStream(file))
        {
            service.snapshot().writeTo(out);
            service.restore(in);
        }
        assertSame(service.state().byId.get(count - 1L), service.state().line.get(count - 1));

        service.state().growTo(0.7);
        final String message =
            assertThrows(IOException.class, () -> service.snapshot().writeTo(OutputStream.nullOutputStream()))
                .getMessage();
        assertTrue(message.contains("raise -Xmx"), message);
    }
}
