// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

import org.agrona.collections.LongHashSet;

import io.synod.protocol.ConfigException;

/**
 * Commands and timers that are withheld from a state machine because they make it throw. An operator lists them in a
 * text file in each member's directory: a line {@code 17} for a command, {@code timer 5 at 1766000000000000000} for a
 * timer.
 * <p>
 * The file must be the same on every member. A line must stay as long as any member's log has that command, because the
 * command may be replayed at each restart. Snapshots contain the digest of what was skipped before them.
 */
public final class SkipList
{
    private static final String FILE = "skipped";
    private static final Pattern COMMAND = Pattern.compile("\\d{1,18}");
    private static final Pattern TIMER = Pattern.compile("timer -?\\d{1,19} at \\d{1,19}");

    private final Path file;
    private final LongHashSet commands = new LongHashSet();
    private final Set<String> timers = new HashSet<>();

    private SkipList(final Path file)
    {
        this.file = file;
    }

    /** An empty list, for a member without a directory. */
    public static SkipList empty()
    {
        return new SkipList(Path.of(FILE));
    }

    /** Reads a member's file. Throws {@link ConfigException} if it cannot be read, or has an invalid line. */
    public static SkipList read(final Path directory)
    {
        final SkipList list = new SkipList(directory.resolve(FILE));
        try
        {
            final List<String> lines = Files.exists(list.file) ? Files.readAllLines(list.file) : List.of();
            for (int i = 0; i < lines.size(); i++)
            {
                list.add(i + 1, lines.get(i).strip());
            }
        }
        catch (final IOException ex)
        {
            throw new ConfigException(list.file + " cannot be read: " + ex);
        }
        return list;
    }

    private void add(final int number, final String line)
    {
        if (line.isEmpty() || line.startsWith("#"))
        {
            return;
        }
        if (COMMAND.matcher(line).matches())
        {
            commands.add(Long.parseLong(line));
        }
        else if (TIMER.matcher(line).matches())
        {
            timers.add(line);
        }
        else
        {
            throw new ConfigException(file + ", line " + number + ": '" + line + "' must be the sequence of a " +
                "command, such as '17', or a timer, such as 'timer 5 at 1766000000000000000'");
        }
    }

    boolean hasCommand(final long sequence)
    {
        return !commands.isEmpty() && commands.contains(sequence);
    }

    boolean hasTimer(final long timerId, final long timeNs)
    {
        return !timers.isEmpty() && timers.contains(timerLine(timerId, timeNs));
    }

    static String timerLine(final long timerId, final long timeNs)
    {
        return "timer " + timerId + " at " + timeNs;
    }

    /** The advice for a state machine that throws on a command or timer. */
    String advice(final String line)
    {
        return "Every member stops here, at every restart, until the state machine is fixed. To skip this instead: " +
            "stop all members, add the line '" + line + "' to " + file +
            " and to the same file on every other member, and restart them. Never remove that line";
    }
}
