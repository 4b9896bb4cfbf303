// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.lock.LockGrpc;
import io.etcd.jetcd.api.lock.LockRequest;
import io.etcd.jetcd.api.lock.LockResponse;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.node.ClientConfig;
import io.synod.node.SynodClient;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A client that waits for a lock at one gateway, and goes on at another with the same lease. */
@Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class TwoGatewaysTest
{
    private static final long LIMIT_NS = TimeUnit.SECONDS.toNanos(20);

    @TempDir
    private static Path directory;
    private static SynodServer server;
    private static Caller first;

    @BeforeAll
    static void start() throws Exception
    {
        server = SynodServer.start(directory);
        first = new Caller(server.port());
        first.call("Lease/LeaseGrant TTL: 100 ID: 1");
        first.call("Lease/LeaseGrant TTL: 100 ID: 2");
    }

    @AfterAll
    static void stop()
    {
        first.close();
        server.close();
    }

    /** The key of the lock, or an error. */
    private static CompletableFuture<String> lock(final Caller caller, final String name)
    {
        return lock(caller, name, 2);
    }

    private static CompletableFuture<String> lock(final Caller caller, final String name, final long lease)
    {
        final CompletableFuture<String> answered = new CompletableFuture<>();
        LockGrpc.newStub(caller.channel()).lock(LockRequest.newBuilder()
            .setName(ByteString.copyFromUtf8(name)).setLease(lease).build(), new StreamObserver<>()
            {
                @Override
                public void onNext(final LockResponse answer)
                {
                    answered.complete(answer.getKey().toStringUtf8());
                }

                @Override
                public void onError(final Throwable ex)
                {
                    final Status status = Status.fromThrowable(ex);
                    answered.complete(status.getCode() + ": " + status.getDescription());
                }

                @Override
                public void onCompleted()
                {
                    // The answer was there before.
                }
            });
        return answered;
    }

    /** Waits until the key of a lease has been changed so often. */
    private static void awaitPlace(final String key, final int version) throws Exception
    {
        awaitAnswer("KV/Range key: \"" + key + "\"", "version: " + version);
    }

    private static void awaitAnswer(final String call, final String found) throws Exception
    {
        final long sinceNs = System.nanoTime();
        String answer = "";
        do
        {
            assertTrue(System.nanoTime() - sinceNs < LIMIT_NS, answer);
            answer = first.call(call);
        }
        while (!answer.contains(found));
    }

    @Test
    void whatIsGivenUpAtOneIsNotLostAtTheOther() throws Exception
    {
        try (EtcdGateway another = server.anotherGateway(); Caller second = new Caller(another.port()))
        {
            first.call("Lock/Lock name: \"a\" lease: 1");
            final Context.CancellableContext context = Context.current().withCancellation();
            final CompletableFuture<String> givenUp = context.call(() -> lock(second, "a"));
            awaitPlace("a/2", 1);
            final CompletableFuture<String> locked = lock(first, "a");
            awaitPlace("a/2", 2);
            context.cancel(null);
            assertTrue(givenUp.get().startsWith("CANCELLED"), givenUp.get());
            // Sent behind the cancellation.
            second.call("KV/Put key: \"b\"");
            first.call("Lock/Unlock key: \"a/1\"");
            assertEquals("a/2", locked.get());
        }
    }

    @Test
    void aGatewayThatClosesSendsThoseWhoWaitToAnother() throws Exception
    {
        first.call("Lock/Lock name: \"c\" lease: 1");
        final EtcdGateway another = server.anotherGateway();
        try (Caller second = new Caller(another.port()))
        {
            final CompletableFuture<String> sentAway = lock(second, "c");
            awaitPlace("c/2", 1);
            another.close();
            assertEquals("UNAVAILABLE: etcdserver: server stopped", sentAway.get());
        }
        final CompletableFuture<String> locked = lock(first, "c");
        first.call("Lock/Unlock key: \"c/1\"");
        assertEquals("c/2", locked.get());
        final String place = first.call("KV/Range key: \"c/2\"");
        assertTrue(place.contains("version: 2"), "it has kept its place: " + place);
    }

    @Test
    void aLockThatIsHeldStaysWhenItIsAskedForAgainInVain() throws Exception
    {
        first.call("Lock/Lock name: \"d\" lease: 2");
        final Context.CancellableContext context = Context.current().withCancellation();
        final CompletableFuture<String> again = context.call(() -> lock(first, "d"));
        context.cancel(null);
        again.get();
        // The first is sent behind the cancellation, the second behind what that has brought about.
        first.call("KV/Put key: \"b\"");
        first.call("KV/Put key: \"b\"");
        final String place = first.call("KV/Range key: \"d/2\"");
        assertTrue(place.contains("count: 1"), "the lock is still held: " + place);
    }

    @Test
    void aGatewayThatClosesLeavesNobodyInLineWhoCannotComeBack() throws Exception
    {
        final String line = "KV/Range key: \"e/\" range_end: \"e0\" count_only: true";
        first.call("Lock/Lock name: \"e\" lease: 1");
        final EtcdGateway another = server.anotherGateway();
        try (Caller second = new Caller(another.port()))
        {
            final CompletableFuture<String> sentAway = lock(second, "e", 0);
            awaitAnswer(line, "count: 2");
            another.close();
            assertEquals("UNAVAILABLE: etcdserver: server stopped", sentAway.get());
        }
        assertTrue(first.call(line).contains("count: 1"), "only the holder is left");
    }

    @Test
    void whoWaitsWithJsonMayLeaveAndIsSentAwayToo() throws Exception
    {
        final String line = "KV/Range key: \"f/\" range_end: \"f0\" count_only: true";
        first.call("Lock/Lock name: \"f\" lease: 1");
        final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        final CompletableFuture<HttpResponse<String>> sentAway;
        try (EtcdGateway another = server.anotherGateway())
        {
            final HttpRequest request = HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + another.port() + "/v3/lock/lock"))
                .POST(HttpRequest.BodyPublishers.ofString("{\"name\":\"Zg==\",\"lease\":\"2\"}")).build();
            final CompletableFuture<HttpResponse<String>> left =
                client.sendAsync(request, HttpResponse.BodyHandlers.ofString());
            awaitAnswer(line, "count: 2");
            assertTrue(left.cancel(true));
            awaitAnswer(line, "count: 1");
            sentAway = client.sendAsync(request, HttpResponse.BodyHandlers.ofString());
            awaitAnswer(line, "count: 2");
        }
        assertEquals(503, sentAway.get().statusCode());
        assertTrue(sentAway.get().body().contains("etcdserver: server stopped"), sentAway.get().body());
    }

    @Test
    void aGatewayWithoutAMemberNamesItself() throws Exception
    {
        final ClientConfig members = SynodClient.builder(server.node().setup().members().toString()).config();
        final GatewayConfig config = GatewayConfig.listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        try (SynodClient client = members.connect();
            EtcdGateway another = EtcdGateway.start(config.withCluster(ClusterView.of(members)), client);
            Caller second = new Caller(another.port()))
        {
            final String told = second.call("Cluster/MemberList");
            final String url = "http://" + config.address.getHostString() + ":" + another.port();
            assertTrue(told.contains("clientURLs: \"" + url + "\""), told);
        }
    }
}
