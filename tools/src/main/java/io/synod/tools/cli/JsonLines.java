// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.util.Collection;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.MinimalPrettyPrinter;

/** Prints machine-readable JSON, one object per line. */
public final class JsonLines
{
    @FunctionalInterface
    public interface Fields
    {
        void write(JsonGenerator json) throws IOException;
    }

    /** Writes the fields of the object for one item. */
    @FunctionalInterface
    public interface ItemFields<T>
    {
        void write(JsonGenerator json, T item) throws IOException;
    }

    private final JsonGenerator json;
    private final PrintWriter out;

    public JsonLines(final PrintWriter out)
    {
        this.out = out;
        try
        {
            json = new JsonFactory().createGenerator(out);
            json.disable(JsonGenerator.Feature.FLUSH_PASSED_TO_STREAM);
            json.setPrettyPrinter(new MinimalPrettyPrinter(""));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    public static <T> void printAll(final PrintWriter out, final Collection<T> items, final ItemFields<T> fields)
    {
        final JsonLines lines = new JsonLines(out);
        items.forEach(item -> lines.print(json -> fields.write(json, item)));
    }

    public static <T> void writeArray(
        final JsonGenerator json, final String name, final Collection<T> items, final ItemFields<T> fields)
        throws IOException
    {
        json.writeArrayFieldStart(name);
        for (final T item : items)
        {
            json.writeStartObject();
            fields.write(json, item);
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    /** Writes a field whose value is a number, or null if {@code isUnknown}. */
    public static void writeNumber(
        final JsonGenerator json, final String name, final long value, final boolean isUnknown) throws IOException
    {
        json.writeObjectField(name, isUnknown ? null : value);
    }

    public void print(final Fields fields)
    {
        try
        {
            json.writeStartObject();
            fields.write(json);
            json.writeEndObject();
            json.flush();
            out.println();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
