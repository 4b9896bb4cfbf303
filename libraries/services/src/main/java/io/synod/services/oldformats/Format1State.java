// SPDX-License-Identifier: Apache-2.0
package io.synod.services.oldformats;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.function.Consumer;
import java.util.function.Supplier;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;

import io.synod.ReplicatedStateMachine;
import io.synod.services.json.Mappers;
import io.synod.services.json.Schema;
import io.synod.services.json.StateClass;
import io.synod.services.state.Comparison;
import io.synod.services.state.GraphCodec;
import io.synod.services.state.HeapReserve;
import io.synod.services.state.Layout;
import io.synod.services.state.StateCodec;
import io.synod.services.state.StateTypes;
import io.synod.services.state.StoredClass;

/** Format 1 of the state: JSON, which a log keeps until its next activation. */
public final class Format1State implements StateCodec
{
    private final StateTypes types;
    private final ObjectMapper mapper;

    /** The active fields, without and with those that annotations hide from Jackson. */
    private final Layout written;
    private final Layout compared;

    public Format1State(final StateTypes types, final StateClass state, final Schema active)
    {
        this.types = types;
        mapper = Mappers.forState(active, state, Format1Collections.Reader::new,
            (type, owner) -> new Format1Collections.Writer(type, owner, state.initialValues(), null));
        written = Layout.of(types, name -> active.has(name) || name.endsWith(StoredClass.VALUE_MARK) ||
            !types.hasVisibleFields(name.split("\\.", 2)[0]));
        compared = Layout.of(types, name -> active.has(name) || !types.visible.has(name));
    }

    @Override
    public long write(final Object state, final OutputStream out) throws IOException
    {
        Mappers.withoutAliases(mapper.writerFor(state.getClass())).writeValue(out, state);
        return 0;
    }

    @Override
    public Object read(final InputStream in, final Supplier<?> instances) throws IOException
    {
        final Object state = instances.get();
        mapper.readerForUpdating(state).with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).readValue(in);
        return state;
    }

    @Override
    public ReplicatedStateMachine.Snapshot snapshot(
        final Object state, final Supplier<?> instances, final Consumer<Object> onLoaded) throws IOException
    {
        types.checkStorable();
        final Json json = new Json();
        HeapReserve.during(reserve ->
        {
            write(state, json);
            reserve.grow(json.size());
            final Object copy = read(json.input(reserve), instances);
            onLoaded.accept(copy);
            Comparison.ofJson(compared.marks(), reserve::check).check(state, copy);
        });
        return json::writeTo;
    }

    /**
     * A member that has restored JSON shares fewer arrays and records than one that has not, and format 2 would show
     * that. So all members restore JSON once more, unless that would change the state.
     */
    @Override
    public Object copy(final Object state, final Supplier<?> instances) throws IOException
    {
        try
        {
            final Object copy = copyForFormat1(state, instances);
            Comparison.ofJson(written.marks(), () -> {}).withoutOpaqueFields().check(state, copy);
            return copy;
        }
        catch (final IOException ex)
        {
            if (ex.getCause() instanceof Error)
            {
                throw ex;
            }
            return new GraphCodec(types, written).copy(state, instances);
        }
    }

    @Override
    public Object copyForFormat1(final Object state, final Supplier<?> instances) throws IOException
    {
        final Json json = new Json();
        write(state, json);
        return read(json.input(new HeapReserve(0)), instances);
    }

    private static final class Json extends ByteArrayOutputStream
    {
        InputStream input(final HeapReserve reserve)
        {
            return new FilterInputStream(new ByteArrayInputStream(buf, 0, count))
            {
                @Override
                public int read(final byte[] bytes, final int offset, final int length) throws IOException
                {
                    reserve.check();
                    return in.read(bytes, offset, length);
                }
            };
        }
    }
}
