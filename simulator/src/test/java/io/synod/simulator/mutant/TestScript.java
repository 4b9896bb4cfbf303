// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

import org.agrona.IoUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the {@link Test} methods of unit tests as the simulation of a {@link MutantGroup}, for rules that random
 * schedules do not reach. Of JUnit's other features, it supports only fields with {@link TempDir}.
 */
public final class TestScript
{
    /** Both are null if all tests pass. */
    public record Result(String failure, String invariant)
    {
    }

    private TestScript()
    {
    }

    public static Result run(final Class<?> test) throws IOException, ReflectiveOperationException
    {
        final List<Method> methods = Stream.of(test.getDeclaredMethods())
            .filter(method -> method.isAnnotationPresent(Test.class))
            .sorted(Comparator.comparing(Method::getName)).toList();
        for (final Method method : methods)
        {
            final Path directory = Files.createTempDirectory("synod-script");
            try
            {
                method.setAccessible(true);
                method.invoke(newInstance(test, directory));
            }
            catch (final InvocationTargetException ex)
            {
                return new Result(method.getName() + ": " + ex.getCause(), "script");
            }
            finally
            {
                IoUtil.delete(directory.toFile(), false);
            }
        }
        return new Result(null, null);
    }

    private static Object newInstance(final Class<?> test, final Path directory) throws ReflectiveOperationException
    {
        final Constructor<?> constructor = test.getDeclaredConstructor();
        constructor.setAccessible(true);
        final Object instance = constructor.newInstance();
        for (final Field field : test.getDeclaredFields())
        {
            if (field.isAnnotationPresent(TempDir.class))
            {
                field.setAccessible(true);
                field.set(instance, directory);
            }
        }
        return instance;
    }
}
