// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

import io.synod.support.PrivateFiles;
import io.synod.system.PortableFiles;

/**
 * The local copy of a {@link LiveConfig}: a UTF-8 file in the format of {@link Properties}. Its modification time
 * records when the values were last known to be up to date. Only its owner can read it.
 */
final class ConfigFile
{
    final Path path;

    /** The directory of the file must exist. */
    ConfigFile(final Path path)
    {
        this.path = path.toAbsolutePath();
        if (!Files.isDirectory(this.path.getParent()))
        {
            throw new IllegalArgumentException(
                "file=" + path + " cannot be written: its directory does not exist. Create it first");
        }
    }

    boolean exists()
    {
        return Files.exists(path);
    }

    Map<String, String> read() throws IOException
    {
        final Properties properties = new Properties();
        try (Reader reader = Files.newBufferedReader(path))
        {
            properties.load(reader);
        }
        catch (final IllegalArgumentException ex)
        {
            throw new IOException(path + " is damaged: " + ex.getMessage(), ex);
        }
        final Map<String, String> texts = new TreeMap<>();
        properties.stringPropertyNames().forEach(key -> texts.put(key, properties.getProperty(key)));
        return texts;
    }

    Duration age() throws IOException
    {
        final long age = System.currentTimeMillis() - Files.getLastModifiedTime(path).toMillis();
        return Duration.ofMillis(Math.max(0, age));
    }

    void setAge(final Duration age) throws IOException
    {
        setAge(path, age);
    }

    private static void setAge(final Path file, final Duration age) throws IOException
    {
        Files.setLastModifiedTime(file, FileTime.fromMillis(System.currentTimeMillis() - age.toMillis()));
    }

    /** Replaces the file atomically, so that a crash leaves either the old or the new contents. */
    void write(final Map<String, String> texts, final Duration age) throws IOException
    {
        final StringBuilder lines = new StringBuilder(
            "# A local copy, used at startup while the cluster is unreachable. Edits to this file are overwritten.\n");
        texts.forEach((key, text) ->
        {
            append(lines, key, true);
            lines.append(" = ");
            append(lines, text, false);
            lines.append('\n');
        });
        final Path next = PrivateFiles.recreateFile(path.resolveSibling(path.getFileName() + ".new"));
        Files.write(next, lines.toString().getBytes(StandardCharsets.UTF_8),
            StandardOpenOption.WRITE, StandardOpenOption.SYNC);
        setAge(next, age);
        PortableFiles.rename(next, path);
    }

    /** Escapes the characters that {@link Properties#load} would misinterpret. */
    private static void append(final StringBuilder line, final String text, final boolean isKey)
    {
        for (int i = 0; i < text.length(); i++)
        {
            final char letter = text.charAt(i);
            final int control = "\n\r\t\f".indexOf(letter);
            if (control >= 0)
            {
                line.append('\\').append("nrtf".charAt(control));
                continue;
            }
            if (letter == '\\' || letter == ' ' && (isKey || i == 0) || isKey && "=:#!".indexOf(letter) >= 0)
            {
                line.append('\\');
            }
            line.append(letter);
        }
    }
}
