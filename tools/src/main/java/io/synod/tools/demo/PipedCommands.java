// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.demo;

import io.synod.tools.cli.LineFeed;

/**
 * Supplies the lines of standard input, and commands from another source until the first line arrives. Not thread-safe.
 */
final class PipedCommands implements CommandSource
{
    private final LineFeed lines;
    /** Null after the first line. */
    private CommandSource untilFirst;

    /** {@code untilFirst} supplies commands until the first line arrives, and may be null. */
    PipedCommands(final LineFeed lines, final CommandSource untilFirst)
    {
        this.lines = lines;
        this.untilFirst = untilFirst;
    }

    @Override
    public byte[] next()
    {
        final byte[] line = lines.poll();
        if (line != null)
        {
            untilFirst = null;
        }
        return untilFirst == null ? line : untilFirst.next();
    }

    @Override
    public boolean isEnded()
    {
        return untilFirst == null && lines.isEnded();
    }

    /** Whether the commands now come only from the input. */
    boolean isBegun()
    {
        return untilFirst == null;
    }

    /** Whether lines are still waiting, or more may arrive. */
    boolean isMoreToCome()
    {
        return lines.waiting() > 0 || isBegun() && !lines.isEnded();
    }
}
