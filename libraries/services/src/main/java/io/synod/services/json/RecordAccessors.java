// SPDX-License-Identifier: Apache-2.0
package io.synod.services.json;

import java.lang.reflect.RecordComponent;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.AccessorNamingStrategy;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.AnnotatedMethod;
import com.fasterxml.jackson.databind.introspect.DefaultAccessorNamingStrategy;

/** Keeps Jackson from mistaking a record's helper, such as {@code isFilled()}, for the accessor of a component. */
final class RecordAccessors extends DefaultAccessorNamingStrategy.Provider
{
    private static final long serialVersionUID = 1;

    @Override
    public AccessorNamingStrategy forRecord(final MapperConfig<?> config, final AnnotatedClass type)
    {
        final Set<String> components =
            Stream.of(type.getRawType().getRecordComponents()).map(RecordComponent::getName)
                .collect(Collectors.toSet());
        return new AccessorNamingStrategy.Base()
        {
            private static final long serialVersionUID = 1;

            @Override
            public String findNameForRegularGetter(final AnnotatedMethod method, final String name)
            {
                return components.contains(name) ? name : null;
            }
        };
    }
}
