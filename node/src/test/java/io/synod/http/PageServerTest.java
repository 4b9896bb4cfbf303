// SPDX-License-Identifier: Apache-2.0
package io.synod.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import com.sun.net.httpserver.HttpExchange;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The HTTP server with well-behaved, slow and malformed clients, and without any system property. */
@Timeout(value = 1, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
final class PageServerTest
{
    private static final InetSocketAddress ANY_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    private static final String LARGE = "x".repeat(6 << 20);

    private final List<Socket> sockets = new ArrayList<>();
    private PageServer server;

    @BeforeEach
    void open() throws IOException
    {
        server = PageServer.open("test", ANY_PORT, PageServerTest::reply);
    }

    @AfterEach
    void close()
    {
        CloseHelper.closeAll(sockets);
        server.close();
    }

    private static void reply(final HttpExchange exchange) throws IOException
    {
        final String path = exchange.getRequestURI().getPath();
        if ("/fails".equals(path))
        {
            throw new IllegalStateException("a broken handler");
        }
        PageServer.send(exchange, PageServer.OK, PageServer.TEXT, "/large".equals(path) ? LARGE : "page " + path);
    }

    private Socket send(final String text) throws IOException
    {
        final Socket socket = new Socket(ANY_PORT.getAddress(), server.port());
        sockets.add(socket);
        socket.setSoTimeout(15_000);
        socket.getOutputStream().write(text.getBytes(ISO_8859_1));
        return socket;
    }

    private static String read(final Socket socket) throws IOException
    {
        return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
    }

    private void assertProbeIsAnswered() throws IOException
    {
        final String response = read(send("GET /livez HTTP/1.1\r\nHost: 10.0.0.1\r\nConnection: close\r\n\r\n"));
        assertTrue(response.startsWith("HTTP/1.1 200 OK\r\n") && response.endsWith("\r\n\r\npage /livez"), response);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "GET / HTTP/1.1\r\n", "POST / HTTP/1.1\r\nContent-Length: 9\r\n\r\n"})
    void slowClientsDoNotBlockAProbe(final String sent) throws IOException
    {
        for (int i = 0; i < 300; i++)
        {
            send(sent);
        }
        assertProbeIsAnswered();
    }

    @Test
    void clientsThatDoNotReadDoNotBlockAProbeAndGetTheirWholeResponseLater() throws IOException
    {
        for (int i = 0; i < 5; i++)
        {
            send("GET /large HTTP/1.0\r\n\r\n");
        }
        assertProbeIsAnswered();
        assertTrue(read(sockets.get(0)).endsWith("\r\n\r\n" + LARGE));
    }

    @Test
    void theOldestConnectionMakesWayForANewOne() throws IOException
    {
        for (int i = 0; i <= ConnectionLoop.MAX_CONNECTIONS; i++)
        {
            send("");
        }
        assertEquals("", read(sockets.get(0)));
        sockets.get(1).getOutputStream().write("GET /second HTTP/1.0\r\n\r\n".getBytes(ISO_8859_1));
        assertTrue(read(sockets.get(1)).endsWith("page /second"));
    }

    @Test
    void anIdleConnectionTimesOut() throws IOException
    {
        server.close();
        server = PageServer.open("test", ANY_PORT, 1_000_000, PageServerTest::reply);
        assertEquals("", read(send("")));
    }

    @Test
    void pipelinedRequestsAreAnsweredInOrderEvenAfterTheClientHasShutDownItsOutput() throws IOException
    {
        final Socket socket = send("GET /a HTTP/1.1\r\n\r\nHEAD /b HTTP/1.1\r\nCookie: " + "c".repeat(9000) +
            "\r\n\r\n\r\nGET /fails HTTP/1.1\n\nGET /c?d=e HTTP/1.1\r\n\r\n");
        socket.shutdownOutput();
        assertEquals(List.of("1.1 200", "page /a", "1.1 200", "1.1 500", "1.1 200", "page /c"),
            Pattern.compile("1\\.1 \\d+|page /.").matcher(read(socket)).results().map(MatchResult::group).toList());
    }

    @Test
    void aBodyIsNeverTakenForARequest() throws IOException
    {
        final String response = read(send("POST / HTTP/1.1\r\nContent-Length: 19\r\n\r\nGET /a HTTP/1.1\r\n\r\n"));
        assertTrue(response.startsWith("HTTP/1.1 405 ") && response.endsWith("are allowed\n"), response);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "GET /", "GET / HTTP/2.0", "GET /%zz HTTP/1.1", "GET a:b HTTP/1.1", "\u00ff\u0000",
        "GET / HTTP/1.1\r\nno colon", "GET / HTTP/1.1\r\nA: b\rc", "GET / HTTP/1.1\r\nHost: a\r\nhost: b"})
    void malformedRequestsAreRejected(final String head) throws IOException
    {
        assertTrue(read(send(head + "\r\n\r\n")).startsWith("HTTP/1.1 400 "));
        assertProbeIsAnswered();
    }

    @Test
    void oversizedHeadersAreRejected() throws IOException
    {
        assertTrue(read(send("GET / HTTP/1.1\r\nA: " + "b".repeat(HttpConnection.MAX_HEAD_LENGTH)))
            .startsWith("HTTP/1.1 431 "));
    }

    @Test
    void damagedHeadsNeverMakeTheParserThrow()
    {
        final Random random = new Random(1);
        int accepted = 0;
        for (int i = 0; i < 5000; i++)
        {
            final char[] head = "GET /a?b=%20 HTTP/1.1\r\nHost: [::1]:80\r\nConnection: close\r\n\r\n".toCharArray();
            head[random.nextInt(head.length)] = (char)random.nextInt(256);
            head[random.nextInt(head.length)] = (char)random.nextInt(256);
            accepted += RequestHead.parse(new String(head)) == null ? 0 : 1;
        }
        assertTrue(accepted > 0 && accepted < 5000, accepted + " were accepted");
    }
}
