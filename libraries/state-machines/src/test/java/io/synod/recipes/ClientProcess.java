// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import io.synod.testkit.JavaProcess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A process with a {@link LockClient}, which can be killed and paused, and what it has printed. */
final class ClientProcess extends JavaProcess
{
    private static final long END_SECONDS = 60;

    private final int number;
    private final InputStream printed;
    /** All that is no belief, for the message of a failure. */
    private final List<String> otherLines = new ArrayList<>();
    /** The beginning of a line that is not written whole yet. */
    private String begun = "";

    /** Starts a process with a unique number. What it prints goes to the directory. */
    ClientProcess(final int number, final Path directory, final String members)
    {
        super("client " + number, directory.resolve("client-" + number + ".log"));
        this.number = number;
        start(small(List.of(), LockClient.class, members));
        try
        {
            printed = Files.newInputStream(directory.resolve("client-" + number + ".log"));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    int number()
    {
        return number;
    }

    /** Hands over what was printed since the last call. */
    void read(final Beliefs... listeners)
    {
        final String text;
        try
        {
            text = begun + new String(printed.readAllBytes(), StandardCharsets.UTF_8);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        final int end = text.lastIndexOf('\n') + 1;
        begun = text.substring(end);
        text.substring(0, end).lines().forEach(line ->
        {
            boolean isBelief = false;
            for (final Beliefs listener : listeners)
            {
                isBelief |= listener.hear(number, line);
            }
            if (!isBelief)
            {
                otherLines.add(line);
            }
        });
        assertFalse(hasDied(), () -> "a client has ended by itself" + this);
    }

    /** Lets it give back what it has. */
    void end()
    {
        stop();
        assertTrue(awaitEnd(END_SECONDS), () -> "it does not end" + this);
        assertEquals(0, process().exitValue(), this::toString);
    }

    @Override
    public String toString()
    {
        return "\nclient " + number + (isAlive() ? " runs" : " has ended") + ", and has printed beside its " +
            "beliefs:\n  " + String.join("\n  ", otherLines);
    }
}
