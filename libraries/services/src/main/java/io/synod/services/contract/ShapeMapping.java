// SPDX-License-Identifier: Apache-2.0
package io.synod.services.contract;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.type.TypeFactory;

import io.synod.services.calls.Codec;
import io.synod.services.calls.CodecException;
import io.synod.services.calls.Codecs;
import io.synod.services.calls.ExceptionCodec;

/** The codecs of an interface's methods, events and exceptions, by the same rules as the state. */
public final class ShapeMapping implements Mapping
{
    /** {@code result} is null for a void method. */
    public record Signature(List<Codec> parameters, Codec result)
    {
    }

    public final Codecs codecs;
    public final Map<ServiceMethod, Signature> methods = new HashMap<>();
    public final Map<Class<?>, Codec> events = new HashMap<>();
    public final Map<Class<?>, ExceptionCodec> exceptions = new HashMap<>();

    public ShapeMapping(final ServiceInterface service, final Codecs codecs)
    {
        this.codecs = codecs;
        service.methods.values().forEach(this::add);
        service.events.forEach((name, type) ->
        {
            final Codec codec = codecs.of(
                TypeFactory.defaultInstance().constructType(type), "@Emits of " + service.type.getSimpleName());
            if (codecs.types.add(ServiceInterface.eventElement(name), codec.description))
            {
                events.put(type, codec);
            }
        });
    }

    private void add(final ServiceMethod method)
    {
        final List<Codec> parameters = IntStream.range(0, method.parameters.size()).mapToObj(index ->
            codecs.ofParameter(method.method, index, method.parameters.get(index).declared(), method.path)).toList();
        final Codec result = method.isVoid() ? null : codecs.of(method.result.declared(), method.path);
        if (codecs.types.add(method.element, method.describe(result == null ? "void" : result.description,
            parameters.stream().map(parameter -> parameter.description).toList())))
        {
            methods.put(method, new Signature(parameters, result));
        }
        method.exceptions.forEach(exception ->
            exceptions.computeIfAbsent(exception, type -> codecs.ofException(type, method.path)));
    }

    @Override
    public boolean has(final ServiceMethod method)
    {
        return methods.containsKey(method);
    }

    @Override
    public List<String> parametersOf(final ServiceMethod method)
    {
        return methods.get(method).parameters.stream().map(parameter -> parameter.description).toList();
    }

    @Override
    public Object readArgument(final ServiceMethod method, final int index, final JsonParser in)
        throws IOException, Refusal
    {
        final Codec codec = methods.get(method).parameters.get(index);
        if (in.hasToken(JsonToken.VALUE_NULL) && !codec.acceptsNull())
        {
            throw Refusal.ofArgument(method, index, codec.description, ": it is null");
        }
        try
        {
            return codec.read(in);
        }
        catch (final CodecException ex)
        {
            throw ex.inactivePart() != null ? Refusal.inactive(ex.inactivePart()) :
                Refusal.ofArgument(method, index, codec.description,
                    ex.detail() + (ex.getCause() == null ? "" : ": " + Refusal.describe(ex.getCause())));
        }
    }

    @Override
    public void writeResult(final ServiceMethod method, final Object result, final JsonGenerator out) throws IOException
    {
        methods.get(method).result.write(result, out);
    }

    @Override
    public boolean writeEvent(final Class<?> type, final Object event, final JsonGenerator out) throws IOException
    {
        final Codec codec = events.get(type);
        if (codec != null)
        {
            codec.write(event, out);
        }
        return codec != null;
    }

    @Override
    public String fieldsOf(final Class<?> declared, final Exception thrown) throws IOException
    {
        return exceptions.get(declared).fieldsOf(thrown);
    }
}
