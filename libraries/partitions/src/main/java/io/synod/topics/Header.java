// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;

import io.synod.topics.format.RecordFormat;

/** A header of a record: a name, and a value of bytes. A record may have several with the same name. Immutable. */
public final class Header
{
    private final RecordFormat.Field field;

    Header(final RecordFormat.Field field)
    {
        this.field = field;
    }

    /**
     * Returns a header whose value is text, stored as UTF-8.
     *
     * @param text not null.
     * @throws IllegalArgumentException if the text is not valid Unicode.
     */
    public static Header of(final String name, final String text)
    {
        return wrap(name, RecordFormat.utf8(Objects.requireNonNull(text, "the value of a header must not be null")));
    }

    /**
     * Returns a header with a copy of these bytes.
     *
     * @param value may be null, as in Kafka.
     */
    public static Header ofBinary(final String name, final byte[] value)
    {
        return wrap(name, value == null ? null : value.clone());
    }

    private static Header wrap(final String name, final byte[] value)
    {
        return new Header(
            new RecordFormat.Field(Objects.requireNonNull(name, "the name of a header must not be null"), value));
    }

    RecordFormat.Field field()
    {
        return field;
    }

    /** Returns the header's name. */
    public String name()
    {
        return field.name();
    }

    /** Returns the value, decoded as UTF-8 with U+FFFD for malformed bytes; null if the value is null. */
    public String text()
    {
        return field.value() == null ? null : new String(field.value(), StandardCharsets.UTF_8);
    }

    /** Returns a copy of the value's bytes; null if the value is null. */
    public byte[] bytes()
    {
        return field.value() == null ? null : field.value().clone();
    }

    @Override
    public boolean equals(final Object other)
    {
        return other instanceof Header header && name().equals(header.name()) &&
            Arrays.equals(field.value(), header.field.value());
    }

    @Override
    public int hashCode()
    {
        return 31 * name().hashCode() + Arrays.hashCode(field.value());
    }

    @Override
    public String toString()
    {
        return name() + "=" + text();
    }
}
