// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.io.IOException;
import java.lang.annotation.Annotation;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

import org.agrona.IoUtil;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the {@link Test} methods of unit tests as the simulation of a {@link MutantGroup}, for rules that random
 * schedules do not reach. Of JUnit's other features, it supports
 * only {@link BeforeEach}, and fields and parameters with {@link TempDir}. It omits methods with a
 * {@link Tag}, which are slow.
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
        for (final Method method : methodsOf(test, Test.class))
        {
            final Path directory = Files.createTempDirectory("synod-script");
            try
            {
                final Object instance = newInstance(test, directory);
                for (final Method setUp : methodsOf(test, BeforeEach.class))
                {
                    setUp.invoke(instance);
                }
                method.invoke(instance, Collections.nCopies(method.getParameterCount(), directory).toArray());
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

    private static List<Method> methodsOf(final Class<?> test, final Class<? extends Annotation> annotation)
    {
        final Method[] methods = test.getDeclaredMethods();
        AccessibleObject.setAccessible(methods, true);
        return Stream.of(methods).filter(method -> method.isAnnotationPresent(annotation))
            .filter(method -> !method.isAnnotationPresent(Tag.class))
            .sorted(Comparator.comparing(Method::getName)).toList();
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
