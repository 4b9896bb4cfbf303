// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.scenario;

import java.lang.reflect.InvocationTargetException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import io.synod.simulator.MemoryCompiler;
import io.synod.simulator.mutant.MutantLoader;

/**
 * The project's classes with mistakes in them: the files with mistakes are compiled in memory, and all classes of the
 * project are loaded anew on top of them. The classes of the test itself are untouched, and nothing is written.
 */
final class PatchedCore
{
    private final ClassLoader loader;

    PatchedCore(final List<Patch> patches)
    {
        loader = new MutantLoader(patches.isEmpty() ? Map.of() : MemoryCompiler.compile(patches.stream().collect(
            Collectors.toMap(Patch::file, patch -> patch.applyTo(Stories.readSource(patch.file()))))));
    }

    /** Calls a static method of this core's class that has the name of {@code type}. */
    String call(final Class<?> type, final String method, final String argument)
    {
        try
        {
            final var found = loader.loadClass(type.getName()).getDeclaredMethod(method, String.class);
            found.setAccessible(true);
            return (String)found.invoke(null, argument);
        }
        catch (final InvocationTargetException e)
        {
            throw new AssertionError(e.getCause());
        }
        catch (final ReflectiveOperationException e)
        {
            throw new LinkageError(type.getName() + "." + method, e);
        }
    }
}
