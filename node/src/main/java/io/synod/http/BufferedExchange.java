// SPDX-License-Identifier: Apache-2.0
package io.synod.http;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpContext;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpPrincipal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/** A request without a body, whose response is collected in memory, so that a handler never waits for a client. */
final class BufferedExchange extends HttpExchange
{
    private static final Map<Integer, String> REASONS = Map.of(200, "OK", 400, "Bad Request", 403, "Forbidden",
        404, "Not Found", 405, "Method Not Allowed", 431, "Request Header Fields Too Large",
        500, "Internal Server Error", 503, "Service Unavailable");

    private final RequestHead request;
    private final InetSocketAddress local;
    private final InetSocketAddress remote;
    private final Headers responseHeaders = new Headers();
    private final ByteArrayOutputStream body = new ByteArrayOutputStream();
    private final Map<String, Object> attributes = new HashMap<>();
    private int status = -1;

    BufferedExchange(final RequestHead request, final InetSocketAddress local, final InetSocketAddress remote)
    {
        this.request = request;
        this.local = local;
        this.remote = remote;
    }

    ByteBuffer response()
    {
        final boolean hasBody = !"HEAD".equals(request.method());
        final StringBuilder head = new StringBuilder("HTTP/1.1 " + status + ' ' + REASONS.getOrDefault(status, ""));
        responseHeaders.forEach((name, values) ->
            values.forEach(value -> head.append("\r\n").append(name).append(": ").append(value)));
        head.append(hasBody ? "\r\nContent-Length: " + body.size() : "")
            .append(keepsConnection() ? "" : "\r\nConnection: close").append("\r\n\r\n");
        return ByteBuffer.allocate(head.length() + body.size())
            .put(head.toString().getBytes(ISO_8859_1)).put(body.toByteArray(), 0, hasBody ? body.size() : 0).flip();
    }

    boolean keepsConnection()
    {
        return request.keepsConnection();
    }

    @Override
    public void sendResponseHeaders(final int code, final long length)
    {
        status = code;
        body.reset();
    }

    @Override
    public int getResponseCode()
    {
        return status;
    }

    @Override
    public Headers getResponseHeaders()
    {
        return responseHeaders;
    }

    @Override
    public OutputStream getResponseBody()
    {
        return body;
    }

    @Override
    public String getRequestMethod()
    {
        return request.method();
    }

    @Override
    public URI getRequestURI()
    {
        return request.uri();
    }

    @Override
    public String getProtocol()
    {
        return request.protocol();
    }

    @Override
    public Headers getRequestHeaders()
    {
        return request.headers();
    }

    @Override
    public InputStream getRequestBody()
    {
        return InputStream.nullInputStream();
    }

    @Override
    public InetSocketAddress getLocalAddress()
    {
        return local;
    }

    @Override
    public InetSocketAddress getRemoteAddress()
    {
        return remote;
    }

    @Override
    public Object getAttribute(final String name)
    {
        return attributes.get(name);
    }

    @Override
    public void setAttribute(final String name, final Object value)
    {
        attributes.put(name, value);
    }

    @Override
    public HttpPrincipal getPrincipal()
    {
        return null;
    }

    @Override
    public HttpContext getHttpContext()
    {
        throw new UnsupportedOperationException("PageServer has no contexts");
    }

    @Override
    public void setStreams(final InputStream in, final OutputStream out)
    {
        throw new UnsupportedOperationException("PageServer has no filters");
    }

    @Override
    public void close()
    {
        // The response is sent when the handler returns.
    }
}
