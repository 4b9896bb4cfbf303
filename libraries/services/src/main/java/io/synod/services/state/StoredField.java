// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.lang.reflect.Field;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;

import io.synod.services.json.CustomJson;

/**
 * A field or record component of the state.
 *
 * @param name     as in snapshots.
 * @param json     null unless the field needs its custom encoding.
 * @param isOpaque whether it cannot be stored. Format 1 accepts such a field if an annotation hides it from
 *                 Jackson. It must keep its initial value.
 */
record StoredField(String name, Field field, CustomJson json, boolean isOpaque)
{
    /** Returns null if the owner is null. */
    Object get(final Object owner)
    {
        try
        {
            return owner == null ? null : field.get(owner);
        }
        catch (final IllegalAccessException ex)
        {
            throw new StateException("open its package to Synod", ex);
        }
    }

    void set(final Object owner, final Object value)
    {
        try
        {
            field.set(owner, value);
        }
        catch (final IllegalAccessException ex)
        {
            throw new StateException("this JVM does not let Synod set it: remove its modifier final", ex);
        }
    }

    /** Returns its type, with the type arguments of an owner. */
    JavaType typeIn(final JavaType owner)
    {
        return TypeFactory.defaultInstance()
            .resolveMemberType(field.getGenericType(), owner.findSuperType(field.getDeclaringClass()).getBindings());
    }

    @Override
    public String toString()
    {
        return field.getDeclaringClass().getSimpleName() + "." + field.getName();
    }
}
