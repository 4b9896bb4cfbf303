// SPDX-License-Identifier: Apache-2.0
package io.synod.services.runtime;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

import io.synod.ReplicatedStateMachine;
import io.synod.services.events.Blocks;
import io.synod.services.json.Schema;

/**
 * The snapshot of a service: the format, the active version and its schema, the context, the events, and the state.
 *
 * @param head all that comes before the events.
 */
@SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
record ServiceSnapshot(byte[] head, ReplicatedStateMachine.Snapshot events, ReplicatedStateMachine.Snapshot state)
    implements ReplicatedStateMachine.Snapshot
{
    /** "SYNODSV" and the version of the format. */
    private static final long FORMAT_1 = 0x53594e4f44535601L;
    private static final long FORMAT_2 = FORMAT_1 + 1;
    private static final System.Logger LOG = System.getLogger(ServiceSnapshot.class.getName());

    static ServiceSnapshot take(final ReplicatedContext context, final LiveState state) throws IOException
    {
        final ByteArrayOutputStream head = new ByteArrayOutputStream();
        final DataOutputStream out = new DataOutputStream(head);
        out.writeLong(context.isFormat2() ? FORMAT_2 : FORMAT_1);
        out.writeInt(context.version);
        Blocks.write(out, context.version == 0 ? new byte[0] : context.storedSchema().toBytes());
        context.writeTo(out);
        return new ServiceSnapshot(head.toByteArray(), context.events.snapshot(), state.snapshot());
    }

    /** Reads all that comes before the state. {@code encodings} returns the encoding of a version and its schema. */
    static void restoreContext(
        final DataInputStream in,
        final ReplicatedContext context,
        final BiFunction<Integer, Schema, Encoding> encodings) throws IOException
    {
        final long format = in.readLong();
        if (format != FORMAT_1 && format != FORMAT_2)
        {
            throw new IOException(format >> Byte.SIZE == FORMAT_1 >> Byte.SIZE ?
                "the snapshot has format " + (format & 0xff) + " of synod-services: upgrade this member" :
                "the snapshot was not written by a service, but by another state machine: start a new log");
        }
        context.version = in.readInt();
        if (context.version < 0)
        {
            throw new IOException("the service's snapshot has the invalid version " + context.version);
        }
        context.encoding = encodings.apply(context.version, context.takeActivatedCode(Schema.parse(Blocks.read(in))));
        if (context.isFormat2() != (format == FORMAT_2))
        {
            throw new IOException("the format of the service's snapshot does not match its schema");
        }
        context.restore(in);
        context.events.restore(in);
    }

    @Override
    public void writeTo(final OutputStream out) throws IOException
    {
        final long startNs = System.nanoTime();
        out.write(head);
        events.writeTo(out);
        state.writeTo(out);
        LOG.log(System.Logger.Level.DEBUG,
            () -> "wrote a snapshot in " + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs) + " ms");
    }

    @Override
    public boolean isFrozen()
    {
        return state.isFrozen();
    }

    @Override
    public void close()
    {
        state.close();
    }
}
