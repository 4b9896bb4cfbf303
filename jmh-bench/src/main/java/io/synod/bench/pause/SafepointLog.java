// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.pause;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The JVM's own log of its safepoints. */
public final class SafepointLog
{
    private static final Pattern LINE =
        Pattern.compile("\\[(\\d+)ns] Safepoint \"([^\"]+)\".* Total: *(\\d+) ns.*");

    private SafepointLog()
    {
    }

    /** Makes a JVM write the log into a directory, with the id of its process in the file's name. */
    public static List<String> jvmOptions(final Path directory)
    {
        // Log asynchronously, or a busy disk would block the logging thread, and with it all others.
        return List.of("-Xlog:async", "-Xlog:safepoint:file=" + directory.resolve("safepoints-%p.log") +
            ":timenanos:filecount=0");
    }

    /**
     * Reads the log of one process, in order of time.
     *
     * @throws IOException if there is no such log.
     */
    public static List<Safepoint> read(final Path directory, final long processId, final String process)
        throws IOException
    {
        final List<Safepoint> safepoints = new ArrayList<>();
        for (final String line : Files.readAllLines(directory.resolve("safepoints-" + processId + ".log")))
        {
            final Matcher matcher = LINE.matcher(line);
            if (matcher.matches())
            {
                final long endNs = Long.parseLong(matcher.group(1));
                final long lengthNs = Long.parseLong(matcher.group(3));
                safepoints.add(new Safepoint(process, matcher.group(2), new Span(endNs - lengthNs, endNs)));
            }
        }
        return safepoints;
    }
}
