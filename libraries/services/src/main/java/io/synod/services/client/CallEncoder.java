// SPDX-License-Identifier: Apache-2.0
package io.synod.services.client;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.io.SerializedString;

import io.synod.services.calls.Codec;
import io.synod.services.contract.EncodedCall;
import io.synod.services.contract.ServiceInterface;
import io.synod.services.contract.ServiceMethod;
import io.synod.services.json.JsonOutput;
import io.synod.services.oldformats.FormatMarks;
import io.synod.services.oldformats.JacksonForms;

/** Encodes the calls of one method. It is thread-safe. */
final class CallEncoder
{
    /** Those that no call is using. In a thread-local, a container's threads would keep the class loader alive. */
    private static final Queue<JsonOutput> OUTPUTS = new ConcurrentLinkedQueue<>();

    @FunctionalInterface
    private interface ArgumentWriter
    {
        void write(int index, Object argument, JsonGenerator out) throws IOException;
    }

    private final ServiceMethod method;
    private final SerializedString name;
    private final List<Codec> parameters;
    private final ArgumentWriter byShapes;
    private final JacksonForms jackson;

    CallEncoder(final ServiceInterface service, final ServiceMethod method, final JacksonForms jackson)
    {
        this.method = method;
        this.jackson = jackson;
        name = new SerializedString(method.name);
        parameters = service.mapping.methods.get(method).parameters();
        byShapes = (index, argument, out) -> parameters.get(index).write(argument, out);
    }

    EncodedCall encode(final Object[] arguments)
    {
        for (int i = 0; i < parameters.size(); i++)
        {
            if (arguments[i] == null && (method.parameters.get(i).isOptional() || !parameters.get(i).acceptsNull()))
            {
                throw new NullPointerException("argument " + (i + 1) + " of " + method.name +
                    " must not be null: declare it as an Optional if it can be absent");
            }
        }
        final byte[] other = jackson.mayDiffer(method) ? jacksonForm(arguments) : null;
        try
        {
            final byte[] request = write(arguments, byShapes);
            return new EncodedCall(method, !method.isVoid(), request,
                other == null || Arrays.equals(request, other) ? null : FormatMarks.asJacksonForm(other), null);
        }
        catch (final IOException ex)
        {
            final IllegalArgumentException failure = new IllegalArgumentException(
                "the arguments of " + method.name + " cannot be encoded: " + ex.getMessage(), ex);
            if (other == null)
            {
                throw failure;
            }
            return new EncodedCall(method, !method.isVoid(), null, FormatMarks.asJacksonForm(other), failure);
        }
    }

    /** Returns null if Jackson cannot write the arguments, or if a member would read other values. */
    private byte[] jacksonForm(final Object[] arguments)
    {
        try
        {
            return write(arguments, (index, argument, out) -> jackson.writeArgument(method, index, argument, out));
        }
        catch (final IOException ex)
        {
            return null;
        }
    }

    private byte[] write(final Object[] arguments, final ArgumentWriter writer) throws IOException
    {
        final JsonOutput output = Objects.requireNonNullElseGet(OUTPUTS.poll(), JsonOutput::new);
        final JsonGenerator out = output.begin();
        out.writeStartObject();
        out.writeFieldName(name);
        out.writeStartArray();
        for (int i = 0; i < parameters.size(); i++)
        {
            writer.write(i, arguments[i], out);
        }
        out.writeEndArray();
        out.writeEndObject();
        final byte[] request = output.endAndCopy();
        OUTPUTS.add(output);
        return request;
    }
}
