// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;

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
