// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Locale;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A frame's bytes as they were pinned once. */
public final class GoldenFile
{
    private static final Path DIRECTORY = Path.of("src", "test", "resources", "golden");
    private static final int BYTES_PER_LINE = 16;

    private GoldenFile()
    {
    }

    /**
     * Compares a frame with the file that has its message's name, in folders below {@code golden}.
     *
     * @throws IOException if the file cannot be read.
     */
    public static void check(final Enum<?> message, final byte[] frame, final String... folders) throws IOException
    {
        final Path directory = DIRECTORY.resolve(Path.of("", folders));
        final Path file = directory.resolve(message.name().toLowerCase(Locale.ROOT) + ".hex");
        final String now = lines(frame);
        if (Boolean.getBoolean("golden.rewrite"))
        {
            Files.createDirectories(directory);
            Files.writeString(file, now);
        }

        assertTrue(Files.exists(file), () -> "no " + file + ": a new message is pinned with -Dgolden.rewrite=true");
        assertEquals(Files.readString(file), now, () -> message + " changed on the wire. Programs of different" +
            " releases would not understand each other: append a field instead (docs/internals/wire.md)." +
            " If it is meant," +
            " rewrite " + file + " with -Dgolden.rewrite=true, and mark it Breaking in CHANGELOG.md");
    }

    /**
     * Reads a frame of an earlier version of the schema, from folders below {@code golden}; null if that version had no
     * such message.
     *
     * @throws IOException if the file cannot be read.
     */
    public static byte[] read(final Enum<?> message, final String... folders) throws IOException
    {
        final Path file =
            DIRECTORY.resolve(Path.of("", folders)).resolve(message.name().toLowerCase(Locale.ROOT) + ".hex");
        return Files.exists(file) ? HexFormat.of().parseHex(Files.readString(file).replaceAll("\\s", "")) : null;
    }

    private static String lines(final byte[] frame)
    {
        final HexFormat hex = HexFormat.ofDelimiter(" ");
        final StringBuilder text = new StringBuilder();
        for (int at = 0; at < frame.length; at += BYTES_PER_LINE)
        {
            text.append(hex.formatHex(frame, at, Math.min(at + BYTES_PER_LINE, frame.length))).append('\n');
        }
        return text.toString();
    }
}
