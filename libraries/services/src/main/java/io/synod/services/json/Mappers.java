// SPDX-License-Identifier: Apache-2.0
package io.synod.services.json;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.core.util.JsonRecyclerPools;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.CoercionAction;
import com.fasterxml.jackson.databind.cfg.CoercionInputShape;
import com.fasterxml.jackson.databind.cfg.PackageVersion;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.jsontype.TypeDeserializer;
import com.fasterxml.jackson.databind.module.SimpleDeserializers;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.module.SimpleSerializers;
import com.fasterxml.jackson.databind.type.CollectionType;
import com.fasterxml.jackson.databind.type.LogicalType;
import com.fasterxml.jackson.databind.type.MapType;

/** Creates Jackson's mappers. */
public final class Mappers
{
    /** The deepest nesting of arrays and objects in a request. */
    public static final int MAX_DEPTH = 64;

    /** With an older one, the mappers would find no components in a record. */
    private static final int OLDEST_JACKSON_MINOR = 18;

    /** What a mapper is for. */
    enum Use
    {
        /** Writes requests, and reads results and events. It ignores fields that a newer version has added. */
        CLIENT,
        /** Reads requests, strictly. */
        REQUEST,
        /** Writes results and events, and writes and reads the payloads of timers. */
        RESPONSE,
        /** Writes and reads the state in format 1. */
        STATE,
        /** Writes and reads a value of the state that has a custom encoding. No schema describes its parts. */
        CUSTOM
    }

    private Mappers()
    {
    }

    public static ObjectMapper forClients(final Schema schema)
    {
        return create(Use.CLIENT, schema).disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
    }

    /**
     * Returns a mapper that converts no value to another type, and rejects null in collections. It reads only strings,
     * not bytes.
     */
    public static ObjectMapper forRequests()
    {
        final SimpleModule module = new SimpleModule("requests");
        Scalars.limitDecimals(module);
        final ObjectMapper mapper = create(Use.REQUEST, new Schema(new TreeMap<>())).registerModule(module)
            .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .enable(DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
            .setDefaultSetterInfo(JsonSetter.Value.forContentNulls(Nulls.FAIL));
        for (final CoercionInputShape shape :
            List.of(CoercionInputShape.Integer, CoercionInputShape.Float, CoercionInputShape.Boolean))
        {
            mapper.coercionConfigFor(LogicalType.Textual).setCoercion(shape, CoercionAction.Fail);
        }
        return mapper;
    }

    public static ObjectMapper forResponses(final Schema schema)
    {
        return create(Use.RESPONSE, schema);
    }

    /** Its parsers have none of the limits for requests. */
    public static JsonFactory parsersOfResponses()
    {
        return factory(Use.RESPONSE);
    }

    /** For format 1, whose collections have their own readers and writers. */
    public static ObjectMapper forState(
        final Schema schema,
        final StateClass state,
        final Function<JavaType, JsonDeserializer<?>> readers,
        final BiFunction<JavaType, ObjectMapper, JsonSerializer<?>> writers)
    {
        return create(Use.STATE, schema, state, readers, writers);
    }

    static ObjectMapper forCustomValues(final Schema schema)
    {
        return create(Use.CUSTOM, schema);
    }

    /** Returns a writer for one state, which fails if the state has a mutable object twice. */
    public static ObjectWriter withoutAliases(final ObjectWriter writer)
    {
        return writer.withAttribute(SchemaFilter.WRITTEN, Collections.newSetFromMap(new IdentityHashMap<>()));
    }

    private static ObjectMapper create(final Use use, final Schema schema)
    {
        return create(use, schema, null, type -> null, MessageCollections::new);
    }

    /** {@code readers} returns null for a collection that Jackson reads itself. */
    private static ObjectMapper create(
        final Use use,
        final Schema schema,
        final StateClass state,
        final Function<JavaType, JsonDeserializer<?>> readers,
        final BiFunction<JavaType, ObjectMapper, JsonSerializer<?>> writers)
    {
        final ObjectMapper mapper = JsonMapper.builder(factory(use))
            .annotationIntrospector(new EncodedFields(use, state == null ? null : state.contextType()))
            .accessorNaming(new RecordAccessors())
            .enable(MapperFeature.USE_STATIC_TYPING, MapperFeature.PROPAGATE_TRANSIENT_MARKER)
            .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS, MapperFeature.USE_GETTERS_AS_SETTERS)
            .disable(SerializationFeature.FAIL_ON_EMPTY_BEANS, SerializationFeature.FLUSH_AFTER_WRITE_VALUE)
            .build();
        final SimpleModule module = new SimpleModule("services");
        module.setSerializers(new Writers(schema, type -> writers.apply(type, mapper)));
        module.setDeserializers(new Readers(readers));
        if (use != Use.CUSTOM)
        {
            module.setSerializerModifier(
                new SchemaFilter(schema, state == null ? null : state.type(), use != Use.CLIENT));
        }
        module.addAbstractTypeMapping(Set.class, LinkedHashSet.class);
        Scalars.addTimes(module);
        return mapper.registerModule(module);
    }

    private static JsonFactory factory(final Use use)
    {
        if (PackageVersion.VERSION.getMinorVersion() < OLDEST_JACKSON_MINOR)
        {
            throw new IllegalStateException("services need Jackson 2." + OLDEST_JACKSON_MINOR +
                " or later, but the class path has " + PackageVersion.VERSION + ": upgrade it");
        }
        final StreamReadConstraints.Builder limits = StreamReadConstraints.builder()
            .maxStringLength(Integer.MAX_VALUE).maxNameLength(Integer.MAX_VALUE);
        return JsonFactory.builder()
            .streamReadConstraints(
                (use == Use.REQUEST ? limits.maxNestingDepth(MAX_DEPTH) : limits.maxNumberLength(Integer.MAX_VALUE))
                    .build())
            // The default pool would leave buffers, and so the class loader, with the threads of a container.
            .recyclerPool(JsonRecyclerPools.sharedConcurrentDequePool())
            // The shared table of names would let requests fill the heap.
            .configure(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES, use != Use.REQUEST)
            // Whether a record accepts a repeated name depends on its other components, and so on the version.
            .configure(StreamReadFeature.STRICT_DUPLICATE_DETECTION, use == Use.REQUEST)
            // This check depends on a random seed and on earlier input, so members would disagree.
            .disable(JsonFactory.Feature.FAIL_ON_SYMBOL_HASH_OVERFLOW)
            .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
            .disable(JsonFactory.Feature.CHARSET_DETECTION)
            // Double.toString differs between JDKs.
            .enable(StreamWriteFeature.USE_FAST_DOUBLE_WRITER)
            .disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
            .disable(StreamReadFeature.AUTO_CLOSE_SOURCE)
            .build();
    }

    private static final class Writers extends SimpleSerializers
    {
        private static final long serialVersionUID = 1;

        private final transient Schema schema;
        private final transient Function<JavaType, JsonSerializer<?>> collections;

        Writers(final Schema schema, final Function<JavaType, JsonSerializer<?>> collections)
        {
            this.schema = schema;
            this.collections = collections;
        }

        /** Jackson also calls this for collections and maps. */
        @Override
        public JsonSerializer<?> findSerializer(
            final SerializationConfig config, final JavaType type, final BeanDescription bean)
        {
            if (type.isCollectionLikeType() || type.isMapLikeType())
            {
                return collections.apply(type);
            }
            if (type.hasRawClass(Optional.class))
            {
                return Optionals.writer(type);
            }
            return SealedTypes.isSealed(type.getRawClass()) ?
                new SealedTypes.Writer(type, schema) : super.findSerializer(config, type, bean);
        }
    }

    private static final class Readers extends SimpleDeserializers
    {
        private static final long serialVersionUID = 1;

        private final transient Function<JavaType, JsonDeserializer<?>> collections;

        Readers(final Function<JavaType, JsonDeserializer<?>> collections)
        {
            this.collections = collections;
        }

        @Override
        public JsonDeserializer<?> findBeanDeserializer(
            final JavaType type, final DeserializationConfig config, final BeanDescription bean)
            throws JsonMappingException
        {
            if (type.hasRawClass(Optional.class))
            {
                return Optionals.reader(type);
            }
            return SealedTypes.isSealed(type.getRawClass()) ?
                new SealedTypes.Reader(type) : super.findBeanDeserializer(type, config, bean);
        }

        @Override
        public JsonDeserializer<?> findCollectionDeserializer(
            final CollectionType type,
            final DeserializationConfig config,
            final BeanDescription bean,
            final TypeDeserializer types,
            final JsonDeserializer<?> items)
        {
            return collections.apply(type);
        }

        @Override
        public JsonDeserializer<?> findMapDeserializer(
            final MapType type,
            final DeserializationConfig config,
            final BeanDescription bean,
            final KeyDeserializer keys,
            final TypeDeserializer types,
            final JsonDeserializer<?> values)
        {
            return collections.apply(type);
        }
    }
}
