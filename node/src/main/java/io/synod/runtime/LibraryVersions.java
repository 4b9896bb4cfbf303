// SPDX-License-Identifier: Apache-2.0
package io.synod.runtime;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import io.aeron.Aeron;
import io.aeron.driver.MediaDriver;
import org.agrona.DirectBuffer;

import io.synod.protocol.ConfigException;

/**
 * Checks the versions of Aeron and Agrona on the class path, which an application's other dependencies may have
 * replaced. An unsupported version would fail later with a {@link LinkageError}, often on a background thread.
 */
public final class LibraryVersions
{
    private static final String OLDEST_AERON = "1.51.0";
    /** Aeron 1.52.0 removes the setters of the driver's asynchronous executor, which Synod calls. */
    private static final String TOO_NEW_AERON = "1.52.0";
    private static final String SUPPORTED_AERON = OLDEST_AERON + " or later, and before " + TOO_NEW_AERON;
    private static final String ASYNC_EXECUTOR = "asyncExecutorEnabled";
    /** The version that the oldest supported Aeron depends on. */
    private static final String OLDEST_AGRONA = "2.4.1";
    private static final Pattern VERSION = Pattern.compile("(\\d{1,9})\\.(\\d{1,9})\\.(\\d{1,9})");

    private LibraryVersions()
    {
    }

    /** Throws a {@link ConfigException} that names each unsupported library, with the found and needed versions. */
    public static void check()
    {
        final List<String> problems = new ArrayList<>();
        final String agrona = versionOf(DirectBuffer.class, "Agrona");
        if (agrona != null && isOlder(agrona, OLDEST_AGRONA))
        {
            problems.add("found org.agrona:agrona " + agrona + ", but Synod needs " + OLDEST_AGRONA + " or later");
        }
        checkAeron("io.aeron:aeron-client", versionOf(Aeron.class, "Aeron"), problems);
        checkAeron("io.aeron:aeron-driver", versionOf(MediaDriver.class, "Aeron"), problems);
        if (problems.isEmpty() && versionOf(MediaDriver.class, "Aeron") == null && !hasAsyncExecutor())
        {
            problems.add("found a version of io.aeron:aeron-driver without " + ASYNC_EXECUTOR + ", but Synod needs " +
                SUPPORTED_AERON);
        }
        if (!problems.isEmpty())
        {
            throw new ConfigException(String.join("; ", problems) + ". Pin the version in your build; " +
                "'mvn dependency:tree' or 'gradle dependencies' shows which dependency brings the other one");
        }
    }

    private static void checkAeron(final String artifact, final String found, final List<String> problems)
    {
        if (found != null && numbersOf(found) != null &&
            (isOlder(found, OLDEST_AERON) || !isOlder(found, TOO_NEW_AERON)))
        {
            problems.add("found " + artifact + " " + found + ", but Synod needs " + SUPPORTED_AERON);
        }
    }

    /** Tests for a method that Aeron 1.52.0 removes. A fallback for shaded jars, which hide Aeron's version. */
    private static boolean hasAsyncExecutor()
    {
        return Arrays.stream(MediaDriver.Context.class.getMethods())
            .anyMatch(method -> ASYNC_EXECUTOR.equals(method.getName()));
    }

    /** Returns a library's version; null if unknown, as in a shaded jar, whose manifest describes the application. */
    private static String versionOf(final Class<?> type, final String title)
    {
        if (type.getModule().isNamed())
        {
            return type.getModule().getDescriptor().rawVersion().orElse(null);
        }
        final Package library = type.getPackage();
        return title.equals(library.getImplementationTitle()) ? library.getImplementationVersion() : null;
    }

    /** Compares the three leading numbers. A version in another format is not older. */
    private static boolean isOlder(final String found, final String oldest)
    {
        final int[] numbers = numbersOf(found);
        return numbers != null && Arrays.compare(numbers, numbersOf(oldest)) < 0;
    }

    private static int[] numbersOf(final String version)
    {
        final Matcher matcher = VERSION.matcher(version);
        return matcher.lookingAt() ?
            IntStream.rangeClosed(1, 3).map(group -> Integer.parseInt(matcher.group(group))).toArray() : null;
    }
}
