// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.services;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.logging.Formatter;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tells from a member's output what it was doing at some time: collections, hashes, snapshots and changes of leader. A
 * line starts with the time at which its event ended, and ends with the duration if there is one.
 */
final class Timeline
{
    /** Makes a JVM print its collections in this form. */
    static final String GC_OPTION = "-Xlog:gc:stdout:timemillis";

    private static final Pattern LINE = Pattern.compile("(?m)^\\[(\\d+)ms] (.*?(?:(\\d+)(?:[.,]\\d+)? ?ms)?)$");

    /** A member logs a change of leader a moment after it. */
    private static final long SLACK_MS = 100;
    private static final Logger SERVICES = Logger.getLogger("io.synod.services");

    private Timeline()
    {
    }

    /** Makes this member print its log in this form. */
    static void printLog()
    {
        SERVICES.setLevel(Level.FINE);
        for (final Handler handler : Logger.getLogger("").getHandlers())
        {
            handler.setLevel(Level.FINE);
            handler.setFormatter(new Formatter()
            {
                @Override
                public String format(final LogRecord line)
                {
                    return "[" + line.getMillis() + "ms] " + formatMessage(line) +
                        (line.getThrown() == null ? "" : ": " + line.getThrown()) + System.lineSeparator();
                }
            });
        }
    }

    /** Returns the events that overlap a period of the wall clock, each with its start relative to that period. */
    static List<String> during(final long fromMs, final long toMs, final String output)
    {
        final List<String> events = new ArrayList<>();
        for (final Matcher line = LINE.matcher(output); line.find();)
        {
            final long endMs = Long.parseLong(line.group(1));
            final long startMs = endMs - (line.group(3) == null ? 0 : Long.parseLong(line.group(3)));
            if (endMs >= fromMs - SLACK_MS && startMs <= toMs + SLACK_MS)
            {
                events.add(String.format(Locale.ROOT, "%+d ms: %s", startMs - fromMs, line.group(2)));
            }
        }
        return events;
    }
}
