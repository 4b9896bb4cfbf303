// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import com.google.protobuf.UnknownFieldSet;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.ElectionGrpc;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.etcd.jetcd.api.lock.LockGrpc;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.ServiceDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** Makes calls that are written as text, and writes the answers as text. */
final class Caller implements AutoCloseable
{
    /** What two clusters never have in common. */
    private static final String[] OWN = {"cluster_id", "member_id", "raft_term"};
    /** Of a watch that is created, where the generated messages lack it. */
    private static final int WATCH_ID_FIELD = 7;
    private static final Map<String, MethodDescriptor<?, ?>> METHODS = new HashMap<>();

    static
    {
        add(KVGrpc.getServiceDescriptor());
        add(LeaseGrpc.getServiceDescriptor());
        add(ClusterGrpc.getServiceDescriptor());
        add(MaintenanceGrpc.getServiceDescriptor());
        add(AuthGrpc.getServiceDescriptor());
        add(LockGrpc.getServiceDescriptor());
        add(ElectionGrpc.getServiceDescriptor());
    }

    private final ManagedChannel channel;
    /** By user and password: to get one takes long. */
    private final Map<String, String> tokens = new HashMap<>();
    /** Of who makes the call; null for nobody. */
    private String token;

    Caller(final int port)
    {
        channel = NettyChannelBuilder.forAddress("127.0.0.1", port).usePlaintext().build();
    }

    /** What stands for a user and its password; a single word is a token itself. */
    String login(final String user)
    {
        final String[] words = user.split(":", 2);
        try
        {
            return "token: " + (words.length == 1 ? user : AuthGrpc.newBlockingStub(channel).authenticate(
                AuthenticateRequest.newBuilder().setName(words[0]).setPassword(words[1]).build()).getToken());
        }
        catch (final StatusRuntimeException ex)
        {
            return ex.getStatus().getCode() + ": " + ex.getStatus().getDescription();
        }
    }

    String tokenOf(final String user)
    {
        final String answer = login(user);
        assertTrue(answer.startsWith("token: "), answer);
        return answer.substring("token: ".length());
    }

    /** Makes calls that must succeed. */
    void callAll(final String... calls) throws Exception
    {
        for (final String call : calls)
        {
            final String answer = call(call);
            assertTrue(answer.startsWith("header"), call + ": " + answer);
        }
    }

    /** Adds the user {@code root:top} and enables authentication. */
    void enableWithRoot() throws Exception
    {
        callAll("Auth/UserAdd name: 'root' password: 'top'", "Auth/UserGrantRole user: 'root' role: 'root'",
            "Auth/AuthEnable");
    }

    private Channel services()
    {
        if (token == null)
        {
            return channel;
        }
        final Metadata headers = new Metadata();
        headers.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), token);
        return ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    private static void add(final ServiceDescriptor service)
    {
        final String name = service.getName().substring(service.getName().indexOf('.') + 1);
        service.getMethods().forEach(method -> METHODS.put(name + "/" + method.getBareMethodName(), method));
    }

    ManagedChannel channel()
    {
        return channel;
    }

    /** Makes a call as in {@code KV/Range key: "a"}, or as that of a user: {@code ann:password KV/Range key: "a"}. */
    String call(final String line) throws Exception
    {
        final int space = line.indexOf(' ');
        if (space > 0 && line.lastIndexOf('/', space) < 0 && !line.startsWith("Watch "))
        {
            final String answer = tokens.computeIfAbsent(line.substring(0, space), this::login);
            if (!answer.startsWith("token: "))
            {
                return answer;
            }
            token = answer.substring("token: ".length());
            final String result = call(line.substring(space + 1));
            token = null;
            if (line.contains(" Auth/AuthDisable") || line.contains(" Auth/UserChange") ||
                line.contains(" Auth/UserDelete"))
            {
                // They may no longer count.
                tokens.clear();
            }
            return result;
        }
        if (line.startsWith("Watch "))
        {
            final int colon = line.indexOf(':');
            return watch(Integer.parseInt(line.substring("Watch ".length(), colon)), line.substring(colon + 1));
        }
        final int end = line.indexOf(' ') < 0 ? line.length() : line.indexOf(' ');
        final MethodDescriptor<?, ?> method = METHODS.get(line.substring(0, end));
        if (method == null)
        {
            throw new IllegalArgumentException("no such method: " + line);
        }
        // Before the first user and the first long value, the members have two seconds to name their release.
        return Stalls.outlast(() -> call(method, line.substring(end)), answer ->
            answer.startsWith("UNAVAILABLE: synod: to add the first user") || answer.endsWith("request is too large"));
    }

    @SuppressWarnings("unchecked")
    private String call(final MethodDescriptor<?, ?> method, final String text) throws TextFormat.ParseException
    {
        final MethodDescriptor<Message, Message> typed = (MethodDescriptor<Message, Message>)method;
        final Message.Builder request =
            ((PrototypeMarshaller<Message>)typed.getRequestMarshaller()).getMessagePrototype().newBuilderForType();
        TextFormat.merge(text, request);
        try
        {
            return text(ClientCalls.blockingUnaryCall(services(), typed,
                CallOptions.DEFAULT.withDeadlineAfter(30, TimeUnit.SECONDS).withWaitForReady(), request.build()));
        }
        catch (final StatusRuntimeException ex)
        {
            return ex.getStatus().getCode() + ": " + ex.getStatus().getDescription();
        }
    }

    /** Makes the requests of one stream, and waits for so many answers and events. */
    private String watch(final int count, final String requests) throws Exception
    {
        final BlockingQueue<String> told = new LinkedBlockingQueue<>();
        final StreamObserver<WatchRequest> stream = WatchGrpc.newStub(services()).withWaitForReady().watch(
            new StreamObserver<>()
            {
                @Override
                public void onNext(final WatchResponse answer)
                {
                    answer.getEventsList().forEach(event -> told.add(answer.getWatchId() + " " + text(event)));
                    if (answer.getEventsCount() == 0)
                    {
                        told.add(text(answer));
                    }
                }

                @Override
                public void onError(final Throwable ex)
                {
                    told.add(ex.toString());
                }

                @Override
                public void onCompleted()
                {
                    told.add("completed");
                }
            });
        for (final String text : requests.split(";"))
        {
            final String[] parts = text.split("#");
            final WatchRequest.Builder request = WatchRequest.newBuilder();
            TextFormat.merge(parts[0], request);
            if (parts.length > 1)
            {
                request.getCreateRequestBuilder().setUnknownFields(UnknownFieldSet.newBuilder().addField(WATCH_ID_FIELD,
                    UnknownFieldSet.Field.newBuilder().addVarint(Long.parseLong(parts[1].strip())).build()).build());
            }
            stream.onNext(request.build());
        }
        final List<String> answers = new ArrayList<>();
        for (int i = 0; i < count; i++)
        {
            answers.add(String.valueOf(told.poll(30, TimeUnit.SECONDS)));
        }
        stream.onCompleted();
        return String.join(" | ", answers);
    }

    static String text(final Message answer)
    {
        final Message.Builder without = answer.toBuilder();
        final FieldDescriptor header = answer.getDescriptorForType().findFieldByName("header");
        if (header != null && answer.hasField(header))
        {
            final Message.Builder common = ((Message)answer.getField(header)).toBuilder();
            for (final String name : OWN)
            {
                common.clearField(header.getMessageType().findFieldByName(name));
            }
            without.setField(header, common.build());
        }
        return TextFormat.printer().printToString(without.build()).replaceAll("\\s*\n\\s*", " ").strip();
    }

    @Override
    public void close()
    {
        channel.shutdownNow();
    }
}
