// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;

import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.services.calls.Codecs;
import io.synod.services.json.Schema;
import io.synod.services.json.StateClass;
import io.synod.services.json.TypeScan;
import io.synod.services.state.NewComponents;
import io.synod.services.state.PayloadCodec;
import io.synod.services.state.StateCodec;
import io.synod.services.state.StateTypes;

/** What all instances of one implementation share. It is built once, because reflection is slow. */
final class ServiceClass
{
    static final String TIMER = "@timer";

    private static final ClassValue<Map<Class<?>, ServiceClass>> KNOWN = new ClassValue<>()
    {
        @Override
        protected Map<Class<?>, ServiceClass> computeValue(final Class<?> type)
        {
            return new ConcurrentHashMap<>();
        }
    };

    final ServiceInterface service;
    final Schema schema;

    /** Null if the service has no timers. */
    final JavaType timerType;

    /** Null if the class implements {@link ManualState}. */
    final StateClass state;

    final StateTypes stored;

    private final List<Class<?>> classes;
    private final Map<Schema, Encoding> encodings = new ConcurrentHashMap<>();

    private ServiceClass(final Class<?> type, final Class<?> implementation, final Supplier<?> instances)
    {
        final TypeScan scan = new TypeScan();
        service = new ServiceInterface(type, scan);
        final TypeFactory types = TypeFactory.defaultInstance();
        final JavaType[] payloads =
            types.findTypeParameters(types.constructType(implementation), ServiceCallbacks.class);
        timerType = payloads.length == 0 || payloads[0].hasRawClass(Void.class) ? null : payloads[0];
        if (timerType != null)
        {
            scan.add(TIMER, scan.scan(timerType, "ServiceCallbacks of " + implementation.getSimpleName()));
        }
        final boolean isManual = ManualState.class.isAssignableFrom(implementation);
        scan.add(Schema.STATE, isManual ? "ManualState" : "fields");
        final Object instance = isManual ? null : instances.get();
        state = isManual ? null : scan.scanState(instance, ServiceContext.class);
        stored = new StateTypes(instance, ServiceContext.class, timerType, scan.schema());
        stored.describe(scan::add);
        if (PayloadCodec.isNeeded(stored))
        {
            scan.add(PayloadCodec.ELEMENT, "");
        }
        service.methods.values().forEach(method -> addDetails(method, scan));
        service.mapping.codecs.elements().forEach(scan::add);
        service.warnOfRefusals();
        classes = scan.classes();
        scan.add(Schema.FORMAT, "2");
        scan.add(Schema.SHAPES, "");
        if (!isManual)
        {
            scan.add(Schema.DEFAULT_LIMIT, "");
        }
        schema = scan.schema();
    }

    private static void addDetails(final ServiceMethod method, final TypeScan scan)
    {
        if (method.released != null &&
            method.released.parameters().stream().anyMatch(parameter -> parameter.type().isContainerType()))
        {
            scan.addDetail(method.element, method.released.parameters().stream()
                .map(parameter -> TypeScan.nameOf(parameter.type())).collect(Collectors.joining(", ", "(", ")")));
        }
        for (final Class<?> exception : method.method.getExceptionTypes())
        {
            scan.addDetail(method.detailOf(exception), "");
        }
    }

    /** {@code instances} creates an instance to inspect, if one is needed. */
    static ServiceClass of(final Class<?> type, final Class<?> implementation, final Supplier<?> instances)
    {
        return KNOWN.get(implementation)
            .computeIfAbsent(type, key -> new ServiceClass(type, implementation, instances));
    }

    /**
     * Returns the encoding of a version that the log has activated.
     *
     * @throws SynodException if this code, which has {@code ownVersion}, cannot behave like that version.
     */
    Encoding encodingOf(final int version, final Schema active, final int ownVersion)
    {
        final String name = "the service " + service.type.getSimpleName();
        final List<String> changes = new ArrayList<>(schema.changesSince(active.without(PayloadCodec.ELEMENT::equals)));
        // Release 0.3.0 has accepted such components, and its logs must still replay.
        classes.stream().filter(type -> active.has(Schema.FORMAT) && active.has(type.getSimpleName())).forEach(type ->
        {
            final String prefix = type.getSimpleName() + ".";
            NewComponents.required(type, part -> active.has(prefix + part) || !schema.has(prefix + part))
                .forEach(part -> changes.add(prefix + part + " is new, but the constructor requires a value"));
        });
        if (active.has(Schema.SHAPES))
        {
            new ShapeMapping(service, Codecs.ofMember(service.shapes, active)).codecs.required()
                .forEach(part -> changes.add(part + " is new, but is neither nullable nor has a default"));
        }
        if (!changes.isEmpty())
        {
            throw new SynodException(Reason.INVALID_CONFIG, name + " is incompatible with version " + version +
                " in the log: " + String.join("; ", changes) + ". Let the code of that version run until a new " +
                "one is active, with withVersion(...).replacing(...), and keep it as long as 'synod status' says");
        }
        final List<String> additions = (active.has(Schema.SHAPES) || !service.isReleased ? schema :
            active.has(Schema.FORMAT) ? schema.inRelease100() : schema.inFormat1())
            .additionsSince(active).stream().map(Schema::subjectOf).distinct().toList();
        if (version >= ownVersion && !additions.isEmpty())
        {
            throw new SynodException(Reason.INVALID_CONFIG, name + " adds " + String.join(", ", additions) +
                " to version " + version + " in the log: declare a new version, with Service.of(...).withVersion(" +
                (version + 1) + ")");
        }
        return encodingOf(active);
    }

    Encoding encodingOf(final Schema active)
    {
        return encodings.computeIfAbsent(active, key -> new Encoding(service, active, timerType,
            new PayloadCodec(stored, active), state == null ? null : StateCodec.of(stored, state, active)));
    }
}
