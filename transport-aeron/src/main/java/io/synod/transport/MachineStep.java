// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.synod.annotation.Internal;

/**
 * A command, or one firing of a timer. The slot and the time of its entry distinguish it from a command that gets the
 * same sequence after a restore from a backup.
 *
 * @param id   the sequence of the command, or the id of the timer.
 * @param slot 0, like the time, while an operator's tool has yet to learn it.
 */
@Internal
public record MachineStep(boolean isTimer, long id, long slot, long timeNs)
{
    private static final Pattern LINE = Pattern.compile("(command|timer) (-?\\d+) in slot (\\d+) at (\\d+)");

    /** Returns the step with these fields of a message; null if they are out of range. */
    public static MachineStep of(final int isTimer, final long id, final long slot, final long timeNs)
    {
        final boolean isValid = (isTimer == 1 || isTimer == 0 && id > 0) && slot >= 0 && timeNs >= 0;
        return isValid ? new MachineStep(isTimer == 1, id, slot, timeNs) : null;
    }

    /** Parses a {@link #line}; returns null for any other text. */
    public static MachineStep parse(final String line)
    {
        final Matcher parts = LINE.matcher(line);
        try
        {
            return !parts.matches() ? null : of("timer".equals(parts.group(1)) ? 1 : 0,
                Long.parseLong(parts.group(2)), Long.parseLong(parts.group(3)), Long.parseLong(parts.group(4)));
        }
        catch (final NumberFormatException tooLong)
        {
            return null;
        }
    }

    /** The form in which files store the step. */
    public String line()
    {
        return this + " in slot " + slot + " at " + timeNs;
    }

    /** Whether {@code other} is this step, or may be if this one has no slot. */
    public boolean matches(final MachineStep other)
    {
        return slot == 0 ? isTimer == other.isTimer && id == other.id : equals(other);
    }

    /** The command with which an operator skips this step. */
    public String skipCommand()
    {
        return "synod skip " + (isTimer ? "--timer=" : "") + id;
    }

    @Override
    public String toString()
    {
        return (isTimer ? "timer " : "command ") + id;
    }
}
