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
import io.grpc.stub.StreamObserver;
import io.netty.handler.codec.http.QueryStringDecoder;

/**
 * etcd's health endpoints, for load balancers and Kubernetes. {@code /health} and {@code /readyz} report whether this
 * gateway can serve clients, and {@code /livez} whether a restart might help.
 */
record HealthChecks(Channel services, Supplier<CompletableFuture<Boolean>> isFull)
{
    /** The timeout of a check. It is short, so that a caller soon moves on from an isolated member to another one. */
    private static final long TIMEOUT_SECONDS = 2;
    private static final ByteString ANY_KEY = ByteString.copyFrom(new byte[1]);

    private static final String LOCAL_READ = "serializable_read";
    private static final String READ = "linearizable_read";
    /** This check always passes, because a member whose state diverges stops automatically. */
    private static final String CORRUPTION = "data_corruption";
    private static final Map<String, List<String>> CHECKS =
        Map.of("/livez", List.of(LOCAL_READ), "/readyz", List.of(CORRUPTION, READ, LOCAL_READ));

    /** The outcome of a check, with its response body. */
    record Health(boolean isGood, boolean isJson, String text)
    {
    }

    /** Runs the checks for a request. Returns null if its path is not a health endpoint. */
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
        // The alarm query needs a leader, so skip it if the caller has excluded NOSPACE, the only alarm.
        return excluded.contains(AlarmType.NOSPACE.name()) ? CompletableFuture.completedFuture(true) :
            isFull.get().handle((hasAlarm, ex) -> ex == null && !hasAlarm)
                .completeOnTimeout(false, TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    /** Tries a serializable read if {@code isLocal}, otherwise a linearizable one. */
    private CompletableFuture<Boolean> read(final boolean isLocal)
    {
        final CompletableFuture<Boolean> answered = new CompletableFuture<>();
        final RangeRequest request = RangeRequest.newBuilder().setKey(ANY_KEY).setSerializable(isLocal).build();
        final KVGrpc.KVStub keys = KVGrpc.newStub(
            isLocal ? services : HttpCalls.withHeader(services, "hasleader", "true"));
        keys.withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS).range(request, new StreamObserver<>()
        {
            @Override
            public void onNext(final RangeResponse answer)
            {
                answered.complete(true);
            }

            @Override
            public void onError(final Throwable ex)
            {
                // The probe is anonymous, so an error that asks for a user name also proves that the cluster responds.
                answered.complete(ErrorTexts.lacksUser(ex));
            }

            @Override
            public void onCompleted()
            {
                // onNext has already completed the future.
            }
        });
        return answered;
    }
}
