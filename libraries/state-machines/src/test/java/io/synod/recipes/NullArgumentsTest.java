// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

import io.synod.Consistency;
import io.synod.MachineKind;
import io.synod.OrderedLog;
import io.synod.store.Condition;
import io.synod.store.HeldLease;
import io.synod.store.KeyRange;
import io.synod.store.LeaseTable;
import io.synod.store.Op;
import io.synod.store.Put;
import io.synod.store.Read;
import io.synod.store.Store;
import io.synod.store.StoreMachine;
import io.synod.store.Txn;
import io.synod.store.WatchListener;

import static io.synod.recipes.TestCluster.resultOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

/** A variable that was not set must not become the text "null", nor fail later without a word of what it was. */
@Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@ExtendWith(TestCluster.class)
class NullArgumentsTest
{
    /** Method and number of the argument, where null has a meaning. */
    private static final Set<String> ALLOWED = Set.of("DistributedRegister.compareAndSet 0",
        "DistributedRegister.compareAndSetAsync 0", "KeyRange.between 1", "Change.between 1", "Change.between 2");

    /** Arguments, and what has methods, by their types. */
    private final Map<Class<?>, Object> samples = new HashMap<>();
    private final List<String> wrong = new ArrayList<>();

    private <T> void add(final Class<T> type, final T sample)
    {
        samples.put(type, sample);
    }

    private void addArguments(final Store store, final ScheduledExecutorService executor)
    {
        add(int.class, 1);
        add(long.class, 1L);
        add(String.class, "text");
        add(byte[].class, new byte[1]);
        add(Duration.class, Duration.ofSeconds(2));
        add(Path.class, Path.of("none"));
        add(Runnable.class, () -> wrong.add("called"));
        add(Consumer.class, any -> wrong.add("called"));
        add(Supplier.class, () -> wrong.add("called"));
        add(ScheduledExecutorService.class, executor);
        add(NanoClock.class, SystemNanoClock.INSTANCE);
        add(OrderedLog.class, TestCluster.node());
        add(Consistency.class, Consistency.LOCAL);
        add(Store.class, store);
        add(KeyRange.class, KeyRange.of("key"));
        add(Read.class, Op.get("key"));
        add(Put.class, Op.put("key", new byte[1]));
        add(Txn.class, Txn.of());
        add(Op[].class, new Op[0]);
        add(Condition[].class, new Condition[0]);
        add(Condition.Property.class, Condition.Property.VERSION);
        add(Condition.Relation.class, Condition.Relation.EQUAL);
        add(WatchListener.class, changes -> wrong.add("called"));
        add(SingletonJob.Job.class, leadership -> wrong.add("called"));
        add(ElectionListener.class, new ElectionListener()
        {
            @Override
            public void onElected(final HeldLock leadership)
            {
                wrong.add("called");
            }

            @Override
            public void onLost()
            {
                wrong.add("called");
            }
        });
        add(WorkListener.class, new WorkListener()
        {
            @Override
            public void onAssigned(final int partition, final HeldLock lock)
            {
                wrong.add("called");
            }

            @Override
            public void onRevoked(final int partition)
            {
                wrong.add("called");
            }
        });
    }

    private void addRecipes(final Store store) throws Exception
    {
        add(HeldLease.class, resultOf(store.sharedLease()));
        add(LeaseTable.class, store.leaseTable());
        add(Acquirable.class, DistributedLock.of(store, "null"));
        add(DistributedBarrier.class, DistributedBarrier.of(store, "null", 2));
        add(DistributedQueue.class, DistributedQueue.of(store, "null"));
        add(DistributedRegister.class, DistributedRegister.of(store, "null"));
        add(EtcdElection.class, EtcdElection.of(store, "null"));
        add(FencedResource.class, new FencedResource(0));
        add(LeaderElection.class, LeaderElection.of(store, "null"));
        add(LiveConfig.class, LiveConfig.of(store, "null"));
        add(ServiceRegistry.class, ServiceRegistry.of(store, "null"));
        add(UniqueNames.class, UniqueNames.of(store, "null"));
    }

    /** Those that programs call: no results, and nothing that programs implement. */
    private static List<Class<?>> classesBeside(final Class<?> one) throws IOException, ClassNotFoundException
    {
        final List<Class<?>> all = new ArrayList<>();
        final Path directory = Path.of(one.getResource(one.getSimpleName() + ".class").getPath()).getParent();
        try (Stream<Path> files = Files.list(directory))
        {
            for (final Path file : files.filter(Files::isRegularFile).sorted().toList())
            {
                final String name = file.getFileName().toString().replace(".class", "");
                final Class<?> type = Class.forName(one.getPackageName() + "." + name, false, one.getClassLoader());
                if (Modifier.isPublic(type.getModifiers()) && !type.isRecord() && !type.isEnum() &&
                    !type.isInterface() && type != StoreMachine.class && !MachineKind.class.isAssignableFrom(type))
                {
                    all.add(type);
                }
            }
        }
        return all;
    }

    private void check(final Method method) throws IllegalAccessException
    {
        final Class<?>[] types = method.getParameterTypes();
        final String name = method.getDeclaringClass().getSimpleName() + "." + method.getName();
        for (int i = 0; i < types.length; i++)
        {
            if (!types[i].isPrimitive() && !ALLOWED.contains(name + " " + i))
            {
                final Object[] arguments = Arrays.stream(types).map(this::sample).toArray();
                arguments[i] = null;
                final Object of = Modifier.isStatic(method.getModifiers()) ? null : sample(method.getDeclaringClass());
                try
                {
                    method.invoke(of, arguments);
                    wrong.add(name + " takes null as argument " + i);
                }
                catch (final InvocationTargetException ex)
                {
                    final String said = String.valueOf(ex.getCause().getMessage());
                    if (!(ex.getCause() instanceof NullPointerException) || !said.matches("\\w+ must not be null"))
                    {
                        wrong.add(name + " says of null as argument " + i + ": " + ex.getCause());
                    }
                }
            }
        }
    }

    private Object sample(final Class<?> type)
    {
        assertNotNull(samples.get(type), () -> "add a sample of " + type);
        return samples.get(type);
    }

    @Test
    void eachIsRefusedByItsName() throws Exception
    {
        final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor();
        try (Store store = Store.on(TestCluster.node()))
        {
            addArguments(store, executor);
            addRecipes(store);
            final List<Class<?>> classes = classesBeside(Acquirable.class);
            classes.addAll(classesBeside(Store.class));
            for (final Class<?> type : classes)
            {
                for (final Method method : type.getDeclaredMethods())
                {
                    if (Modifier.isPublic(method.getModifiers()) && !method.isSynthetic() &&
                        !method.getName().equals("equals"))
                    {
                        check(method);
                    }
                }
            }
            assertEquals(List.of(), wrong);
        }
        finally
        {
            executor.shutdown();
        }
    }
}
