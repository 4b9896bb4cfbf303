// SPDX-License-Identifier: Apache-2.0
package io.synod.services.oldformats;

import java.util.List;

import io.synod.services.contract.ServiceInterface;
import io.synod.services.json.Schema;
import io.synod.services.state.StateTypes;

/** The schema that a service's classes have in a version without shapes, and its differences from such a version. */
public final class UnshapedSchema
{
    private final ServiceInterface service;
    private final Schema schema;
    private final boolean fitsClasses;

    /** {@code scanned} is Jackson's view of the classes. */
    public UnshapedSchema(final ServiceInterface service, final StateTypes stored, final Schema scanned)
    {
        this.service = service;
        final Schema types = JsonTimers.withElement(scanned, stored);
        schema = stored.in(types).addTo(types);
        fitsClasses = service.fitsUnshaped && stored.fitsUnshaped();
    }

    /** It lacks the fields that such a version cannot store. */
    public Schema schema()
    {
        return schema;
    }

    /** Whether such a version can have the whole interface and state. */
    public boolean fitsClasses()
    {
        return fitsClasses;
    }

    public List<String> changesSince(final Schema active)
    {
        return schema.changesSince(active.withoutShapes().without(JsonTimers.ELEMENT::equals));
    }

    public List<String> additionsSince(final Schema active)
    {
        final List<String> additions = (active.has(Schema.FORMAT) ? schema : schema.inFormat1()).additionsSince(active)
            .stream().map(Schema::subjectOf).distinct().toList();
        if (!additions.isEmpty() || fitsClasses)
        {
            return additions;
        }
        final List<String> methods = service.methods.values().stream().filter(method -> method.unshaped == null)
            .map(method -> method.element).toList();
        return methods.isEmpty() ? List.of("a type that needs release 1.1.0") : methods;
    }

    /** Ends the message about the {@link #changesSince}; usually empty. */
    public String advice()
    {
        return fitsClasses ? "" : ". If you have only added a field whose type needs release 1.1.0, first activate a " +
            "new version without that field";
    }
}
