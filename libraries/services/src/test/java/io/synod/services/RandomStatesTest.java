// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.IOException;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.google.common.collect.Multimap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.services.runtime.DigestChain;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Generates classes and object graphs. Each is either restored equal, or refused for a hazard that it has. */
@Tag("slow")
class RandomStatesTest
{
    private static final int SERVICES = Integer.getInteger("synod.services.classes", 12);
    private static final int GRAPHS = 20;

    @TempDir
    private Path directory;

    private static boolean hasHazards(final int seed)
    {
        return seed % 2 == 1;
    }

    @Test
    void eachStateIsRestoredEqualOrRefused() throws Exception
    {
        final List<String> sources = new ArrayList<>(List.of(RandomClasses.SUPPORT));
        IntStream.range(0, SERVICES)
            .forEach(seed -> sources.add(new RandomClasses(seed, hasHazards(seed)).source("State" + seed)));
        int refused = 0;
        try (URLClassLoader loader = Sources.compile(directory, sources))
        {
            for (int seed = 0; seed < SERVICES; seed++)
            {
                for (long graph = 0; graph < GRAPHS; graph++)
                {
                    refused += isRestored(loader.loadClass("State" + seed), graph, hasHazards(seed)) ? 0 : 1;
                }
            }
        }
        assertTrue(refused > 0 && refused < SERVICES * GRAPHS / 2, refused + " were refused");
    }

    @SuppressWarnings("unchecked")
    private static boolean isRestored(final Class<?> type, final long graph, final boolean mayRefuse) throws Exception
    {
        final String seeds = type.getName() + ", graph " + graph;
        final Class<Object> service = (Class<Object>)type.getInterfaces()[0];
        final BiConsumer<Object, Long> fill = (BiConsumer<Object, Long>)type.getField("FILL").get(null);
        final Host<Object> live = Host.active(Service.of(service, ApiBinding.factoryOf(service, type)));
        fill.accept(live.service.state(), DigestChain.mix(graph));
        final String before = describe(live);
        final byte[] snapshot;
        try
        {
            snapshot = live.snapshot();
        }
        catch (final IOException ex)
        {
            assertTrue(mayRefuse && ex.getMessage().matches("\\w+\\.\\w+ cannot be restored: .*"), seeds + ": " + ex);
            assertEquals(before, describe(live), seeds);
            return false;
        }
        final Host<Object> restored = live.restoredAs(Service.of(service, ApiBinding.factoryOf(service, type)));
        assertEquals(before, describe(restored), seeds);
        assertArrayEquals(snapshot, restored.snapshot(), seeds);
        // More items show a comparator that has changed.
        fill.accept(live.service.state(), graph);
        fill.accept(restored.service.state(), graph);
        assertEquals(describe(live), describe(restored), seeds);
        return true;
    }

    private static String describe(final Host<?> host) throws IllegalAccessException
    {
        final StringBuilder text = new StringBuilder();
        describe(host.service.state(), new IdentityHashMap<>(), text);
        return text.toString();
    }

    /** Shows classes, values, order and sharing. It has no code in common with the verification. */
    private static void describe(
        final Object value, final IdentityHashMap<Object, Integer> met, final StringBuilder text)
        throws IllegalAccessException
    {
        if (value == null || (value instanceof Comparable && !(value instanceof Collection)))
        {
            text.append(value).append(' ');
            return;
        }
        final String type = value.getClass().getName();
        final boolean isMutable = !(value instanceof Record) && !type.matches(".*(Optional|Immutable|Unmodifiable).*");
        if (isMutable && met.putIfAbsent(value, met.size()) != null)
        {
            text.append('#').append(met.get(value)).append(' ');
            return;
        }
        text.append(type).append('(');
        for (final Object part : partsOf(value))
        {
            describe(part, met, text);
        }
        text.append(')');
    }

    private static Collection<?> partsOf(final Object value) throws IllegalAccessException
    {
        if (value instanceof Map<?, ?> map)
        {
            final Object order = map instanceof SortedMap<?, ?> sorted ? directionOf(sorted) : "";
            return Stream.of(List.of(order), map.keySet(), map.values()).flatMap(Collection::stream).toList();
        }
        if (value instanceof Collection<?> collection)
        {
            return collection;
        }
        if (value instanceof Multimap<?, ?> multimap)
        {
            return multimap.entries().stream().flatMap(entry -> Stream.of(entry.getKey(), entry.getValue())).toList();
        }
        if (value instanceof Optional<?> optional)
        {
            return optional.stream().toList();
        }
        if (value instanceof AtomicLong number)
        {
            return List.of(number.get());
        }
        if (value.getClass().isArray())
        {
            return IntStream.range(0, Array.getLength(value)).mapToObj(i -> Array.get(value, i)).toList();
        }
        final List<Object> parts = new ArrayList<>();
        for (final Field field : value.getClass().getDeclaredFields())
        {
            field.setAccessible(true);
            parts.add(Modifier.isStatic(field.getModifiers()) ? null : field.get(value));
        }
        return parts;
    }

    @SuppressWarnings("unchecked")
    private static int directionOf(final SortedMap<?, ?> map)
    {
        return map.comparator() == null ? 0 : ((Comparator<Object>)map.comparator()).compare("a", "b");
    }
}
