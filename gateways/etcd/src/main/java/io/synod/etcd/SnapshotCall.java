// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.util.concurrent.CompletableFuture;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.SnapshotResponse;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;

import io.synod.OrderedLog;
import io.synod.etcd.snapshot.SnapshotFile;
import io.synod.store.Store;
import io.synod.support.Daemon;
import io.synod.support.TemporaryFiles;

/** Streams a snapshot to a client. Runs on a dedicated thread, because it blocks on the store, disk and client. */
record SnapshotCall(
    OrderedLog log,
    ClusterView cluster,
    Access access,
    CompletableFuture<Void> allowed,
    ServerCallStreamObserver<SnapshotResponse> observer)
{
    /** Starts the thread, which sends the snapshot once the permission check {@code allowed} succeeds. */
    void start()
    {
        final Thread thread = new Daemon("synod-etcd-snapshot").newThread(this::run);
        observer.setOnReadyHandler(this::onReady);
        // Interrupt the thread when the call ends, including when the gateway closes.
        observer.setOnCancelHandler(thread::interrupt);
        observer.setOnCloseHandler(thread::interrupt);
        thread.start();
    }

    private void run()
    {
        try (Store store = Store.on(log))
        {
            allowed.join();
            final long index = cluster.status().join().map(member -> member.decidedThrough).orElse(0L);
            try (SnapshotFile file = new StoreCopy(store, access).make(index))
            {
                file.writeTo(new Answer(file.length()));
            }
            observer.onCompleted();
        }
        catch (final IOException ex)
        {
            observer.onError(Status.INTERNAL.withDescription("synod: a snapshot needs space for temporary files in " +
                TemporaryFiles.directory() + ": " + ex).asRuntimeException());
        }
        catch (final InterruptedException ex)
        {
            observer.onError(EtcdError.STOPPED.exception());
        }
        catch (final RuntimeException ex)
        {
            observer.onError(EtcdError.of(ex));
        }
    }

    private synchronized void onReady()
    {
        notifyAll();
    }

    private synchronized void awaitReady() throws InterruptedIOException
    {
        try
        {
            while (!observer.isReady())
            {
                wait();
            }
        }
        catch (final InterruptedException ex)
        {
            throw new InterruptedIOException("the client disconnected");
        }
    }

    /** An output stream to the client that blocks for flow control. */
    private final class Answer extends OutputStream
    {
        private long left;

        private Answer(final long length)
        {
            left = length;
        }

        @Override
        public void write(final int one) throws IOException
        {
            write(new byte[]{(byte)one}, 0, 1);
        }

        @Override
        public void write(final byte[] bytes, final int offset, final int length) throws IOException
        {
            awaitReady();
            // Do not go below 0: the snapshot ends with a hash, which the initial length does not include.
            left = Math.max(0, left - length);
            observer.onNext(SnapshotResponse.newBuilder().setRemainingBytes(left)
                .setBlob(ByteString.copyFrom(bytes, offset, length)).build());
        }
    }
}
