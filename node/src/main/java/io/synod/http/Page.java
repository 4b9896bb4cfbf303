// SPDX-License-Identifier: Apache-2.0
package io.synod.http;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Base64;

import com.sun.net.httpserver.HttpExchange;

import io.synod.support.MessageDigests;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The status page. Its content security policy lists the digests of its script and style, so the browser runs no other
 * code, even if a member's or client's name contains a script.
 */
record Page(String html, String policy)
{
    static Page read()
    {
        try (InputStream in = Page.class.getResourceAsStream("page.html"))
        {
            final String html = new String(in.readAllBytes(), UTF_8);
            return new Page(html, "default-src 'none'; connect-src 'self'; base-uri 'none'; form-action 'none'; " +
                "frame-ancestors 'none'; script-src " + digest(html, "script") +
                "; style-src " + digest(html, "style"));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private static String digest(final String html, final String element)
    {
        final String start = '<' + element + '>';
        final String content = html.substring(html.indexOf(start) + start.length(), html.indexOf("</" + element));
        return "'sha256-" + Base64.getEncoder().encodeToString(
            MessageDigests.sha256().digest(content.getBytes(UTF_8))) + '\'';
    }

    void send(final HttpExchange exchange) throws IOException
    {
        exchange.getResponseHeaders().set("Content-Security-Policy", policy);
        exchange.getResponseHeaders().set("Referrer-Policy", "no-referrer");
        PageServer.send(exchange, PageServer.OK, "text/html; charset=utf-8", html);
    }
}
