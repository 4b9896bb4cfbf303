// SPDX-License-Identifier: Apache-2.0
package io.synod.services.oldformats;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.exc.InputCoercionException;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.exc.ValueInstantiationException;

import io.synod.services.calls.CodecException;
import io.synod.services.contract.Mapping;
import io.synod.services.contract.Refusal;
import io.synod.services.contract.ServiceInterface;
import io.synod.services.contract.ServiceMethod;
import io.synod.services.json.JsonText;
import io.synod.services.json.Mappers;
import io.synod.services.json.Schema;

/**
 * Jackson's mapping, for the versions that release 1.0.0 or an earlier one may run. It obeys annotations that hide a
 * field. Its logged calls must replay with the same outcomes, so even its faults have to stay.
 */
public final class JacksonMapping implements Mapping
{
    private static final ObjectMapper REQUESTS = Mappers.forRequests();

    /** {@code hasParts} is false if the arguments can have no fields, enum constants or subtypes. */
    private record Active(List<ObjectReader> readers, boolean hasParts, ObjectWriter result)
    {
    }

    private final Map<ServiceMethod, Active> methods = new HashMap<>();
    private final Map<Class<?>, ObjectWriter> events = new HashMap<>();
    private final UnknownParts unknown;

    public JacksonMapping(final ServiceInterface service, final Schema schema)
    {
        final ObjectMapper responses = Mappers.forResponses(schema);
        unknown = new UnknownParts(schema);
        service.methods.values().stream().filter(method -> schema.has(method.element)).forEach(method ->
        {
            final List<JavaType> types = method.unshaped.parameters().stream().map(ServiceMethod.Value::type).toList();
            methods.put(method, new Active(types.stream().map(REQUESTS::readerFor).toList(),
                types.stream().anyMatch(type -> !type.isPrimitive() && !type.hasRawClass(String.class)),
                method.isVoid() ? null : responses.writerFor(method.unshaped.result().type())));
        });
        service.events.forEach((name, type) ->
        {
            if (schema.has(ServiceInterface.eventElement(name)))
            {
                events.put(type, responses.writerFor(type));
            }
        });
    }

    @Override
    public boolean has(final ServiceMethod method)
    {
        return methods.containsKey(method);
    }

    @Override
    public List<String> parametersOf(final ServiceMethod method)
    {
        return method.unshaped.parameters().stream().map(ServiceMethod.Value::toString).toList();
    }

    @Override
    public void check(final ServiceMethod method, final String request) throws IOException, Refusal
    {
        if (!methods.get(method).hasParts)
        {
            return;
        }
        try (JsonParser in = REQUESTS.getFactory().createParser(request))
        {
            Mapping.readName(in);
            for (final ServiceMethod.Value parameter : method.unshaped.parameters())
            {
                if (in.nextToken() == JsonToken.END_ARRAY)
                {
                    return;
                }
                final String part = unknown.find(in, parameter.description());
                if (part != null)
                {
                    throw Refusal.inactive(part);
                }
            }
        }
        catch (final UnknownParts.NotAnObject ex)
        {
            throw new Refusal(Refusal.MALFORMED, ex.getMessage());
        }
    }

    @Override
    public Object readArgument(final ServiceMethod method, final int index, final JsonParser in)
        throws IOException, Refusal
    {
        final ServiceMethod.Value parameter = method.unshaped.parameters().get(index);
        String why = "";
        try
        {
            final Object value =
                in.hasToken(JsonToken.VALUE_NULL) ? null : methods.get(method).readers.get(index).readValue(in);
            if (value != null || parameter.isOptional())
            {
                return parameter.wrap(value);
            }
            why = ": it is null";
        }
        catch (final JsonMappingException ex)
        {
            CodecException.rethrowErrors(ex);
            why =
                pathOf(ex) + (ex instanceof ValueInstantiationException ? ": " + Refusal.describe(ex.getCause()) : "");
        }
        catch (final InputCoercionException | RuntimeException ex)
        {
            CodecException.rethrowErrors(ex);
        }
        throw Refusal.ofArgument(method, index, parameter.description(), why);
    }

    private static String pathOf(final JsonMappingException ex)
    {
        final String path = ex.getPath().stream()
            .map(step -> step.getFieldName() == null ? "[" + step.getIndex() + "]" : "." + step.getFieldName())
            .collect(Collectors.joining());
        return path.isEmpty() ? "" : " at " + JsonText.abridged(path);
    }

    @Override
    public void writeResult(final ServiceMethod method, final Object result, final JsonGenerator out) throws IOException
    {
        methods.get(method).result.writeValue(out, method.unshaped.result().unwrap(result));
    }

    @Override
    public boolean writeEvent(final Class<?> type, final Object event, final JsonGenerator out) throws IOException
    {
        final ObjectWriter writer = events.get(type);
        if (writer != null)
        {
            writer.writeValue(out, event);
        }
        return writer != null;
    }

    @Override
    public String fieldsOf(final Class<?> declared, final Exception thrown)
    {
        return null;
    }
}
