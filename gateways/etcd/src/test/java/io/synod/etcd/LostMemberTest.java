// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.node.SynodClient;
import io.synod.processes.CuttableGateway;
import io.synod.testkit.LongForm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Clients of three gateways, each beside a member in a process of its own, while one after the other is frozen, killed,
 * cut off or stopped, and comes back: 60 times with {@code -Dsynod.long=true}, or {@code -Dsynod.events=N}. In the
 * build, whose time is short, the leader is killed once.
 */
@Timeout(value = 30, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("long-gateways")
@Tag("once")
@Tag("slow")
class LostMemberTest
{
    private static final int FAULTS = Integer.getInteger("synod.events", LongForm.count(1, 60));
    private static final int MEMBERS = 3;
    private static final int LEASES = 6;
    private static final long LIMIT_NS = TimeUnit.SECONDS.toNanos(90);

    @TempDir
    private static Path directory;
    private static List<GatewayProcess> members = List.of();
    private static List<Caller> callers = List.of();

    private final StringBuilder story = new StringBuilder();
    private final long beginNs = System.nanoTime();
    /** Null before there are clients. */
    private Crowd crowd;


    @BeforeAll
    static void start() throws IOException
    {
        assumeFalse(Boolean.getBoolean("synod.short"), "left out in short form");
        assumeTrue(GatewayProcess.canBeFrozen(), "needs the command kill");
        members = GatewayProcess.cluster(MEMBERS, directory);
        for (final GatewayProcess member : members)
        {
            member.start();
        }
        callers = members.stream().map(member -> new Caller(member.port())).toList();
    }

    @BeforeEach
    void awaitAnswers()
    {
        running().forEach(this::awaitAnswer);
    }

    private static List<Integer> running()
    {
        return IntStream.range(0, MEMBERS).filter(member -> !members.get(member).isEnded()).boxed().toList();
    }

    @AfterEach
    void endClients()
    {
        if (crowd != null)
        {
            crowd.close();
        }
    }

    @AfterAll
    static void stop() throws Exception
    {
        callers.forEach(Caller::close);
        for (final GatewayProcess member : members)
        {
            member.clear();
        }
    }

    private void tell(final String what)
    {
        story.append('\n').append(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beginNs)).append(": ").append(what);
    }

    private void await(final String what, final BooleanSupplier condition)
    {
        final SleepingMillisIdleStrategy idle = new SleepingMillisIdleStrategy(10);
        final long sinceNs = System.nanoTime();
        while (!condition.getAsBoolean())
        {
            assertTrue(crowd == null || crowd.mistakes().isEmpty(), () -> crowd.mistakes() + story.toString());
            assertTrue(System.nanoTime() - sinceNs < LIMIT_NS && members.stream().noneMatch(GatewayProcess::hasDied),
                () -> "not yet: " + what + story + "\n" + crowd +
                    members.stream().map(GatewayProcess::output).collect(Collectors.joining("\n")));
            idle.idle();
        }
        tell(what);
    }

    private void awaitAnswer(final int member)
    {
        await("the gateway of member " + member + " answers", () ->
        {
            callers.get(member).channel().resetConnectBackoff();
            return leaderSeenBy(member) >= 0;
        });
    }

    /** Returns -1 if it knows none, or does not answer. */
    private int leaderSeenBy(final int member)
    {
        try
        {
            return (int)MaintenanceGrpc.newBlockingStub(callers.get(member).channel())
                .withDeadlineAfter(5, TimeUnit.SECONDS).status(StatusRequest.getDefaultInstance()).getLeader() - 1;
        }
        catch (final StatusRuntimeException ex)
        {
            return -1;
        }
    }

    private int leader()
    {
        final int[] found = {-1};
        await("a member leads", () ->
        {
            found[0] = leaderSeenBy(running().get(0));
            return found[0] >= 0;
        });
        return found[0];
    }

    @Test
    @Order(1)
    void clientsAreServedTrulyWhileMembersAreLost() throws Exception
    {
        crowd = new Crowd(callers.stream().map(Caller::channel).toList(),
            members.stream().map(GatewayProcess::port).toList());
        await("all clients are served", crowd.areServed(true));
        for (int fault = 0; fault < FAULTS; fault++)
        {
            crowd.nextRound();
            final int leader = leader();
            // Each way to be lost comes to leaders and to others.
            final int member = fault % 5 < 3 ? leader : (leader + 1) % MEMBERS;
            lose(member, fault % 4, "member " + member + (member == leader ? ", which leads, is " : " is "));
            if (fault < FAULTS - 1)
            {
                returnAgain(member);
                await("all clients are served", crowd.areServed(true));
            }
        }
        await("all clients have ended, and all watches are there", crowd.end());
        final String seen = crowd.check();
        System.out.println(getClass().getSimpleName() + ": " + FAULTS + " times a member was lost. " + seen + story);
    }

    private void returnAgain(final int member) throws IOException
    {
        if (members.get(member).isEnded())
        {
            members.get(member).start();
        }
        awaitAnswer(member);
    }

    /** Clients of one member go on at the others. */
    private void lose(final int member, final int way, final String name) throws Exception
    {
        final GatewayProcess process = members.get(member);
        switch (way)
        {
            case 0:
                tell(name + "killed");
                process.kill();
                await("all clients are served by the others", crowd.areServed(true));
                break;
            case 1:
                tell(name + "frozen");
                process.freeze();
                await("clients with time limits are served", crowd.areServed(false));
                process.thaw();
                break;
            case 2:
                tell(name + "cut off from the others");
                CuttableGateway.isolate(GatewayProcess.links(directory), member, MEMBERS);
                await("clients with time limits are served", crowd.areServed(false));
                CuttableGateway.heal(GatewayProcess.links(directory));
                break;
            default:
                tell(name + "stopped");
                process.stop();
                await("all clients are served by the others", crowd.areServed(true));
                break;
        }
    }

    /** jetcd asks the gateways in turn, so that some of its leases are renewed at each of them. */
    @Test
    @Order(2)
    void programsKeepTheirLeasesWhileAMemberIsCutOffFromTheOthers() throws Exception
    {
        assumeTrue(Boolean.getBoolean("synod.long"), "takes a minute: only in long form");
        for (int member = 0; member < MEMBERS; member++)
        {
            returnAgain(member);
        }
        final List<JetcdLease> leases = new ArrayList<>();
        try
        {
            for (int i = 0; i < LEASES; i++)
            {
                leases.add(new JetcdLease(members.stream().map(GatewayProcess::port).toList()));
            }
            callers.get(1).callAll("Lock/Lock name: \"own\" lease: " + grant(callers.get(1)));
            final CompletableFuture<String> withoutLease =
                post(members.get(0).port(), "lock/lock", "{\"name\":\"b3du\"}");
            awaitLine(callers.get(1), "own", 2);
            for (int member = 0; member < MEMBERS; member++)
            {
                final long behindNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(JetcdLease.TTL_SECONDS);
                tell("member " + member + " is cut off from the others");
                CuttableGateway.isolate(GatewayProcess.links(directory), member, MEMBERS);
                await("all leases were renewed for longer than they live", () -> leases.stream().allMatch(
                    lease -> lease.isLost() || lease.renewedNs() - behindNs > 0));
                CuttableGateway.heal(GatewayProcess.links(directory));
                assertTrue(leases.stream().noneMatch(JetcdLease::isLost), () -> leases + story.toString());
                awaitAnswer(member);
                // Its own lease would live for longer.
                awaitLine(callers.get(1), "own", 1);
                assertTrue(withoutLease.join().contains("etcdserver: no leader"), withoutLease::join);
            }
        }
        finally
        {
            leases.forEach(JetcdLease::close);
        }
    }

    /** The others stay dead: so this comes last. */
    @Test
    @Order(3)
    void aMemberWithoutALeaderAnswersWhatItCanAndSendsAwayWhoWaits() throws Exception
    {
        final List<Integer> running = running();
        final int port = members.get(running.get(0)).port();
        final Caller caller = callers.get(running.get(0));
        final long holder = grant(caller);
        caller.callAll("Lock/Lock name: \"cut\" lease: " + holder, "KV/Put key: \"cut0\"");
        final CompletableFuture<String> watch = watchThatNeedsALeader(caller);
        final List<CompletableFuture<String>> waiting = new ArrayList<>();
        final SynodClient client = SynodClient.builder(members.get(0).members()).connect();
        final EtcdGateway withoutMember =
            EtcdGateway.start(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), client);
        waiting.add(post(port, "lock/lock", "{\"name\":\"Y3V0\",\"lease\":" + grant(caller) + "}"));
        waiting.add(post(withoutMember.port(), "lock/lock", "{\"name\":\"Y3V0\",\"lease\":" + grant(caller) + "}"));
        awaitLine(caller, "cut", 3);
        for (final int member : running.subList(1, running.size()))
        {
            members.get(member).kill();
        }
        final String noLeader = "etcdserver: no leader";
        await("it says that it has no leader", () -> ask(caller, "Maintenance/Status").contains(noLeader));

        waiting.add(post(port, "lock/lock", "{\"name\":\"b3RoZXI=\",\"lease\":" + holder + "}"));
        waiting.add(post(port, "election/campaign", "{\"name\":\"b3RoZXI=\",\"lease\":" + holder + "}"));
        waiting.add(post(port, "election/observe", "{\"name\":\"b3RoZXI=\"}"));
        waiting.add(post(port, "lease/keepalive", "{\"ID\":" + holder + "}"));
        assertEquals("{\"health\":\"false\"}", HttpClient.newHttpClient().send(HttpRequest.newBuilder(
            URI.create("http://127.0.0.1:" + port + "/health")).timeout(Duration.ofSeconds(30)).build(),
            HttpResponse.BodyHandlers.ofString()).body());
        final String cut =
            caller.call("KV/Range key: \"cut\" range_end: \"cuu\" serializable: true limit: 1 keys_only: true");
        assertTrue(cut.contains("more: true count: 4"), cut);
        final String created = caller.call("Watch 1: create_request { key: \"cut\" }");
        assertTrue(created.contains("created: true"), created);
        assertEquals("UNAVAILABLE: " + noLeader, watch.get(60, TimeUnit.SECONDS));
        for (final CompletableFuture<String> answer : waiting)
        {
            final String text = answer.get(60, TimeUnit.SECONDS);
            assertTrue(text.contains(noLeader) || text.contains("etcdserver: request timed out"), text);
        }
        withoutMember.close();
        client.close();
    }

    /** The store chooses the id, because a lease of an earlier test may still have any fixed one. */
    private static long grant(final Caller caller)
    {
        return LeaseGrpc.newBlockingStub(caller.channel())
            .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(600).build()).getID();
    }

    private void awaitLine(final Caller caller, final String lock, final int length)
    {
        await(length + " have the lock '" + lock + "' or wait for it", () -> ask(caller, "KV/Range key: \"" + lock +
            "/\" range_end: \"" + lock + "0\" count_only: true").contains("count: " + length));
    }

    private static String ask(final Caller caller, final String line)
    {
        try
        {
            return caller.call(line);
        }
        catch (final Exception ex)
        {
            throw new IllegalStateException(ex);
        }
    }

    private static CompletableFuture<String> post(final int port, final String path, final String body)
    {
        return HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build().sendAsync(
            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/v3/" + path))
                .POST(HttpRequest.BodyPublishers.ofString(body)).build(),
            HttpResponse.BodyHandlers.ofString()).thenApply(HttpResponse::body);
    }

    /** Its end. */
    private static CompletableFuture<String> watchThatNeedsALeader(final Caller caller)
    {
        final Metadata metadata = new Metadata();
        metadata.put(Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER), "true");
        final CompletableFuture<String> ended = new CompletableFuture<>();
        WatchGrpc.newStub(caller.channel()).withInterceptors(MetadataUtils.newAttachHeadersInterceptor(metadata))
            .watch(new StreamObserver<>()
            {
                @Override
                public void onNext(final WatchResponse answer)
                {
                    ended.complete("an answer");
                }

                @Override
                public void onError(final Throwable ex)
                {
                    ended.complete(ex.getMessage());
                }

                @Override
                public void onCompleted()
                {
                    ended.complete("completed");
                }
            });
        return ended;
    }
}
