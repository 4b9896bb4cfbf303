// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.CallOptions;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.node.SynodClient;
import io.synod.node.SynodNode;
import io.synod.processes.FreePorts;
import io.synod.store.StoreMachine;
import io.synod.testkit.JavaProcess;
import io.synod.tools.SynodCommand;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A gateway stays up while its cluster is restored from a backup: its clients notice, and read anew. */
@Timeout(value = 3, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("once")
@Tag("slow")
class RestoredGatewayTest
{
    private static final long LEASE = 7;
    /** All that a restored cluster gives out lies above. */
    private static final long GAP = 1L << 32;

    private final String members = FreePorts.members(1);

    @TempDir
    private Path directory;

    /** Keeps the answers of a watch. */
    private record Told(BlockingQueue<WatchResponse> answers) implements StreamObserver<WatchResponse>
    {
        @Override
        public void onNext(final WatchResponse answer)
        {
            answers.add(answer);
        }

        @Override
        public void onError(final Throwable ex)
        {
            // The last answer is missing then.
        }

        @Override
        public void onCompleted()
        {
            // As above.
        }

        private WatchResponse next() throws InterruptedException
        {
            return answers.poll(1, TimeUnit.MINUTES);
        }
    }

    private SynodNode launch(final String name)
    {
        return SynodNode.builder(0, members, directory.resolve(name)).stateMachine(new StoreMachine()).start();
    }

    private void synod(final String... arguments) throws Exception
    {
        assertEquals(0, JavaProcess.small(List.of("-Xmx256m"), SynodCommand.class, arguments).inheritIO().start()
            .waitFor(), () -> String.join(" ", arguments));
    }

    private static Told watch(final Caller caller, final long fromRevision)
    {
        final Told told = new Told(new LinkedBlockingQueue<>());
        WatchGrpc.newStub(caller.channel()).watch(told).onNext(WatchRequest.newBuilder().setCreateRequest(
            WatchCreateRequest.newBuilder().setKey(ByteString.copyFromUtf8("a")).setStartRevision(fromRevision))
            .build());
        return told;
    }

    private static long renew(final Caller caller)
    {
        return ClientCalls.blockingServerStreamingCall(caller.channel(), LeaseGrpc.getLeaseKeepAliveMethod(),
            CallOptions.DEFAULT, LeaseKeepAliveRequest.newBuilder().setID(LEASE).build()).next().getTTL();
    }

    /** Again if nobody knows what came of it: so it is with what is under way when another cluster takes over. */
    private static long put(final Caller caller) throws Exception
    {
        String revision = "";
        while (revision.isEmpty())
        {
            revision = caller.call("KV/Put key: \"a\" value: \"1\"").replaceAll("\\D", "");
        }
        return Long.parseLong(revision);
    }

    private void restore(final String file) throws Exception
    {
        synod("restore", file, "--id", "0", "--dir", directory.resolve("new").toString(), "--members", members);
    }

    @Test
    void watchesEndAsCompactedAndLeasesOfBeforeAreNotRenewed() throws Exception
    {
        final String file = directory.resolve("backup").toString();
        final SynodNode old = launch("old");
        try (SynodClient client = SynodClient.builder(members).connect();
            EtcdGateway gateway =
                EtcdGateway.start(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), client);
            Caller caller = new Caller(gateway.port()))
        {
            caller.call("Lease/LeaseGrant TTL: 60 ID: " + LEASE);
            put(caller);
            synod("backup", "--members", members, file);
            put(caller);
            final Told told = watch(caller, put(caller) + 1);
            assertTrue(told.next().getCreated());
            assertEquals(60, renew(caller));

            old.close();
            restore(file);
            try (SynodNode restored = launch("new"))
            {
                final long revision = put(caller);
                assertTrue(revision > GAP, () -> "revision " + revision);
                final WatchResponse end = told.next();
                assertNotNull(end, "the watch ends");
                assertTrue(end.getCanceled() && end.getCompactRevision() > GAP, end::toString);
                final Told again = watch(caller, revision);
                assertTrue(again.next().getCreated());
                assertEquals(revision, again.next().getEvents(0).getKv().getModRevision());
                assertEquals(0, renew(caller));
                assertNull(restored.fault());
            }
        }
        finally
        {
            old.close();
        }
    }
}
