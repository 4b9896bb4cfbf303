// SPDX-License-Identifier: Apache-2.0
package io.synod.http;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import com.sun.net.httpserver.Headers;

/** The request line and the header fields of an HTTP/1.0 or HTTP/1.1 request. */
record RequestHead(String method, URI uri, String protocol, Headers headers)
{
    private static final String TOKEN = "[-!#$%&'*+.^_`|~0-9A-Za-z]+";
    private static final Pattern REQUEST_LINE = Pattern.compile("(" + TOKEN + ") ([!-~]+) (HTTP/1\\.[01])");
    private static final Pattern FIELD = Pattern.compile("(" + TOKEN + "):([\\t -~\\x80-\\xff]*)");

    /** Parses a request's text up to the empty line that ends its headers. Returns null if the text is malformed. */
    static RequestHead parse(final String text)
    {
        final String[] lines = text.strip().split("\\r?\\n");
        final Matcher request = REQUEST_LINE.matcher(lines[0]);
        if (!request.matches())
        {
            return null;
        }
        final Headers headers = new Headers();
        for (int i = 1; i < lines.length; i++)
        {
            final Matcher field = FIELD.matcher(lines[i]);
            if (!field.matches())
            {
                return null;
            }
            headers.add(field.group(1), field.group(2).strip());
        }
        try
        {
            final URI uri = new URI(request.group(2));
            return uri.getPath() == null || headers.getOrDefault("Host", List.of()).size() > 1 ? null :
                new RequestHead(request.group(1), uri, request.group(3), headers);
        }
        catch (final URISyntaxException ex)
        {
            return null;
        }
    }

    /** Whether another request may follow on the connection. None may follow a body, as bodies are never read. */
    boolean keepsConnection()
    {
        return "HTTP/1.1".equals(protocol) && !headers.containsKey("Transfer-Encoding") &&
            headers.getOrDefault("Content-Length", List.of()).stream().allMatch("0"::equals) &&
            headers.getOrDefault("Connection", List.of()).stream()
                .noneMatch(value -> value.toLowerCase(Locale.ROOT).contains("close"));
    }
}
