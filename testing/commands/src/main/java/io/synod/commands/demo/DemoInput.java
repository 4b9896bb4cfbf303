// SPDX-License-Identifier: Apache-2.0
package io.synod.commands.demo;

import java.nio.charset.StandardCharsets;

import io.synod.tools.cli.LineFeed;

/** Supplies the demo's commands: generated ones until a line is piped in, then those lines. Not thread-safe. */
final class DemoInput
{
    private static final int ACCOUNTS = 100;
    private static final int ACCOUNT_STEP = 37;

    private final LineFeed lines;
    private boolean isGenerating;
    private int generated;

    /**
     * With {@code isGenerating}, commands are generated until a line arrives. {@code lines} may be null only in that
     * mode.
     */
    DemoInput(final LineFeed lines, final boolean isGenerating)
    {
        this.lines = lines;
        this.isGenerating = isGenerating;
    }

    /** The next command; null if there is none now. */
    byte[] next()
    {
        final byte[] line = lines == null ? null : lines.poll();
        isGenerating &= line == null;
        if (!isGenerating)
        {
            return line;
        }
        generated++;
        final String command = "transfer " + generated + ": " + generated % 1000 + " from account " +
            generated % ACCOUNTS + " to account " + (generated + ACCOUNT_STEP) % ACCOUNTS;
        return command.getBytes(StandardCharsets.US_ASCII);
    }

    boolean isEnded()
    {
        return !isGenerating && lines.isEnded();
    }

    /** Whether the commands now come only from the piped lines. */
    boolean isPiped()
    {
        return !isGenerating;
    }

    /** Whether piped lines are waiting, or the demo uses piped lines and their input has not ended. */
    boolean isMoreToCome()
    {
        return lines.waiting() > 0 || isPiped() && !lines.isEnded();
    }
}
