// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.ReplicatedStateMachine;
import io.synod.machines.DirectLog;
import io.synod.machines.StateMachines;

/** Wrote the files in {@code released/snapshots-1.1.0}, with that release, which chose the lowest possible format. */
final class SnapshotsWriter
{
    private static final long TTL_NS = TimeUnit.MINUTES.toNanos(1);

    private SnapshotsWriter()
    {
    }

    public static void main(final String[] args) throws IOException
    {
        for (int format = 1; format <= 5; format++)
        {
            Files.write(Path.of(args[0], "store-" + format + ".bin"), snapshotOf(storeFor(format)));
        }
        Files.write(Path.of(args[0], "machines-1.bin"), snapshotOf(machines()));
    }

    /** Returns a store whose state needs this format. */
    static StoreMachine storeFor(final int format)
    {
        final StoreMachine store = new StoreMachine();
        final DirectLog log = new DirectLog(store);
        log.submit(Request.grant(7, TTL_NS)).join();
        log.submit(Request.of(Txn.of(Op.put("leased", new byte[]{1}).withLease(7)))).join();
        if (format >= 2)
        {
            store.onRestored(TimeUnit.DAYS.toNanos(20_000));
        }
        log.submit(Request.grant(8, TTL_NS)).join();
        log.submit(Request.of(Txn.of(Op.put("key", new byte[]{2})))).join();
        log.submit(Request.of(Txn.of(Op.put("key", new byte[]{3})))).join();
        if (format >= 3)
        {
            log.submit(Request.of(Request.ALLOW_VALUES, Store.MAX_LONG_VALUE_LENGTH)).join();
        }
        if (format >= 4)
        {
            log.submit(Request.replaceUsers(ByteBuffer.allocate(10).putLong(1).array())).join();
        }
        if (format >= 5)
        {
            final byte[] grant = Request.grant(9, TTL_NS);
            log.submit(Request.ofTenant(new Tenant("ann", "t/", false), new UnsafeBuffer(grant), 0, grant.length))
                .join();
        }
        return store;
    }

    /** Returns state machines that were never restored from a backup. */
    static StateMachines machines()
    {
        final StateMachines machines = new StateMachines().add("store", new StoreMachine());
        final byte[] put = Request.of(Txn.of(Op.put("key", new byte[]{1})));
        new DirectLog(machines).submit(ByteBuffer.allocate(Long.BYTES + put.length)
            .put("store".getBytes(StandardCharsets.US_ASCII)).position(Long.BYTES).put(put).array()).join();
        return machines;
    }

    static byte[] snapshotOf(final ReplicatedStateMachine machine) throws IOException
    {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (ReplicatedStateMachine.Snapshot snapshot = machine.snapshot())
        {
            snapshot.writeTo(out);
        }
        return out.toByteArray();
    }
}
