// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("once")
@Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class IdleConnectionsTest
{
    private static final String IDLE = "synod.etcd.idleMs";
    private static final String WATCH = "{\"create_request\":{\"key\":\"YQ==\"}}";

    @TempDir
    private Path directory;

    private static Socket sent(final int port, final String text) throws IOException
    {
        final Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    @Test
    void onlyConnectionsWithoutACallAreClosed() throws Exception
    {
        System.setProperty(IDLE, "1000");
        try (SynodServer synod = SynodServer.start(directory);
            Socket watch = sent(synod.port(),
                "POST /v3/watch HTTP/1.1\r\nContent-Length: " + WATCH.length() + "\r\n\r\n" + WATCH))
        {
            final BufferedReader events =
                new BufferedReader(new InputStreamReader(watch.getInputStream(), StandardCharsets.US_ASCII));
            assertTrue(events.lines().anyMatch(line -> line.contains("created")));
            for (final String text : List.of("", "PR", "GET /vers", "GET /version HTTP/1.1\r\n\r\n"))
            {
                try (Socket idle = sent(synod.port(), text))
                {
                    idle.getInputStream().readAllBytes();
                }
            }
            try (Caller caller = new Caller(synod.port()))
            {
                caller.call("KV/Put key: \"a\"");
            }

            assertTrue(events.lines().anyMatch(line -> line.contains("events")));
        }
        finally
        {
            System.clearProperty(IDLE);
        }
    }
}
