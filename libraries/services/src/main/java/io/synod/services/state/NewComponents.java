// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.lang.reflect.Array;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Currency;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;

import io.synod.services.json.SealedTypes;
import io.synod.services.types.Instances;

/**
 * Finds new components that a record's constructor insists on, although older requests and snapshots lack them. It
 * tries the constructor with sample values, and finds nothing if the constructor rejects those.
 */
public final class NewComponents
{
    private static final int MAX_DEPTH = 4;
    private static final List<Object> SAMPLES = List.of("a", true, 'a', (byte)1, (short)1, 1, 1L, 1f, 1d,
        BigInteger.ONE, BigDecimal.ONE, new UUID(1, 1), Instant.EPOCH, Duration.ofSeconds(1), LocalDate.EPOCH,
        LocalTime.NOON, LocalDate.EPOCH.atStartOfDay(), Instant.EPOCH.atOffset(ZoneOffset.UTC),
        Instant.EPOCH.atZone(ZoneOffset.UTC), ZoneOffset.UTC, Currency.getInstance("EUR"), Optional.empty());

    private NewComponents()
    {
    }

    /** Returns the names of the components that are not old, and that must not be null, 0 or false. */
    public static List<String> required(final Class<?> type, final Predicate<String> isOld)
    {
        return Stream.of(type.getDeclaredFields())
            .filter(field -> type.isRecord() && !Modifier.isStatic(field.getModifiers()))
            .filter(field -> !isOld.test(StateTypes.storedName(field)))
            .filter(field -> create(type, field.getName(), 0) == null && create(type, null, 0) != null)
            .map(StateTypes::storedName).toList();
    }

    /** Returns null if the constructor throws. */
    private static Object create(final Class<?> type, final String omitted, final int depth)
    {
        try
        {
            return Instances.constructorOf(type).newInstance(!type.isRecord() ? new Object[0] :
                Stream.of(type.getRecordComponents()).map(component -> component.getName().equals(omitted) ?
                    Values.absent(component.getType()) :
                    sampleOf(TypeFactory.defaultInstance().constructType(component.getGenericType()), depth + 1))
                    .toArray());
        }
        catch (final ReflectiveOperationException | RuntimeException rejected)
        {
            return null;
        }
    }

    private static Object sampleOf(final JavaType type, final int depth)
    {
        final Class<?> raw = Values.boxed(type.getRawClass());
        if (raw.isArray())
        {
            return Array.newInstance(raw.getComponentType(), 1);
        }
        if (type.isContainerType())
        {
            final Object item = raw == List.class ? sampleOf(type.getContentType(), depth) : null;
            return item == null ? Container.ANY.create(type) : new ArrayList<>(List.of(item));
        }
        if (raw.isEnum())
        {
            return raw.getEnumConstants()[0];
        }
        if (Internals.isOfJdk(raw) || depth > MAX_DEPTH)
        {
            return SAMPLES.stream().filter(raw::isInstance).findFirst().orElse(null);
        }
        return create(SealedTypes.classesOf(raw).values().iterator().next(), null, depth);
    }
}
