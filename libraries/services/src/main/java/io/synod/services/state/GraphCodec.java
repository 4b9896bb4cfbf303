// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.synod.ReplicatedStateMachine;

/** Format 2 of the state: an object graph. */
public final class GraphCodec implements StateCodec
{
    private static final int HEAP_PER_KEY = 40;
    private static final Object NULL = new Object();

    private interface SharingCheck
    {
        void check(Predicate<Object> isInState) throws IOException;
    }

    private final StateTypes types;
    private final Layout layout;

    public GraphCodec(final StateTypes types, final Layout layout)
    {
        this.types = types;
        this.layout = layout;
    }

    @Override
    public long write(final Object state, final OutputStream out) throws IOException
    {
        final long[] heapBytes = {0};
        final GraphWriter writer = GraphWriter.forHash(state, layout, value -> heapBytes[0] += overheadOf(value));
        final long length = writer.writeTo(out);
        return length + heapBytes[0] + HEAP_PER_KEY * writer.keysMet;
    }

    /** Roughly, the heap that a value takes beyond its encoding. */
    private static int overheadOf(final Object value)
    {
        return value instanceof String ? 44 : Values.isLeaf(value) ? 12 : 20;
    }

    @Override
    public Object read(final InputStream in, final Supplier<?> instances) throws IOException
    {
        final Object state = new GraphReader(types, Input.of(in)).read(types.newRoot(instances));
        if (state == null)
        {
            throw new IOException("the service's snapshot has no state");
        }
        return state;
    }

    @Override
    public ReplicatedStateMachine.Snapshot snapshot(
        final Object state, final Supplier<?> instances, final Consumer<Object> onLoaded)
    {
        return new ReplicatedStateMachine.Snapshot()
        {
            @Override
            public void writeTo(final OutputStream out) throws IOException
            {
                types.checkStorable();
                HeapReserve.during(reserve ->
                {
                    final Object copy = writeAndRead(state, out, instances, reserve, types.constants::checkUnshared);
                    onLoaded.accept(copy);
                    Comparison.ofGraphs(layout.marks(), () -> reserve.onProgress(out)).check(state, copy);
                });
            }

            @Override
            public boolean isFrozen()
            {
                return false;
            }
        };
    }

    /** It has no reserve: all members must have the same outcome, so one that lacks heap has to stop. */
    @Override
    public Object copy(final Object state, final Supplier<?> instances) throws IOException
    {
        final Object copy = writeAndRead(
            state, OutputStream.nullOutputStream(), instances, new HeapReserve(0), types.constants::checkOwnUnshared);
        Comparison.ofGraphs(layout.marks(), () -> {}).withoutOpaqueFields().check(state, copy);
        return copy;
    }

    /** The reader pulls each chunk from the writer, so the encoded state is never in memory as a whole. */
    private Object writeAndRead(
        final Object state,
        final OutputStream out,
        final Supplier<?> instances,
        final HeapReserve reserve,
        final SharingCheck constants) throws IOException
    {
        final Queue<Object> encoded = new ArrayDeque<>();
        final GraphWriter writer =
            GraphWriter.forSnapshot(state, layout, value -> encoded.add(value == null ? NULL : value));
        final Object copy = new GraphReader(types, new Input(() ->
        {
            final ByteBuffer chunk = writer.next();
            out.write(chunk.array(), chunk.arrayOffset(), chunk.limit());
            reserve.grow(chunk.limit());
            return chunk;
        })).verifying(encoded::remove, () -> reserve.onProgress(out)).read(types.newRoot(instances));
        constants.check(value -> writer.numbers.numberOf(value) != ObjectNumbers.NONE);
        return copy;
    }
}
