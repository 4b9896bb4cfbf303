// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;

import org.agrona.collections.LongHashSet;

import io.synod.protocol.ConfigException;
import io.synod.support.PrivateFiles;
import io.synod.system.PortableFiles;
import io.synod.transport.MachineStep;

/**
 * Commands and timers that are withheld from a state machine because they make it fail. The file {@code skipped} has a
 * {@link MachineStep#line} for each that {@code synod skip} has named, and members pass those on to their peers. An
 * operator may also write {@code 17} or {@code timer 5 at 1766000000000000000}, which holds for this member alone.
 * <p>
 * A line must stay as long as any member's log has that command, because the command may be replayed at each restart.
 * Snapshots contain the digest of what was skipped before them. One thread at a time may write files; the other methods
 * are thread-safe.
 */
public final class SkipList
{
    private static final String FILE = "skipped";
    /** Has the step at which the state machine has last failed. */
    private static final String FAILED_FILE = "failed";
    private static final Pattern COMMAND = Pattern.compile("\\d{1,18}");
    private static final Pattern TIMER = Pattern.compile("timer -?\\d{1,19} at \\d{1,19}");

    /** Null for a member without a directory. */
    private final Path file;
    private final LongHashSet commands = new LongHashSet();
    private final Set<String> timers = new HashSet<>();
    private final CopyOnWriteArrayList<MachineStep> steps = new CopyOnWriteArrayList<>();
    private volatile List<MachineStep> stored = List.of();

    private SkipList(final Path file)
    {
        this.file = file;
    }

    /** An empty list, for a member without a directory. */
    public static SkipList empty()
    {
        return new SkipList(null);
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
        list.stored = List.copyOf(list.steps);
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
        else if (MachineStep.parse(line) != null)
        {
            add(MachineStep.parse(line));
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

    /** Whether {@code synod skip} has named a step. */
    boolean hasStep(final boolean isTimer, final long id, final long slot, final long timeNs)
    {
        for (int i = 0; i < steps.size(); i++)
        {
            final MachineStep step = steps.get(i);
            if (step.id() == id && step.isTimer() == isTimer && step.slot() == slot && step.timeNs() == timeNs)
            {
                return true;
            }
        }
        return false;
    }

    /** Skips a step from now on. It is durable after the next {@link #store}. */
    public void add(final MachineStep step)
    {
        steps.addIfAbsent(step);
    }

    /** The steps from {@code synod skip} that are durable. */
    public List<MachineStep> stored()
    {
        return stored;
    }

    public boolean isStored()
    {
        return stored.size() == steps.size();
    }

    /** Adds the new steps to the file. */
    public void store() throws IOException
    {
        if (!isStored())
        {
            final List<MachineStep> all = List.copyOf(steps);
            final Set<String> lines = new LinkedHashSet<>(Files.exists(file) ? Files.readAllLines(file) : List.of());
            all.forEach(step -> lines.add(step.line()));
            replace(file, lines);
            stored = all;
        }
    }

    /** Returns the step of the last {@link #writeFailed}; null if there is none. */
    public MachineStep readFailed()
    {
        try
        {
            return file == null ? null : MachineStep.parse(Files.readString(file.resolveSibling(FAILED_FILE)).strip());
        }
        catch (final IOException missing)
        {
            // If the state machine still fails, the file is written again.
            return null;
        }
    }

    public void writeFailed(final MachineStep step) throws IOException
    {
        if (file != null)
        {
            replace(file.resolveSibling(FAILED_FILE), List.of(step.line()));
        }
    }

    public void deleteFailed() throws IOException
    {
        Files.deleteIfExists(file.resolveSibling(FAILED_FILE));
    }

    /** Replaces a file atomically and durably. */
    static void replace(final Path target, final Iterable<String> lines) throws IOException
    {
        final Path temporary = target.resolveSibling(target.getFileName() + ".tmp");
        PortableFiles.sync(Files.write(PrivateFiles.recreateFile(temporary), lines));
        PortableFiles.rename(temporary, target);
        PortableFiles.syncDirectory(target.toAbsolutePath().getParent());
    }
}
