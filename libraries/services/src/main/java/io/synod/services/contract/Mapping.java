// SPDX-License-Identifier: Apache-2.0
package io.synod.services.contract;

import java.io.IOException;
import java.util.List;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;

/** How a member turns JSON into arguments, and results and events into JSON, while one version is active. */
public interface Mapping
{
    /** Reads up to the start of the arguments, and returns the name of the method. */
    static String readName(final JsonParser in) throws IOException, Refusal
    {
        final String name = in.nextToken() == JsonToken.START_OBJECT ? in.nextFieldName() : null;
        if (name == null || in.nextToken() != JsonToken.START_ARRAY)
        {
            throw Refusal.wrongShape();
        }
        return name;
    }

    /** Whether the version has a method. The other methods take only such a one. */
    boolean has(ServiceMethod method);

    /** The types of a method's parameters, for messages. */
    List<String> parametersOf(ServiceMethod method);

    /** Checks a request as a whole, before its arguments are read. */
    default void check(final ServiceMethod method, final String request) throws IOException, Refusal
    {
        // Codecs check each value as they read it.
    }

    /** Reads the argument that starts at the current token. */
    Object readArgument(ServiceMethod method, int index, JsonParser in) throws IOException, Refusal;

    void writeResult(ServiceMethod method, Object result, JsonGenerator out) throws IOException;

    /** Returns false, and writes nothing, if the version has no event of this class. */
    boolean writeEvent(Class<?> type, Object event, JsonGenerator out) throws IOException;

    /** Returns the fields of a declared exception as a JSON object; null if there are none to send. */
    String fieldsOf(Class<?> declared, Exception thrown) throws IOException;
}
