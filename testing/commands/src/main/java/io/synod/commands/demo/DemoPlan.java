// SPDX-License-Identifier: Apache-2.0
package io.synod.commands.demo;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import io.synod.diagnosis.StatusFormat;
import io.synod.protocol.ConfigException;
import io.synod.tools.cli.LineFeed;
import io.synod.tools.data.Pacer;

/** Decides which commands the demo appends, how fast, and when the leader is killed. */
final class DemoPlan
{
    private static final Path STDIN = Path.of("/proc/self/fd/0");
    /** Generated commands per second, unless the user gives a rate. */
    private static final double DEFAULT_RATE = 1000;
    /** The leader is killed after this share of the time, or of the piped lines. */
    private static final double KILL_AFTER = 0.4;

    /** If the number of piped lines is not known, the leader is killed after this many at the latest. */
    private static final int KILL_AFTER_LINES = 4096;

    private final int seconds;
    private final double wantedRate;
    final boolean isKillWanted;
    private LineFeed lines;
    private boolean isPiped;
    private int pipedLines;
    private DemoInput piped;

    /** {@code wantedRate} is in commands per second, and 0 if the user gave none. */
    DemoPlan(final int seconds, final double wantedRate, final boolean isKillWanted)
    {
        this.seconds = seconds;
        this.wantedRate = wantedRate;
        this.isKillWanted = isKillWanted;
    }

    /** Begins to read piped lines while the members start. */
    void openInput()
    {
        if (!isTerminal())
        {
            lines = LineFeed.of(System.in);
        }
    }

    /**
     * Whether standard input is known to be a terminal. A terminal that is not detected is treated as a pipe, which
     * stays empty until the user types.
     */
    private static boolean isTerminal()
    {
        try
        {
            return Files.isSymbolicLink(STDIN) && Files.readSymbolicLink(STDIN).startsWith("/dev");
        }
        catch (final IOException ex)
        {
            return false;
        }
    }

    /** Chooses the source of commands. Call it after the members start, to give piped lines time to arrive. */
    DemoInput source()
    {
        isPiped = lines != null && lines.waiting() > 0;
        pipedLines = isPiped && lines.isRead() ? lines.waiting() : 0;
        if (lines == null || lines.isEnded())
        {
            return new DemoInput(null, true);
        }
        piped = new DemoInput(lines, !isPiped);
        return piped;
    }

    /**
     * Returns a message if some piped lines were not appended; null if all were. {@code isCutShort} is true if the last
     * line taken from the input was not appended.
     */
    String leftOut(final boolean isCutShort)
    {
        if (lines != null && lines.problem() != null)
        {
            throw new ConfigException("the lines that are piped in: " + lines.problem().getMessage());
        }
        return piped != null && (piped.isMoreToCome() || piped.isPiped() && isCutShort) ?
            "stopped after " + seconds + " s: further lines were not appended (--seconds)" : null;
    }

    Pacer pacer()
    {
        if (wantedRate > 0)
        {
            return new Pacer(wantedRate);
        }
        if (!isPiped)
        {
            return new Pacer(DEFAULT_RATE);
        }
        return new Pacer(pipedLines == 0 ? 0 : (double)pipedLines / seconds);
    }

    String describe()
    {
        if (!isPiped)
        {
            return "generated commands, " + Math.round(wantedRate > 0 ? wantedRate : DEFAULT_RATE) +
                " a second for " + seconds + " s" + (piped == null ? "" : ", until lines are piped in");
        }
        return pipedLines == 0 ? "the lines that are piped in, as they come, for " + seconds + " s" :
            "the " + StatusFormat.number(pipedLines) + " lines that are piped in" +
                (wantedRate > 0 ? ", " + Math.round(wantedRate) + " a second" : ", spread over " + seconds + " s");
    }

    /** Whether appending ends now. If the number of piped lines is known, all are appended, however long that takes. */
    boolean isTimeOver(final long elapsedNs)
    {
        return pipedLines == 0 && elapsedNs >= seconds * 1_000_000_000L;
    }

    boolean isKillDue(final long elapsedNs, final int offered)
    {
        return pipedLines == 0 ?
            elapsedNs >= KILL_AFTER * seconds * 1e9 || isPiped && offered >= KILL_AFTER_LINES :
            offered >= (int)(KILL_AFTER * pipedLines);
    }
}
