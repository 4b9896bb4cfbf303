// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.lang.reflect.InvocationTargetException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;

import io.synod.simulator.MemoryCompiler;

/**
 * Runs seeds of a simulation on patched or unpatched code. The test's own classes are not affected.
 * <p>
 * Loading and JIT-compiling Synod costs several times as much as a seed. So the runs of a JVM share one class loader,
 * one at a time, and a mutant's classes are redefined there while it runs. A mutant that changes more than method
 * bodies gets a new loader.
 */
final class MutantRunner
{
    /** Matches linkage errors, which a run may report as text, like a failure of the code under test. */
    private static final Pattern NOT_LINKED = Pattern.compile("ClassNotFoundException|(Linkage|NoClassDefFound|" +
        "NoSuchMethod|NoSuchField|AbstractMethod|IllegalAccess|IncompatibleClassChange|ExceptionInInitializer|" +
        "Verify|ClassFormat|UnsatisfiedLink|BootstrapMethod)Error");

    /** Only detects an endless loop, which is an error and kills no mutant. A seed takes seconds at most. */
    private static final long HANG_MINUTES = 5;

    /** Null while in use, and after an error, which may have left patched classes or a running thread in it. */
    private static ClassLoader idleLoader;

    /** A failed run, and the invariant that broke. */
    record Failure(long seed, String invariant, String text)
    {
    }

    private MutantRunner()
    {
    }

    /** Runs the unpatched code on {@code count} consecutive seeds, and returns the first failure. */
    static synchronized Optional<Failure> runUnpatched(final Class<?> target, final long first, final int count)
    {
        final ClassLoader shared = takeLoader();
        final Optional<Failure> failure = runSeeds(shared, target, first, count);
        idleLoader = failure.isEmpty() ? shared : null;
        return failure;
    }

    /** Runs a mutant on {@code count} consecutive seeds, and returns the first failure. */
    static synchronized Optional<Failure> run(
        final Mutant mutant, final boolean isIsolated, final Class<?> target, final long first, final int count)
    {
        final Map<String, String> texts = mutant.texts();
        final Map<String, byte[]> patched = MemoryCompiler.compile(texts);
        if (!isIsolated && keepsInitializers(texts))
        {
            final ClassLoader shared = takeLoader();
            final Map<String, byte[]> originals = originalsOfChanged(patched);
            final Map<String, byte[]> changed = new HashMap<>(patched);
            changed.keySet().retainAll(originals.keySet());
            if (Redefiner.redefine(shared, changed))
            {
                final Optional<Failure> failure = runSeeds(shared, target, first, count);
                if (!Redefiner.redefine(shared, originals))
                {
                    throw new AssertionError("The unpatched classes could not be restored.");
                }
                idleLoader = shared;
                return failure;
            }
            idleLoader = shared;
        }
        return runSeeds(new MutantLoader(patched), target, first, count);
    }

    private static ClassLoader takeLoader()
    {
        final ClassLoader loader = idleLoader == null ? new MutantLoader(Map.of()) : idleLoader;
        idleLoader = null;
        return loader;
    }

    private static boolean keepsInitializers(final Map<String, String> texts)
    {
        return texts.entrySet().stream().allMatch(
            text -> StaticInitializers.of(text.getValue()).equals(StaticInitializers.of(Mutant.read(text.getKey()))));
    }

    /** A class that the patch adds has an empty original. */
    private static Map<String, byte[]> originalsOfChanged(final Map<String, byte[]> patched)
    {
        final Map<String, byte[]> originals = new HashMap<>();
        for (final String name : patched.keySet())
        {
            try
            {
                originals.put(name, MutantLoader.original(name));
            }
            catch (final ClassNotFoundException added)
            {
                originals.put(name, new byte[0]);
            }
        }
        originals.entrySet().removeIf(each -> Arrays.equals(each.getValue(), patched.get(each.getKey())));
        return originals;
    }

    /** Uses a new thread, so that no thread-local state passes from one mutant to the next. */
    private static Optional<Failure> runSeeds(
        final ClassLoader loader, final Class<?> target, final long first, final int count)
    {
        final ExecutorService executor = Executors.newSingleThreadExecutor(task ->
        {
            final Thread thread = new Thread(task, "mutant");
            thread.setDaemon(true);
            thread.setContextClassLoader(loader);
            return thread;
        });
        try
        {
            Optional<Failure> failure = Optional.empty();
            for (int i = 0; i < count && failure.isEmpty(); i++)
            {
                final long seed = first + i;
                failure = executor.submit(() -> runSeed(loader.loadClass(target.getName()), seed))
                    .get(HANG_MINUTES, TimeUnit.MINUTES);
            }
            failure.ifPresent(MutantRunner::rejectErrorsOfTheJvm);
            return failure;
        }
        catch (final ExecutionException | TimeoutException | InterruptedException ex)
        {
            throw new AssertionError("A run of " + target.getName() + " gave no result: " + ex, ex);
        }
        finally
        {
            executor.shutdownNow();
        }
    }

    private static Optional<Failure> runSeed(final Class<?> target, final long seed) throws ReflectiveOperationException
    {
        try
        {
            final Object report = target.getMethod("run", long.class).invoke(null, seed);
            final Object failure = report.getClass().getMethod("failure").invoke(report);
            return Optional.ofNullable((String)report.getClass().getMethod("invariant").invoke(report))
                .map(invariant -> new Failure(seed, invariant, String.valueOf(failure)));
        }
        catch (final InvocationTargetException ex)
        {
            return Optional.of(new Failure(seed, "Error", ex.getCause() + ", " + ex.getCause().getCause()));
        }
    }

    private static void rejectErrorsOfTheJvm(final Failure failure)
    {
        if (NOT_LINKED.matcher(failure.text()).find())
        {
            throw new AssertionError("The classes do not link, so nothing was tested: " + failure);
        }
        if (failure.text().contains(OutOfMemoryError.class.getName()))
        {
            throw new AssertionError("The heap is exhausted. A mutant must break a check instead: " + failure);
        }
    }
}
