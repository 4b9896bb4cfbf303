// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.synod.annotation.Internal;
import io.synod.options.Option;
import io.synod.options.OptionText;
import io.synod.protocol.ConfigException;
import io.synod.transport.keys.KeyFile;

/**
 * Reads options from files and command lines. Rejects what Java would silently misread: a repeated option, a comment
 * after a value, or a path that only a shell understands.
 *
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag")
@Internal
public final class Options
{
    private static final char BYTE_ORDER_MARK = '\uFEFF';

    /** Matches a comment after a value. An escaped comment sign does not match, as it follows a backslash. */
    private static final Pattern TRAILING_COMMENT = Pattern.compile("^\\s*[^\\s#!].*?\\s(#|;|//)");

    /** Matches a single backslash before any letter except t, n, r, f and u. {@link Properties} would drop it. */
    private static final Pattern LOST_BACKSLASH =
        Pattern.compile("^\\s*[^\\s#!](?:[^\\\\]|\\\\[^A-Za-z]|\\\\[tnrfu])*\\\\([A-Za-z&&[^tnrfu]])");

    private Options()
    {
    }

    /**
     * Reads an options file, with one {@code name=value} in each line and the rules of {@link Properties}. The file is
     * UTF-8, or UTF-16 if it begins with a byte order mark.
     *
     * @param file the options file.
     * @return the options of the file.
     * @throws ConfigException if the file cannot be read, a line is invalid, or an option is repeated.
     */
    public static Properties read(final Path file)
    {
        try
        {
            final Properties properties = parse(file, decode(file, Files.readAllBytes(file)).lines().toList());
            if (properties.containsKey(NodeOptions.SECRET.name()))
            {
                KeyFile.checkPrivate(file, "the options file " + file + " has a secret, and");
            }
            return properties;
        }
        catch (final NoSuchFileException ex)
        {
            throw new ConfigException("there is no options file " + file);
        }
        catch (final IOException | IllegalArgumentException ex)
        {
            throw new ConfigException("the options file " + file + " cannot be read: " + ex.getMessage());
        }
    }

    private static Properties parse(final Path file, final List<String> lines) throws IOException
    {
        final Properties properties = new Properties();
        final Map<String, Integer> lineNumbers = new HashMap<>();
        int first = 0;
        for (int last = 0; last < lines.size(); last++)
        {
            final String where = file + ", line " + (last + 1) + ": ";
            checkLine(where, lines.get(last));
            if (isContinued(where, lines.get(last)) && last + 1 < lines.size())
            {
                continue;
            }
            final Properties option = new Properties();
            option.load(new StringReader(String.join("\n", lines.subList(first, last + 1))));
            for (final String name : option.stringPropertyNames())
            {
                final Integer earlier = lineNumbers.put(name, first + 1);
                if (earlier != null)
                {
                    throw new ConfigException(file + ": " + name + " is set twice, in line " + earlier + " and line " +
                        (first + 1) + ": remove one of them, or join a list with commas");
                }
            }
            properties.putAll(option);
            first = last + 1;
        }
        return properties;
    }

    /** Allows a continuation only where no value can end, so that a path such as {@code data\} swallows no line. */
    private static boolean isContinued(final String where, final String line)
    {
        final String text = line.stripLeading();
        final String beforeBackslashes = text.replaceFirst("\\\\+$", "");
        if (text.startsWith("#") || text.startsWith("!") || (text.length() - beforeBackslashes.length()) % 2 == 0)
        {
            return false;
        }
        if (!text.matches(".*[,=]\\s*\\\\"))
        {
            throw new ConfigException(where + "the backslash at the end would join the next line to the value: " +
                "remove it, or continue a list after a comma");
        }
        return true;
    }

    private static void checkLine(final String where, final String line)
    {
        final Matcher comment = TRAILING_COMMENT.matcher(line);
        if (comment.find())
        {
            throw new ConfigException(where + "a comment needs a separate line, '" +
                line.substring(comment.start(1)) + "' would be part of the value; if it is, write \\" +
                comment.group(1));
        }
        final Matcher backslash = LOST_BACKSLASH.matcher(line);
        if (backslash.find())
        {
            throw new ConfigException(where + "the backslash before '" + backslash.group(1) +
                "' would be dropped: write / or \\\\ in a path");
        }
    }

    private static String decode(final Path file, final byte[] bytes)
    {
        final boolean isBigEndian = startsWith(bytes, 0xFE, 0xFF);
        final boolean isUtf16 = isBigEndian || startsWith(bytes, 0xFF, 0xFE);
        final Charset charset = isBigEndian ? StandardCharsets.UTF_16BE :
            isUtf16 ? StandardCharsets.UTF_16LE : StandardCharsets.UTF_8;
        final CharsetDecoder decoder = charset.newDecoder();
        final CharBuffer text = CharBuffer.allocate(bytes.length + 1);
        final CoderResult result = decoder.decode(ByteBuffer.wrap(bytes), text, true);
        text.flip();
        // English text in UTF-16 without a byte order mark is valid UTF-8, but every second character is a zero.
        final int zero = text.toString().indexOf('\0');
        if (result.isError() || zero >= 0)
        {
            final String read = zero >= 0 ? text.toString().substring(0, zero) : text.toString();
            throw new ConfigException("the options file " + file + " is not " + (isUtf16 ? "UTF-16" : "UTF-8") +
                ", line " + (1 + read.chars().filter(c -> c == '\n').count()) + ": save it as UTF-8");
        }
        return text.length() > 0 && text.charAt(0) == BYTE_ORDER_MARK ? text.toString().substring(1) : text.toString();
    }

    private static boolean startsWith(final byte[] bytes, final int first, final int second)
    {
        return bytes.length >= 2 && (bytes[0] & 0xFF) == first && (bytes[1] & 0xFF) == second;
    }

    /**
     * Returns the exact name of an option, given a spelling that may differ in case and separators, such as the name of
     * an environment variable.
     *
     * @param spelling such as {@code RETENTION_MAX_BYTES} or {@code named-logs}.
     * @return the name that the builders take, or the argument if no option of a member or a client matches it.
     */
    public static String name(final String spelling)
    {
        return Stream.concat(NodeOptions.ofMember().stream(), NodeOptions.ofClient().stream()).map(Option::name)
            .filter(name -> withoutSeparators(name).equalsIgnoreCase(withoutSeparators(spelling))).findFirst()
            .orElse(spelling);
    }

    private static String withoutSeparators(final String name)
    {
        return name.replaceAll("[._-]", "");
    }

    /**
     * Parses a path.
     *
     * @param name the option's name, for error messages.
     * @param text the option's value.
     * @return the path.
     * @throws ConfigException if the text is not a path, or would be misread, as {@code ~/data} would.
     */
    public static Path path(final String name, final String text)
    {
        return OptionText.path(name, text);
    }

    /**
     * Parses a duration.
     *
     * @param name the option's name, for error messages.
     * @param text a whole number followed by {@code ns}, {@code us}, {@code ms}, {@code s}, {@code m} or {@code min},
     *             {@code h} or {@code d}.
     * @return nanoseconds.
     * @throws ConfigException if the text is not a duration.
     */
    public static long duration(final String name, final String text)
    {
        return OptionText.duration(name, text);
    }

    /**
     * Parses a size.
     *
     * @param name the option's name, for error messages.
     * @param text a whole number, optionally followed by {@code k}, {@code m} or {@code g}.
     * @return bytes.
     * @throws ConfigException if the text is not a size.
     */
    public static long size(final String name, final String text)
    {
        return OptionText.size(name, text);
    }
}
