// SPDX-License-Identifier: Apache-2.0
package io.synod.support;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import java.util.TreeSet;

import org.agrona.DirectBuffer;

/** Selects commands by subject. Immutable. */
public final class SubjectFilter
{
    public static final int MAX_PATTERNS = 256;
    public static final int MAX_LENGTH = 4096;
    /** Stands for the {@link #id} of a reader that gets all commands. */
    public static final long NO_FILTER_ID = 1;

    private final String text;
    private final byte[][] names;
    private final boolean[] arePrefixes;
    private final long fromSequence;

    private SubjectFilter(final String[] patterns, final long fromSequence)
    {
        if (patterns.length < 1 || patterns.length > MAX_PATTERNS)
        {
            throw invalid();
        }
        this.fromSequence = fromSequence;
        names = new byte[patterns.length][];
        arePrefixes = new boolean[patterns.length];
        for (int i = 0; i < patterns.length; i++)
        {
            final String pattern = Objects.requireNonNull(patterns[i], "a pattern must not be null");
            arePrefixes[i] = pattern.endsWith("*");
            final String name = arePrefixes[i] ? pattern.substring(0, pattern.length() - 1) : pattern;
            if (name.contains("*"))
            {
                throw new IllegalArgumentException("a pattern may have '*' only once, at its end, as in 'stock.*'");
            }
            names[i] = arePrefixes[i] && name.isEmpty() ? new byte[0] : SubjectText.bytesOf(name);
        }
        text = String.join("\n", patterns);
        if (encode().length > MAX_LENGTH)
        {
            throw invalid();
        }
    }

    private static IllegalArgumentException invalid()
    {
        return new IllegalArgumentException("a filter has 1 to " + MAX_PATTERNS + " patterns, and at most " +
            MAX_LENGTH + " bytes in all, with one byte between patterns: use a prefix, such as 'stock.*'");
    }

    /**
     * Each pattern is a subject, or a prefix followed by {@code *}. Throws {@link IllegalArgumentException} for an
     * invalid one.
     */
    public static SubjectFilter of(final String... patterns)
    {
        return new SubjectFilter(Objects.requireNonNull(patterns, "patterns must not be null").clone(), 1);
    }

    /** Returns a filter that also passes every command before a sequence. */
    public SubjectFilter from(final long sequence)
    {
        return new SubjectFilter(patterns(), sequence);
    }

    public String[] patterns()
    {
        return text.split("\n", -1);
    }

    /** Reads the result of {@link #encode}. Returns null if it is invalid. */
    public static SubjectFilter decode(
        final DirectBuffer buffer, final int offset, final int length, final long fromSequence)
    {
        if (length > MAX_LENGTH)
        {
            return null;
        }
        final byte[] bytes = Buffers.copy(buffer, offset, length);
        try
        {
            final SubjectFilter filter =
                new SubjectFilter(new String(bytes, StandardCharsets.UTF_8).split("\n", -1), fromSequence);
            return Arrays.equals(bytes, filter.encode()) ? filter : null;
        }
        catch (final IllegalArgumentException ex)
        {
            return null;
        }
    }

    /** Returns the patterns as lines of UTF-8. */
    public byte[] encode()
    {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Returns a negative hash of the set of patterns, whatever their order. Named subscriptions store it, so its
     * definition must not change.
     */
    public long id()
    {
        final String set = String.join("\n", new TreeSet<>(Arrays.asList(patterns())));
        final byte[] hash = MessageDigests.sha256().digest(set.getBytes(StandardCharsets.UTF_8));
        return ByteBuffer.wrap(hash).getLong() | Long.MIN_VALUE;
    }

    /** Returns a positive part of {@link #id}. Positions store it, so its definition must not change either. */
    public int shortId()
    {
        return Math.max(1, (int)id() & Integer.MAX_VALUE);
    }

    public long fromSequence()
    {
        return fromSequence;
    }

    /** Whether a command passes. The length of its subject is 0 if it has none. */
    public boolean matches(final long sequence, final DirectBuffer subject, final int offset, final int length)
    {
        for (int i = 0; i < names.length && length > 0; i++)
        {
            final byte[] name = names[i];
            if (arePrefixes[i] ? name.length <= length : name.length == length)
            {
                // Subjects usually differ at the end.
                int left = name.length;
                while (left > 0 && name[left - 1] == subject.getByte(offset + left - 1))
                {
                    left--;
                }
                if (left == 0)
                {
                    return true;
                }
            }
        }
        return sequence < fromSequence;
    }

    @Override
    public String toString()
    {
        return text.replace('\n', ' ') + " from " + fromSequence;
    }
}
