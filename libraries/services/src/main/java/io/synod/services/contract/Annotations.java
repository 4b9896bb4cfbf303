// SPDX-License-Identifier: Apache-2.0
package io.synod.services.contract;

import java.lang.reflect.Method;
import java.util.List;

import io.synod.services.types.Origin;
import io.synod.services.types.Shapes;

/** Reads the annotations of the API package, which this package must not import. */
public interface Annotations
{
    boolean isCommand(Method method);

    boolean isQuery(Method method);

    boolean checksCaller(Method method);

    /** The types that an interface itself lists in {@code Emits}. */
    List<Class<?>> eventsOf(Class<?> type);

    /** Returns the shapes with the adapters and the packages that these types and their supertypes list. */
    Shapes shapesOf(Origin.Basis basis, Class<?>... annotated);
}
