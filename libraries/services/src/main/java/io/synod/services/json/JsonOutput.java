// SPDX-License-Identifier: Apache-2.0
package io.synod.services.json;

import java.io.ByteArrayOutputStream;
import java.io.IOException;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;

/** A reusable buffer with a JSON generator. Creating a generator for each response would cost more than writing it. */
public final class JsonOutput
{
    private static final JsonFactory FACTORY = Mappers.forRequests().getFactory();
    private static final int RETAINED_LENGTH = 64 << 10;

    private Bytes bytes;
    private JsonGenerator generator;
    private boolean isComplete;

    /** Returns a separate generator with the same settings. */
    public static JsonGenerator generatorOf(final ByteArrayOutputStream bytes) throws IOException
    {
        return FACTORY.createGenerator(bytes);
    }

    /** Discards the previous value, and returns the generator for the next one. */
    public JsonGenerator begin() throws IOException
    {
        if (!isComplete || bytes.size() > RETAINED_LENGTH)
        {
            bytes = new Bytes();
            generator = FACTORY.createGenerator(bytes).setRootValueSeparator(null);
        }
        isComplete = false;
        bytes.reset();
        return generator;
    }

    /** Completes the value, and returns its length. */
    public int end() throws IOException
    {
        generator.flush();
        isComplete = true;
        return bytes.size();
    }

    /** Returns an array that starts with the value. It is valid until the next {@link #begin}. */
    public byte[] array()
    {
        return bytes.array();
    }

    /** Completes the value, and returns a copy of it. */
    public byte[] endAndCopy() throws IOException
    {
        end();
        return bytes.toByteArray();
    }

    private static final class Bytes extends ByteArrayOutputStream
    {
        byte[] array()
        {
            return buf;
        }
    }
}
