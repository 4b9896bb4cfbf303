// SPDX-License-Identifier: Apache-2.0
package io.synod.services.calls;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.type.TypeFactory;

import io.synod.services.json.CustomJson;
import io.synod.services.json.Schema;
import io.synod.services.json.SealedTypes;
import io.synod.services.state.Internals;
import io.synod.services.types.Instances;
import io.synod.services.types.Rule;
import io.synod.services.types.Shape;
import io.synod.services.types.Shapes;

/** Creates the codecs of one version of a service, by the {@link Shape} of each class. It is not thread-safe. */
public final class Codecs
{
    private static final TypeFactory TYPES = TypeFactory.defaultInstance();

    /** The types of all codecs so far. */
    public final SentTypes types;

    private final Shapes shapes;
    private final Map<String, Codec> named = new HashMap<>();
    private final List<String> refusals = new ArrayList<>();
    private boolean hasSortedTypes;

    private Codecs(final Shapes shapes, final SentTypes types)
    {
        this.shapes = shapes;
        this.types = types;
    }

    public static Codecs ofClient(final Shapes shapes)
    {
        return new Codecs(shapes, new SentTypes(null));
    }

    public static Codecs ofMember(final Shapes shapes, final Schema active)
    {
        return new Codecs(shapes, new SentTypes(active));
    }

    /** A sentence for each use of a type that cannot be sent. */
    public List<String> refusals()
    {
        return refusals;
    }

    /** Whether Jackson's mapping may write one of the types so far in another way. */
    public boolean differsFromJackson()
    {
        return hasSortedTypes || !refusals.isEmpty() ||
            types.classes().stream()
                .anyMatch(type -> shapes.of(type).rule() != null || CustomJson.isAnnotated(type));
    }

    /** {@code path} names the use of the type, for messages. */
    public Codec of(final JavaType type, final String path)
    {
        return of(type, Nulls.UNKNOWN, null, path);
    }

    public Codec ofParameter(final Method method, final int index, final JavaType type, final String path)
    {
        final Nulls nulls = new KotlinClass(method.getDeclaringClass()).ofParameter(method, index);
        return nullable(of(type, nulls, null, path), nulls);
    }

    /** A field whose type cannot be sent is left out, and is among the refusals. */
    public ExceptionCodec ofException(final Class<?> type, final String path)
    {
        final ExceptionCodec codec = new ExceptionCodec(type);
        Internals.stateFieldsOf(type).filter(field -> !Shapes.isOfJdk(field.getDeclaringClass())).forEach(field ->
        {
            final String name = type.getSimpleName() + "." + field.getName();
            final Codec content = of(typeOf(field, TYPES.constructType(type)), path + ", in " + name);
            if (!(content instanceof Refused) && field.trySetAccessible() && types.add(name, content.description))
            {
                codec.add(field, content);
            }
        });
        return codec;
    }

    private static JavaType typeOf(final Field field, final JavaType owner)
    {
        return TYPES.resolveMemberType(
            field.getGenericType(), owner.findSuperType(field.getDeclaringClass()).getBindings());
    }

    Codec ofField(
        final JavaType owner,
        final Field field,
        final String name,
        final Nulls nulls,
        final Object initial,
        final String path)
    {
        final Function<Codecs, Codec> plain = codecs -> codecs.of(typeOf(field, owner), nulls, initial, path);
        if (!field.isAnnotationPresent(JsonSerialize.class))
        {
            return plain.apply(this);
        }
        final Codec exact = attempt(plain);
        if (exact != null && !field.isAnnotationPresent(JsonDeserialize.class))
        {
            return exact;
        }
        final CustomCodec custom = new CustomCodec(
            "custom " + field.getType().getSimpleName(), shapes, CustomJson.inCalls(owner, name), types.isOfMember());
        custom.fallBackOn(exact);
        return custom;
    }

    /** Creates a codec with separate tables. Returns null, and drops those, if the type or a part of it is refused. */
    private Codec attempt(final Function<Codecs, Codec> creation)
    {
        final Codecs separate = new Codecs(shapes, types.newAttempt());
        separate.named.putAll(named);
        final Codec codec = creation.apply(separate);
        if (!separate.refusals.isEmpty())
        {
            return null;
        }
        types.addAll(separate.types);
        named.putAll(separate.named);
        hasSortedTypes |= separate.hasSortedTypes;
        return codec;
    }

    private static Codec nullable(final Codec codec, final Nulls nulls)
    {
        return nulls.mark() == Nulls.Mark.NULLABLE && !codec.acceptsNull() ? new NullableCodec(codec, false) : codec;
    }

    Codec refuse(final Class<?> type, final String why, final String path)
    {
        refusals.add(path + " uses " + type.getName() + why);
        return new Refused(type, "the service uses " + type.getSimpleName() + ", which cannot be sent: see the " +
            "warning in the log at startup");
    }

    /** {@code initial} is the value that a constructor gives the field; it may be null. */
    private Codec of(final JavaType type, final Nulls nulls, final Object initial, final String path)
    {
        final Class<?> raw = type.getRawClass();
        final Shape shape = shapes.of(raw);
        try
        {
            return isCustom(raw) ? custom(type, shape, path) : plain(type, shape, nulls, initial, path);
        }
        catch (final SentTypes.BadName ex)
        {
            return refuse(raw, ex.getMessage(), path);
        }
        catch (final RuntimeException | LinkageError ex)
        {
            return refuse(raw, ", which Synod cannot inspect (" + ex + "): name an Adapter for it in @Adapters", path);
        }
    }

    private boolean isCustom(final Class<?> type)
    {
        return !Shapes.isOfJdk(type) && !type.isEnum() && !type.isArray() && !shapes.isAdapted(type) &&
            !type.isInterface() && CustomJson.isWritten(type);
    }

    private Codec custom(final JavaType type, final Shape shape, final String path)
    {
        final String name = "custom " + types.nameOf(type);
        if (!named.containsKey(name))
        {
            final CustomCodec codec = new CustomCodec(name, shapes, CustomJson.inCalls(type, null), types.isOfMember());
            named.put(name, codec);
            codec.fallBackOn(attempt(codecs -> codecs.plain(type, shape, Nulls.UNKNOWN, null, path)));
        }
        return named.get(name);
    }

    private Codec plain(
        final JavaType type, final Shape shape, final Nulls nulls, final Object initial, final String path)
    {
        final Class<?> raw = type.getRawClass();
        return switch (shape.kind())
        {
            case VALUE -> new ValueCodec(raw, types.isOfMember());
            case ARRAY -> new ArrayCodec(raw.getComponentType(), items(type.getContentType(), nulls.argument(0), path));
            case OPTIONAL -> type.containedTypeOrUnknown(0).hasRawClass(Optional.class) ?
                refuse(raw, " inside another: use a sealed interface", path) :
                new NullableCodec(of(type.containedTypeOrUnknown(0), nulls.argument(0), null, path), true);
            case COLLECTION -> collection(type, nulls, initial, path);
            case RULE -> ruled(type, shape.rule(), initial, path);
            case ENUM, SEALED, SINGLETON, TRANSPARENT -> named(type, shape, path);
            case ATOMIC -> new AtomicCodec(raw);
            case REFUSED -> refuse(raw, shape.refusal(), path);
        };
    }

    private Items items(final JavaType type, final Nulls nulls, final String path)
    {
        final Codec codec = nullable(of(type, nulls, null, path), nulls);
        return new Items(codec, !types.isOfMember() || codec.acceptsNull());
    }

    /** Returns the declared class, or else that of the initial value, if an empty instance can be created. */
    private static Class<?> creatable(final JavaType type, final Object initial)
    {
        return Instances.empty(type.getRawClass()) != null ? type.getRawClass() :
            initial != null && Instances.empty(initial.getClass()) != null ? initial.getClass() : null;
    }

    private Codec uncreatable(final JavaType type, final String path)
    {
        return refuse(type.getRawClass(), ", which the receiver cannot create: declare a class that has a " +
            "constructor without parameters, or a List, Set or Map, or name an Adapter for it in @Adapters", path);
    }

    private Codec collection(final JavaType type, final Nulls nulls, final Object initial, final String path)
    {
        final Class<?> created = Shapes.isOfJdk(type.getRawClass()) ? type.getRawClass() : creatable(type, initial);
        if (created == null)
        {
            return uncreatable(type, path);
        }
        final Items keys = type.isMapLikeType() ? items(type.getKeyType(), nulls.argument(0), path) : null;
        final Items values = items(type.getContentType(), nulls.argument(keys == null ? 0 : 1), path);
        if (values.codec() instanceof Refused)
        {
            return values.codec();
        }
        final CollectionCodec codec = new CollectionCodec(shapes, type, created, keys, values, initial);
        hasSortedTypes |= codec.isSorted;
        return codec;
    }

    private Codec ruled(final JavaType type, final Rule rule, final Object initial, final String path)
    {
        final Class<?> created = rule.refills() ? creatable(type, initial) : type.getRawClass();
        if (created == null)
        {
            return uncreatable(type, path);
        }
        final String name = types.nameOf(type);
        final String key = name + " as " + created.getName();
        if (!named.containsKey(key))
        {
            final RuleCodec codec = new RuleCodec(name, shapes, rule, created);
            named.put(key, codec);
            final List<Codec> parts = rule.parts(type).stream().map(part -> of(part, path)).toList();
            parts.forEach(codec::add);
            types.add(name,
                parts.stream().map(part -> part.description).collect(Collectors.joining(", ", "sent as ", "")));
        }
        return named.get(key);
    }

    private Codec named(final JavaType declared, final Shape shape, final String path)
    {
        final JavaType type = SealedTypes.subtype(declared, declared.getRawClass());
        final String name = types.nameOf(type);
        if (named.containsKey(name))
        {
            return named.get(name);
        }
        if (shape.kind() == Shape.Kind.ENUM)
        {
            named.put(name, new EnumCodec(shape.type(), types));
        }
        else if (shape.kind() == Shape.Kind.SEALED)
        {
            final SealedCodec codec = new SealedCodec(name);
            named.put(name, codec);
            types.add(name, "sealed interface");
            SealedTypes.classesOf(shape.type()).forEach((key, permitted) ->
            {
                final Codec content = of(SealedTypes.subtype(type, permitted), path);
                if (types.add(name + "." + key, content.description))
                {
                    codec.add(permitted, content);
                }
            });
        }
        else
        {
            final ObjectCodec codec = new ObjectCodec(name, shapes, shape, !types.isOfMember());
            named.put(name, codec);
            types.add(name, "object");
            codec.addFields(type, this, path.split(",", 2)[0]);
        }
        return named.get(name);
    }
}
