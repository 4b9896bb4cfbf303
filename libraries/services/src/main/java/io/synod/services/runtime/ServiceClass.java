// SPDX-License-Identifier: Apache-2.0
package io.synod.services.runtime;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;

import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.services.calls.Codec;
import io.synod.services.calls.Codecs;
import io.synod.services.calls.SentTypes;
import io.synod.services.contract.ServiceInterface;
import io.synod.services.contract.ServiceMethod;
import io.synod.services.contract.ShapeMapping;
import io.synod.services.json.Schema;
import io.synod.services.json.StateClass;
import io.synod.services.json.TypeScan;
import io.synod.services.oldformats.Format1State;
import io.synod.services.oldformats.JsonTimers;
import io.synod.services.oldformats.UnshapedClasses;
import io.synod.services.oldformats.UnshapedSchema;
import io.synod.services.state.NewComponents;
import io.synod.services.state.PayloadCodec;
import io.synod.services.state.StateCodec;
import io.synod.services.state.StateTypes;
import io.synod.services.types.ClassCache;
import io.synod.services.types.Origin;
import io.synod.services.types.Shapes;

/** What all instances of one implementation share. It is built once, because reflection is slow. */
final class ServiceClass
{
    static final String TIMER = "@timer";

    private static final ClassCache<Map<Key, ServiceClass>> KNOWN =
        new ClassCache<>(type -> new ConcurrentHashMap<>());

    final ServiceInterface service;
    final Schema schema;

    /** Null if the service has no timers. */
    final JavaType timerType;

    /** Null if the class implements {@code ManualState}. */
    final StateClass state;

    final StateTypes stored;

    final UnshapedSchema unshaped;

    private final Codec timerJson;
    private final List<Class<?>> classes;
    private final Map<Schema, Encoding> encodings = new ConcurrentHashMap<>();

    private record Key(Class<?> service, Origin.Basis basis)
    {
    }

    private ServiceClass(
        final Binding binding,
        final Class<?> type,
        final Class<?> implementation,
        final Supplier<?> instances,
        final Origin.Basis basis)
    {
        final TypeScan scan = new TypeScan();
        service = new ServiceInterface(type, binding, scan, basis);
        final TypeFactory types = TypeFactory.defaultInstance();
        final JavaType[] payloads =
            types.findTypeParameters(types.constructType(implementation), binding.callbacksType());
        timerType = payloads.length == 0 || payloads[0].hasRawClass(Void.class) ? null : payloads[0];
        if (timerType != null)
        {
            scan.add(TIMER, scan.scanOrName(timerType, "ServiceCallbacks of " + implementation.getSimpleName()));
        }
        final boolean isManual = binding.manualType().isAssignableFrom(implementation);
        scan.add(Schema.STATE, isManual ? "ManualState" : "fields");
        final Object instance = isManual ? null : instances.get();
        final Shapes shapes = binding.shapesOf(basis, type, implementation);
        state = isManual ? null : scan.scanState(instance, binding.contextType(), shapes);
        stored = StateTypes.of(instance, binding.contextType(), timerType, scan, shapes, UnshapedClasses::of);
        timerJson = timerType == null ? null : Codecs.ofClient(shapes).of(timerType, "ServiceCallbacks");
        service.methods.values().forEach(method -> addDetails(method, scan));
        service.warnOfRefusals();
        warnOfRefusal();
        classes =
            Stream.concat(scan.classes().stream(), service.mapping.codecs.types.classes().stream()).distinct().toList();
        scan.add(Schema.FORMAT, "2");
        unshaped = new UnshapedSchema(service, stored, scan.schema());
        if (stored.refusal == null)
        {
            scan.add(Schema.SHAPES, "");
            scan.add(Schema.STRICT_NULLS, "");
            service.mapping.codecs.types.elements().forEach(scan::add);
            Stream.ofNullable(timerType).forEach(payload -> scan.add(TIMER, TypeScan.nameOf(payload)));
        }
        else
        {
            JsonTimers.withElement(scan.schema(), stored).elements().forEach(scan::add);
        }
        if (!isManual)
        {
            scan.add(Schema.DEFAULT_LIMIT, "");
        }
        schema = stored.addTo(scan.schema());
    }

    /** Only classes that fit an unshaped version can be running already, and must keep starting. */
    private void warnOfRefusal()
    {
        if (stored.refusal != null && !service.fitsUnshaped)
        {
            throw new IllegalArgumentException(stored.refusal);
        }
        if (stored.refusal != null)
        {
            System.getLogger(ServiceClass.class.getName()).log(System.Logger.Level.WARNING, "all snapshots of the " +
                "service " + service.type.getSimpleName() + " will fail, and its log will grow: " + stored.refusal);
        }
    }

    private static void addDetails(final ServiceMethod method, final TypeScan scan)
    {
        if (method.unshaped != null &&
            method.unshaped.parameters().stream().anyMatch(parameter -> parameter.type().isContainerType()))
        {
            scan.addDetail(method.element, method.unshaped.parameters().stream()
                .map(parameter -> TypeScan.nameOf(parameter.type())).collect(Collectors.joining(", ", "(", ")")));
        }
        for (final Class<?> exception : method.method.getExceptionTypes())
        {
            scan.addDetail(method.detailOf(exception), "");
        }
    }

    /** {@code instances} creates an instance to inspect, if one is needed. */
    static ServiceClass of(
        final Binding binding,
        final Class<?> type,
        final Class<?> implementation,
        final Supplier<?> instances,
        final Origin.Basis basis)
    {
        return KNOWN.get(implementation).computeIfAbsent(
            new Key(type, basis), key -> new ServiceClass(binding, type, implementation, instances, basis));
    }

    /**
     * Checks a version that the log has activated.
     *
     * @throws SynodException if this code, which has {@code ownVersion}, cannot behave like that version.
     */
    void checkFits(final int version, final Schema active, final int ownVersion)
    {
        final String name = "the service " + service.type.getSimpleName();
        if (active.has(Schema.SHAPES) && stored.refusal != null)
        {
            throw new SynodException(Reason.INVALID_CONFIG, "in " + name + ", " + stored.refusal);
        }
        final List<String> changes = new ArrayList<>(active.has(Schema.SHAPES) ?
            schema.changesSince(active.forComparisonWith(schema)) :
            unshaped.changesSince(active));
        stored.in(active).uninitializedSince(active).forEach(field -> changes.add(
            field + " is new, but its class has no constructor without parameters that could initialize it"));
        // Format 1 accepts such components, and its logs must still replay.
        if (active.has(Schema.FORMAT))
        {
            changes.addAll(newRequiredComponents(active));
        }
        if (active.has(Schema.SHAPES))
        {
            new ShapeMapping(service, Codecs.ofMember(service.shapes, active)).codecs.types.required()
                .forEach(part -> changes.add(part + " is new, but is neither nullable nor has a default"));
        }
        if (!changes.isEmpty())
        {
            throw new SynodException(Reason.INVALID_CONFIG, name + " is incompatible with version " + version +
                " in the log: " + String.join("; ", changes) + ". Let the code of that version run until a new " +
                "one is active, with withVersion(...).replacing(...), and keep it as long as 'synod status' says" +
                (active.has(Schema.SHAPES) ? "" : unshaped.advice()));
        }
        final List<String> additions = additionsSince(active);
        if (version >= ownVersion && !additions.isEmpty())
        {
            throw new SynodException(Reason.INVALID_CONFIG, name + " adds " + String.join(", ", additions) +
                " to version " + version + " in the log: declare a new version, with Service.of(...).withVersion(" +
                (version + 1) + ")");
        }
    }

    private List<String> newRequiredComponents(final Schema active)
    {
        final List<String> found = new ArrayList<>();
        for (final Class<?> type : classes)
        {
            final String name = type.getSimpleName();
            final String element = active.has(SentTypes.element(name)) ? SentTypes.element(name) : name;
            if (active.has(element))
            {
                NewComponents.required(type, part -> active.has(element + "." + part) ||
                    !schema.has(element + "." + part))
                    .forEach(part -> found.add(name + "." + part + " is new, but the constructor requires a value"));
            }
        }
        return found;
    }

    private List<String> additionsSince(final Schema active)
    {
        if (!active.has(Schema.SHAPES))
        {
            return unshaped.additionsSince(active);
        }
        return schema.without(Schema.STRICT_NULLS::equals).forComparisonWith(active).additionsSince(active).stream()
            .map(Schema::subjectOf).distinct().toList();
    }

    Encoding encodingOf(final Schema active)
    {
        return encodings.computeIfAbsent(active, key -> new Encoding(service, active, timerType, timerJson,
            new PayloadCodec(stored.in(active), active),
            state == null ? null : stateCodecOf(active)));
    }

    private StateCodec stateCodecOf(final Schema active)
    {
        final StateTypes types = stored.in(active);
        return active.has(Schema.FORMAT) ? StateCodec.of(types, active) : new Format1State(types, state, active);
    }
}
