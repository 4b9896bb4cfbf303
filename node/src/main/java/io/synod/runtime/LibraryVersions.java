// SPDX-License-Identifier: Apache-2.0
package io.synod.runtime;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import org.agrona.DirectBuffer;

import io.synod.protocol.ConfigException;
import io.synod.transport.driver.AeronJars;

/**
 * Checks the versions of Aeron and Agrona on the class path, which an application's other dependencies may have
 * replaced. An unsupported version would fail later with a {@link LinkageError}, often on a background thread. Synod
 * extends Aeron's media driver, so a new version of Aeron is accepted only after the transport's tests have passed on
 * it; see "Testing another version of Aeron" in CONTRIBUTING.md.
 */
public final class LibraryVersions
{
    private static final String SUPPORTED_AERON = "1.51.0 or later in the 1.51 series, or 1.52.2";
    private static final List<AeronSeries> AERON_SERIES = List.of(
        new AeronSeries("1\\.51\\.\\d.*", "2.4.1"),
        new AeronSeries("1\\.52\\.2", "2.5.0"));
    /** These versions report work in every duty cycle. */
    private static final Set<String> SPINNING_AERON = Set.of("1.52.0", "1.52.1");
    private static final Pattern VERSION = Pattern.compile("(\\d{1,9})\\.(\\d{1,9})\\.(\\d{1,9})");

    /** A regular expression for accepted versions of Aeron, and the version of Agrona that they depend on. */
    private record AeronSeries(String versions, String oldestAgrona)
    {
    }

    private LibraryVersions()
    {
    }

    /** Throws a {@link ConfigException} that names each unsupported library, with the found and needed versions. */
    public static void check()
    {
        final String driver = aeronVersion(AeronJars.driverClass(), AeronJars::compiledDriverVersion);
        final List<String> problems = problems(versionOf(DirectBuffer.class, "Agrona"),
            aeronVersion(AeronJars.clientClass(), AeronJars::compiledClientVersion), driver);
        if (problems.isEmpty() && driver == null && !AeronJars.hasAsyncExecutor())
        {
            problems.add("found io.aeron:aeron-driver of an unknown version (a shaded jar must keep the class " +
                "MediaDriverVersion), but Synod needs " + SUPPORTED_AERON);
        }
        if (!problems.isEmpty())
        {
            throw new ConfigException(String.join("; ", problems) + ". Pin the version in your build; " +
                "'mvn dependency:tree' or 'gradle dependencies' shows which dependency brings the other one. To keep " +
                "another Aeron, replace synod-transport-aeron with synod-transport-relocated");
        }
    }

    /** Describes what is wrong with the versions of the three jars. A version is null if it is unknown. */
    static List<String> problems(final String agrona, final String client, final String driver)
    {
        final List<String> problems = new ArrayList<>();
        final AeronSeries ofClient = checkAeron("io.aeron:aeron-client", client, problems);
        final AeronSeries ofDriver = checkAeron("io.aeron:aeron-driver", driver, problems);
        if (ofClient != null && ofDriver != null && !ofClient.equals(ofDriver))
        {
            problems.add("found io.aeron:aeron-client " + client + " and io.aeron:aeron-driver " + driver +
                ", but Synod needs the same version of both");
        }
        final String oldestAgrona = (ofDriver == null ? AERON_SERIES.get(0) : ofDriver).oldestAgrona();
        if (agrona != null && isOlder(agrona, oldestAgrona))
        {
            problems.add("found org.agrona:agrona " + agrona + ", but Synod needs " + oldestAgrona + " or later");
        }
        return problems;
    }

    /** Returns the series of an accepted version; null if the version is unknown, or has been added to the problems. */
    private static AeronSeries checkAeron(final String artifact, final String found, final List<String> problems)
    {
        if (found == null)
        {
            return null;
        }
        final AeronSeries series =
            AERON_SERIES.stream().filter(accepted -> found.matches(accepted.versions())).findAny().orElse(null);
        if (series == null)
        {
            problems.add("found " + artifact + " " + found + ", but Synod needs " + SUPPORTED_AERON +
                (SPINNING_AERON.contains(found) ? " (" + found + " keeps a CPU core busy when it is idle)" : ""));
        }
        return series;
    }

    /** Returns the version of an Aeron jar, or else the version in its classes; null if neither is three numbers. */
    private static String aeronVersion(final Class<?> type, final Supplier<String> compiled)
    {
        final String ofJar = versionOf(type, "Aeron");
        final String version = isNumbered(ofJar) ? ofJar : compiled.get();
        return isNumbered(version) ? version : null;
    }

    private static boolean isNumbered(final String version)
    {
        return version != null && numbersOf(version) != null;
    }

    /** Returns a library's version; null if unknown, as in a shaded jar, whose manifest describes the application. */
    private static String versionOf(final Class<?> type, final String title)
    {
        // A relocated Aeron is in Synod's module, which has Synod's version.
        if (type.getModule().isNamed() && !type.getModule().equals(AeronJars.class.getModule()))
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
