// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.synod.failure.Reason;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

/** A new method of {@link OrderedLog} fails this test until {@link ForwardingLog} forwards it or it is listed here. */
final class ForwardingLogTest
{
    /** The methods whose defaults only call other methods of the same log, and so lose nothing in a wrapper. */
    private static final Set<String> DERIVED = Set.of(
        "allowGaps(Consumer)",
        "append(Object, Codec)",
        "listen(Start, Codec, Consumer)",
        "listen(Start, Codec, ErrorPolicy, Consumer)",
        "listen(Start, CommandHandler)",
        "listen(String, Start, Codec, Consumer)",
        "listen(String, Start, Codec, ErrorPolicy, Consumer)",
        "listen(String, Start, CommandHandler)",
        "openProducer(String)",
        "publisher(Start, Codec)");

    private static final Map<Class<?>, Object> VALUES = Map.of(
        int.class, 7, long.class, 17L, boolean.class, true, String.class, "name", byte[].class, new byte[1],
        Start.class, Start.now(), Duration.class, Duration.ofDays(1), Consistency.class, Consistency.LINEARIZABLE,
        ProducerOptions.class, ProducerOptions.defaults(), CompletableFuture.class, new CompletableFuture<>());

    private static String signatureOf(final Method method)
    {
        return Stream.of(method.getParameterTypes()).map(Class::getSimpleName)
            .collect(Collectors.joining(", ", method.getName() + "(", ")"));
    }

    private static Object valueOf(final Class<?> type)
    {
        return type.isInterface() ? proxy(type, (proxy, method, arguments) -> null) : VALUES.get(type);
    }

    private static <T> T proxy(final Class<T> type, final InvocationHandler handler)
    {
        return type.cast(Proxy.newProxyInstance(OrderedLog.class.getClassLoader(), new Class<?>[]{type}, handler));
    }

    @Test
    void everyMethodIsForwardedUnlessItIsBuiltOnTheOthers()
    {
        final Set<String> inherited = Stream.of(ForwardingLog.class.getMethods())
            .filter(method -> method.getDeclaringClass() == OrderedLog.class)
            .map(ForwardingLogTest::signatureOf).collect(Collectors.toSet());

        assertEquals(new TreeSet<>(DERIVED), new TreeSet<>(inherited));
    }

    @Test
    void aForwardedCallReachesTheSameMethodWithItsArgumentsAndReturnsItsValue() throws ReflectiveOperationException
    {
        for (final Method method : OrderedLog.class.getMethods())
        {
            if (DERIVED.contains(signatureOf(method)))
            {
                continue;
            }
            final Object[] arguments = Stream.of(method.getParameterTypes()).map(ForwardingLogTest::valueOf).toArray();
            final Object returned = valueOf(method.getReturnType());
            final List<Method> called = new ArrayList<>();
            final OrderedLog delegate = proxy(OrderedLog.class, (proxy, target, passed) ->
            {
                called.add(target);
                assertArrayEquals(arguments, passed == null ? new Object[0] : passed, signatureOf(method));
                return returned;
            });

            final Object actual = method.invoke(new Wrapper(delegate), arguments);

            assertEquals(List.of(method), called);
            assertArrayEquals(new Object[]{returned}, new Object[]{actual}, signatureOf(method));
        }
    }

    /** The names of the methods that the wrapper refuses. */
    private static Set<String> refusedBy(final OrderedLog wrapper) throws IllegalAccessException
    {
        final Set<String> refused = new TreeSet<>();
        for (final Method method : OrderedLog.class.getMethods())
        {
            try
            {
                if (!DERIVED.contains(signatureOf(method)) && !method.getReturnType().isPrimitive())
                {
                    method.invoke(
                        wrapper, Stream.of(method.getParameterTypes()).map(ForwardingLogTest::valueOf).toArray());
                }
            }
            catch (final InvocationTargetException ex)
            {
                assertEquals(Reason.MISUSE, assertInstanceOf(SynodException.class, ex.getCause()).reason());
                refused.add(method.getName());
            }
        }
        return refused;
    }

    @Test
    void noDataBypassesAWrapperThatOverridesOnlySomeOfItsPaths() throws Exception
    {
        final OrderedLog log = proxy(OrderedLog.class, (proxy, method, arguments) -> null);
        assertEquals(Set.of("appendAll", "appendAllAsync", "appendAsync", "filter", "newAppender", "newSubmitter",
            "openProducer", "publish", "publishAsync", "submit", "submitAsync", "submitWithoutAnswer"),
            refusedBy(new Encrypting(log)));
        assertEquals(Set.of("filter", "newQuerier", "query", "subscribe"), refusedBy(new ForwardingLog(log)
        {
            @Override
            public CompletableFuture<byte[]> queryAsync(final byte[] query, final Consistency consistency)
            {
                return super.queryAsync(query, consistency);
            }

            @Override
            public Subscription subscribe(final Start start, final CommandHandler handler)
            {
                return super.subscribe(start, handler);
            }
        }));
        assertEquals(Set.of(), refusedBy(new Encrypting(log)
        {
            @Override
            protected boolean allowsBypass()
            {
                return true;
            }
        }));
    }

    private static class Encrypting extends ForwardingLog
    {
        Encrypting(final OrderedLog delegate)
        {
            super(delegate);
        }

        @Override
        public CompletableFuture<Long> append(final byte[] command) throws InterruptedException
        {
            return super.append(new byte[command.length]);
        }
    }

    private static final class Wrapper extends ForwardingLog
    {
        Wrapper(final OrderedLog delegate)
        {
            super(delegate);
        }
    }
}
