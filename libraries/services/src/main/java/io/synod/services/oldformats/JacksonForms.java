// SPDX-License-Identifier: Apache-2.0
package io.synod.services.oldformats;

import java.io.IOException;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;

import io.synod.services.contract.ServiceInterface;
import io.synod.services.contract.ServiceMethod;
import io.synod.services.json.Mappers;

/** A client's side of the {@link JacksonMapping}: it writes arguments, and reads results and events. */
public final class JacksonForms
{
    private final ServiceInterface service;
    private final ObjectMapper mapper;
    private final boolean mayDiffer;

    public JacksonForms(final ServiceInterface service)
    {
        this.service = service;
        mapper = Mappers.forClients(service.schema);
        mayDiffer = service.mapping.codecs.differsFromJackson();
    }

    /** Its parsers have the limits of a client. */
    public ObjectMapper mapper()
    {
        return mapper;
    }

    /** Whether a method exists in that mapping, and may have another form there. */
    public boolean mayDiffer(final ServiceMethod method)
    {
        return mayDiffer && method.unshaped != null;
    }

    /** Likewise, for an event. */
    public boolean mayDiffer(final Class<?> event)
    {
        return mayDiffer && service.schema.has(ServiceInterface.eventElement(event.getSimpleName()));
    }

    /** Throws if a member would read another value. */
    public void writeArgument(
        final ServiceMethod method, final int index, final Object argument, final JsonGenerator out)
        throws IOException
    {
        final ServiceMethod.Value parameter = method.unshaped.parameters().get(index);
        final ObjectWriter writer = mapper.writerFor(parameter.type());
        final String json = writer.writeValueAsString(parameter.unwrap(argument));
        final Object read = parameter.wrap(mapper.readerFor(parameter.type()).readValue(json));
        service.mapping.methods.get(method).parameters().get(index).requireSame(service.shapes, argument, read);
        writer.writeValue(out, parameter.unwrap(argument));
    }

    /** Reads the value of the second field of a response. */
    public Object readResult(final ServiceMethod method, final String response) throws IOException
    {
        try (JsonParser in = mapper.createParser(response))
        {
            in.nextToken();
            in.nextValue();
            in.nextValue();
            final ServiceMethod.Value result = method.unshaped.result();
            return result.wrap(mapper.readerFor(result.type()).readValue(in));
        }
    }

    /** Reads the value of the first field of an event. */
    public Object readEvent(final Class<?> type, final String event) throws IOException
    {
        try (JsonParser in = mapper.createParser(event))
        {
            in.nextToken();
            in.nextValue();
            return mapper.readValue(in, type);
        }
    }
}
