// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd.http;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ClientResponseObserver;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.timeout.IdleStateEvent;

import io.synod.spi.MetricsPage;

/** Serves one HTTP connection: JSON calls, {@code /version}, {@code /metrics} and the health endpoints. */
final class HttpCalls extends SimpleChannelInboundHandler<FullHttpRequest>
{
    private static final String JSON = "application/json";
    private static final String TEXT = "text/plain; charset=utf-8";

    /** What all HTTP connections of a gateway share. The constructor of {@link SharedPort} describes these values. */
    record Backend(
        Channel services, Routes routes, String version, Supplier<CompletableFuture<String>> metrics,
        HealthChecks health, WebAccess web)
    {
    }

    private final Backend backend;
    private final Set<ClientCallStreamObserver<Message>> calls = ConcurrentHashMap.newKeySet();
    private boolean isKeptAlive;
    /** The CORS origin to allow in the response; null if the request has none, or it is not allowed. */
    private String origin;

    HttpCalls(final Backend backend)
    {
        this.backend = backend;
    }

    @Override
    protected void channelRead0(final ChannelHandlerContext context, final FullHttpRequest request)
    {
        isKeptAlive = HttpUtil.isKeepAlive(request);
        final String requestOrigin = request.headers().get(HttpHeaderNames.ORIGIN);
        origin = backend.web.allowsOrigin(requestOrigin) ? requestOrigin : null;
        if (requestOrigin != null && origin == null)
        {
            answer(context, HttpResponseStatus.FORBIDDEN, TEXT,
                "Web pages of this origin may not use the gateway. Add the origin to the option etcd.cors.\n");
            return;
        }
        if (HttpMethod.OPTIONS.equals(request.method()))
        {
            answer(context, HttpResponseStatus.OK, TEXT, "");
            return;
        }
        final QueryStringDecoder query = new QueryStringDecoder(request.uri());
        final String path = query.path();
        if ("/version".equals(path))
        {
            answer(context, HttpResponseStatus.OK, JSON, "{\"etcdserver\":\"" + backend.version +
                "\",\"etcdcluster\":\"" + backend.version.substring(0, backend.version.lastIndexOf('.')) + ".0\"}");
            return;
        }
        final CompletableFuture<HealthChecks.Health> checked = backend.health.ask(query);
        if (checked != null)
        {
            checked.thenAccept(found -> answer(context, found.isGood() ? HttpResponseStatus.OK :
                HttpResponseStatus.SERVICE_UNAVAILABLE, found.isJson() ? JSON : TEXT, found.text()))
                .exceptionally(ex -> null);
            return;
        }
        if ("/metrics".equals(path))
        {
            backend.metrics.get().thenAccept(text -> answer(context, HttpResponseStatus.OK, MetricsPage.TYPE, text))
                .exceptionally(ex -> null);
            return;
        }
        serveApi(context, request, path);
    }

    /** Unlike the probes and metrics, which are fetched under many names, the API needs a known Host. */
    private void serveApi(final ChannelHandlerContext context, final FullHttpRequest request, final String path)
    {
        if (!backend.web.isKnownHost().test(request.headers().get(HttpHeaderNames.HOST)))
        {
            answer(context, HttpResponseStatus.FORBIDDEN, TEXT, "The API is not served under this host name, to " +
                "prevent DNS rebinding. Use the IP address, or add the name to the option gateway.hosts.\n");
            return;
        }
        final MethodDescriptor<Message, Message> method = backend.routes.methodOf(path);
        if (method == null)
        {
            answer(context, HttpResponseStatus.NOT_FOUND, TEXT, "404 page not found\n");
            return;
        }
        if (!HttpMethod.POST.equals(request.method()))
        {
            answer(context, HttpResponseStatus.METHOD_NOT_ALLOWED, TEXT, "Method Not Allowed\n");
            return;
        }
        try
        {
            call(context, request, method);
        }
        catch (final RuntimeException ex)
        {
            refuse(context, Status.fromThrowable(ex));
        }
    }

    static Channel withHeader(final Channel channel, final String name, final String value)
    {
        final Metadata headers = new Metadata();
        headers.put(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER), value);
        return ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    private void call(
        final ChannelHandlerContext context,
        final FullHttpRequest request,
        final MethodDescriptor<Message, Message> method)
    {
        final List<Message> messages = JsonMessages.read(method, request.content().toString(StandardCharsets.UTF_8));
        final String token = request.headers().get(HttpHeaderNames.AUTHORIZATION);
        final Channel services = token == null ? backend.services : withHeader(backend.services, "token", token);
        final Answer answer = new Answer(context, !method.getType().serverSendsOneMessage());
        final ClientCall<Message, Message> call = services.newCall(method, CallOptions.DEFAULT);
        switch (method.getType())
        {
            case UNARY -> ClientCalls.asyncUnaryCall(call, messages.get(0), answer);
            case SERVER_STREAMING -> ClientCalls.asyncServerStreamingCall(call, messages.get(0), answer);
            default ->
            {
                final StreamObserver<Message> requests = ClientCalls.asyncBidiStreamingCall(call, answer);
                messages.forEach(requests::onNext);
                requests.onCompleted();
            }
        }
    }

    private void refuse(final ChannelHandlerContext context, final Status status)
    {
        answer(context, httpStatusOf(status), JSON, JsonMessages.text(status));
    }

    /** The same mapping as in etcd's JSON gateway. */
    private static HttpResponseStatus httpStatusOf(final Status status)
    {
        return switch (status.getCode())
        {
            case INVALID_ARGUMENT, OUT_OF_RANGE -> HttpResponseStatus.BAD_REQUEST;
            case UNAUTHENTICATED -> HttpResponseStatus.UNAUTHORIZED;
            case PERMISSION_DENIED -> HttpResponseStatus.FORBIDDEN;
            case NOT_FOUND -> HttpResponseStatus.NOT_FOUND;
            case FAILED_PRECONDITION -> HttpResponseStatus.PRECONDITION_FAILED;
            case UNAVAILABLE -> HttpResponseStatus.SERVICE_UNAVAILABLE;
            case UNIMPLEMENTED -> HttpResponseStatus.NOT_IMPLEMENTED;
            case RESOURCE_EXHAUSTED -> HttpResponseStatus.TOO_MANY_REQUESTS;
            default -> HttpResponseStatus.INTERNAL_SERVER_ERROR;
        };
    }

    private void answer(
        final ChannelHandlerContext context, final HttpResponseStatus status, final String type, final String text)
    {
        final FullHttpResponse response = new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1, status, Unpooled.copiedBuffer(text, StandardCharsets.UTF_8));
        setHeaders(response, type);
        HttpUtil.setContentLength(response, response.content().readableBytes());
        HttpUtil.setKeepAlive(response, isKeptAlive);
        final ChannelFuture written = context.writeAndFlush(response);
        if (!isKeptAlive)
        {
            written.addListener(ChannelFutureListener.CLOSE);
        }
    }

    private void setHeaders(final HttpResponse response, final String type)
    {
        response.headers().set(HttpHeaderNames.CONTENT_TYPE, type);
        if (origin != null)
        {
            response.headers().set(HttpHeaderNames.ACCESS_CONTROL_ALLOW_ORIGIN, origin)
                .set(HttpHeaderNames.ACCESS_CONTROL_ALLOW_METHODS, "POST, GET, OPTIONS, PUT, DELETE")
                .set(HttpHeaderNames.ACCESS_CONTROL_ALLOW_HEADERS, "accept, content-type, authorization");
        }
    }

    @Override
    public void userEventTriggered(final ChannelHandlerContext context, final Object event)
    {
        if (event instanceof IdleStateEvent && calls.isEmpty())
        {
            context.close().addListener(ChannelFutureListener.CLOSE);
        }
        context.fireUserEventTriggered(event);
    }

    /** Cancels all calls, so that a disconnected client does not acquire a lock that it was waiting for. */
    @Override
    public void channelInactive(final ChannelHandlerContext context)
    {
        calls.forEach(call -> call.cancel("the client has gone", null));
        context.fireChannelInactive();
    }

    @Override
    public void exceptionCaught(final ChannelHandlerContext context, final Throwable ex)
    {
        // After a malformed request or a broken connection, no error can be sent.
        context.close().addListener(ChannelFutureListener.CLOSE);
    }

    /** Writes a call's response: a single body, or one line per message of a stream, with flow control. */
    private final class Answer implements ClientResponseObserver<Message, Message>
    {
        private final ChannelHandlerContext context;
        private final boolean isStream;
        private ClientCallStreamObserver<Message> call;
        private boolean hasBegun;

        private Answer(final ChannelHandlerContext context, final boolean isStream)
        {
            this.context = context;
            this.isStream = isStream;
        }

        @Override
        public void beforeStart(final ClientCallStreamObserver<Message> newCall)
        {
            call = newCall;
            if (isStream)
            {
                call.disableAutoRequestWithInitial(1);
            }
            calls.add(call);
        }

        @Override
        public void onNext(final Message message)
        {
            if (!isStream)
            {
                answer(context, HttpResponseStatus.OK, JSON, JsonMessages.text(message));
                return;
            }
            begin();
            write("{\"result\":" + JsonMessages.text(message) + "}\n").addListener(written -> call.request(1));
        }

        private void begin()
        {
            if (!hasBegun)
            {
                hasBegun = true;
                final HttpResponse response = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
                setHeaders(response, JSON);
                response.headers().set(HttpHeaderNames.TRANSFER_ENCODING, HttpHeaderValues.CHUNKED);
                context.write(response).addListener(ChannelFutureListener.FIRE_EXCEPTION_ON_FAILURE);
            }
        }

        private ChannelFuture write(final String line)
        {
            return context.writeAndFlush(new DefaultHttpContent(Unpooled.copiedBuffer(line, StandardCharsets.UTF_8)));
        }

        @Override
        public void onError(final Throwable ex)
        {
            calls.remove(call);
            final Status status = Status.fromThrowable(ex);
            if (hasBegun)
            {
                write(JsonMessages.textInStream(status, httpStatusOf(status).code()) + "\n")
                    .addListener(ChannelFutureListener.FIRE_EXCEPTION_ON_FAILURE);
                onCompleted();
            }
            else
            {
                refuse(context, status);
            }
        }

        @Override
        public void onCompleted()
        {
            calls.remove(call);
            if (isStream)
            {
                begin();
                context.writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT)
                    .addListener(ChannelFutureListener.FIRE_EXCEPTION_ON_FAILURE);
            }
        }
    }
}
