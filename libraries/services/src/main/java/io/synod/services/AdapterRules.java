// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.lang.annotation.Annotation;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;

import io.synod.services.types.Instances;
import io.synod.services.types.Origin;
import io.synod.services.types.Rule;
import io.synod.services.types.Shape;
import io.synod.services.types.Shapes;

/** Turns the {@link Adapters} of a service into rules. */
final class AdapterRules
{
    private static final TypeFactory TYPES = TypeFactory.defaultInstance();
    private static final Shapes WITHOUT_ADAPTERS = Shapes.withoutAdapters();

    private AdapterRules()
    {
    }

    /** Returns the shapes with the adapters and the packages that these types and their supertypes list. */
    static Shapes shapesOf(final Origin.Basis basis, final Class<?>... annotated)
    {
        final Map<Class<?>, Rule> rules = new HashMap<>();
        final Stream<Class<?>> adapters =
            listedBy(Adapters.class, annotated).flatMap(listed -> Stream.<Class<?>>of(listed.value()));
        adapters.distinct().forEach(adapter ->
        {
            final Class<?> kept = argumentsOf(TYPES.constructType(adapter)).get(0).getRawClass();
            if (kept == Object.class || kept.isEnum() || kept.isArray() ||
                (Shapes.isOfJdk(kept) && WITHOUT_ADAPTERS.of(kept).kind() != Shape.Kind.REFUSED))
            {
                throw new IllegalArgumentException(adapter.getName() + " is an Adapter for " + kept.getSimpleName() +
                    ", which cannot have one: remove it from @Adapters");
            }
            if (rules.put(kept, ruleOf(adapter, kept)) != null)
            {
                throw new IllegalArgumentException(
                    "@Adapters lists two adapters for " + kept.getName() + ": remove one of them");
            }
        });
        return new Shapes(rules, new Origin(List.of(annotated),
            listedBy(OwnPackages.class, annotated).flatMap(listed -> Stream.of(listed.value())).toList(), basis));
    }

    private static <A extends Annotation> Stream<A> listedBy(final Class<A> annotation, final Class<?>... types)
    {
        return Stream.of(types).filter(Objects::nonNull).flatMap(type -> Stream.of(
            Stream.ofNullable(type.getAnnotation(annotation)), listedBy(annotation, type.getSuperclass()),
            listedBy(annotation, type.getInterfaces())).flatMap(found -> found));
    }

    private static List<JavaType> argumentsOf(final JavaType adapter)
    {
        final JavaType implemented = adapter.findSuperType(Adapter.class);
        return List.of(implemented.containedTypeOrUnknown(0), implemented.containedTypeOrUnknown(1));
    }

    @SuppressWarnings("unchecked")
    private static Rule ruleOf(final Class<?> adapter, final Class<?> kept)
    {
        final int parameters = adapter.getTypeParameters().length;
        if (parameters != 0 && parameters != kept.getTypeParameters().length)
        {
            throw new IllegalArgumentException(
                adapter.getName() + " must have the type parameters of " + kept.getName() + ", or none");
        }
        final Object instance = Instances.empty(adapter);
        if (instance == null)
        {
            throw new IllegalArgumentException(adapter.getName() + " needs a working constructor without parameters");
        }
        return new Adapting((Adapter<Object, Object>)instance);
    }

    private record Adapting(Adapter<Object, Object> adapter) implements Rule
    {
        @Override
        public List<JavaType> parts(final JavaType declared)
        {
            final Class<?> type = adapter.getClass();
            return List.of(argumentsOf(TYPES.constructParametricType(type, IntStream.range(0,
                type.getTypeParameters().length).mapToObj(declared::containedTypeOrUnknown).toArray(JavaType[]::new)))
                .get(1));
        }

        @Override
        public List<Object> split(final Object value)
        {
            return Collections.singletonList(adapter.store(value));
        }

        @Override
        public boolean refills()
        {
            return false;
        }

        @Override
        public Object join(final Object target, final List<Object> parts)
        {
            return adapter.restore(parts.get(0));
        }
    }
}
