// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd.http;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.AlarmType;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.grpc.Channel;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import io.netty.handler.codec.http.QueryStringDecoder;

/**
 * What load balancers and Kubernetes ask, with the paths of an etcd: {@code /health} and {@code /readyz} whether
 * clients can work here, {@code /livez} whether a restart might help.
 */
final class HealthChecks
{
    /** A caller that checks a member that is cut off should go on elsewhere rather than wait. */
    private static final long SECONDS = 2;
    private static final ByteString ANY_KEY = ByteString.copyFrom(new byte[1]);

    private static final String LOCAL_READ = "serializable_read";
    private static final String READ = "linearizable_read";
    /** Always good: a member whose keys differ from those of the others ends by itself. */
    private static final String CORRUPTION = "data_corruption";
    private static final Map<String, List<String>> CHECKS =
        Map.of("/livez", List.of(LOCAL_READ), "/readyz", List.of(CORRUPTION, READ, LOCAL_READ));

    private final Channel services;
    private final Channel withLeader;
    private final Supplier<CompletableFuture<Boolean>> isFull;

    HealthChecks(final Channel services, final Supplier<CompletableFuture<Boolean>> isFull)
    {
        this.isFull = isFull;
        this.services = services;
        withLeader = ClientInterceptors.intercept(services, needsLeader());
    }

    /** What is answered, as text. */
    record Health(boolean isGood, boolean isJson, String text)
    {
    }

    private static ClientInterceptor needsLeader()
    {
        final Metadata headers = new Metadata();
        headers.put(Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER), "true");
        return MetadataUtils.newAttachHeadersInterceptor(headers);
    }

    /** Returns null if a path is not about health. */
    CompletableFuture<Health> ask(final QueryStringDecoder request)
    {
        final List<String> excluded = request.parameters().getOrDefault("exclude", List.of());
        if ("/health".equals(request.path()))
        {
            final boolean isLocal = request.parameters().getOrDefault("serializable", List.of()).contains("true");
            return read(isLocal)
                .thenCompose(isRead -> isRead ? checkAlarms(excluded) : CompletableFuture.completedFuture(false))
                .thenApply(isGood -> new Health(isGood, true, "{\"health\":\"" + isGood + "\"}"));
        }
        final int end = request.path().indexOf('/', 1);
        final String kind = end < 0 ? request.path() : request.path().substring(0, end);
        final List<String> checks = CHECKS.getOrDefault(kind, List.of()).stream().filter(check ->
            end < 0 ? !excluded.contains(check) : check.equals(request.path().substring(end + 1))).toList();
        return !CHECKS.containsKey(kind) || end >= 0 && checks.isEmpty() ? null :
            all(checks, request.parameters().containsKey("verbose"));
    }

    private CompletableFuture<Health> all(final List<String> checks, final boolean isVerbose)
    {
        CompletableFuture<Health> all = CompletableFuture.completedFuture(new Health(true, false, ""));
        for (final String check : checks)
        {
            final CompletableFuture<Boolean> next =
                CORRUPTION.equals(check) ? CompletableFuture.completedFuture(true) : read(LOCAL_READ.equals(check));
            all = all.thenCombine(next, (before, isGood) -> new Health(before.isGood && isGood, false, before.text +
                (isGood ? "[+]" + check + " ok\n" : "[-]" + check + " failed: no answer from the cluster\n")));
        }
        return all.thenApply(found ->
            new Health(found.isGood, false, found.isGood ? (isVerbose ? found.text : "") + "ok\n" : found.text));
    }

    private CompletableFuture<Boolean> checkAlarms(final List<String> excluded)
    {
        // Without a leader nobody knows, and whoever does not want to know must not wait for one.
        return excluded.contains(AlarmType.NOSPACE.name()) ? CompletableFuture.completedFuture(true) :
            isFull.get().handle((hasAlarm, ex) -> ex == null && !hasAlarm)
                .completeOnTimeout(false, SECONDS, TimeUnit.SECONDS);
    }

    /** Tries to read, from this member alone or with a leader. */
    private CompletableFuture<Boolean> read(final boolean isLocal)
    {
        final CompletableFuture<Boolean> answered = new CompletableFuture<>();
        final RangeRequest request = RangeRequest.newBuilder().setKey(ANY_KEY).setSerializable(isLocal).build();
        final KVGrpc.KVStub keys = KVGrpc.newStub(isLocal ? services : withLeader);
        keys.withDeadlineAfter(SECONDS, TimeUnit.SECONDS).range(request, new StreamObserver<>()
        {
            @Override
            public void onNext(final RangeResponse answer)
            {
                answered.complete(true);
            }

            @Override
            public void onError(final Throwable ex)
            {
                // It has no name, and the cluster has answered that it needs one.
                answered.complete(ErrorTexts.lacksUser(ex));
            }

            @Override
            public void onCompleted()
            {
                // All is said.
            }
        });
        return answered;
    }
}
