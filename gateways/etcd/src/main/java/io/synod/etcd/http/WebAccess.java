// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd.http;

import java.util.Set;
import java.util.function.Predicate;

/**
 * Keeps web pages away from the JSON API. A browser sends a page's POST without asking the server first, so omitting
 * the CORS headers would hide only the response.
 *
 * @param origins     the origins whose pages may call the gateway; {@code *} allows all.
 * @param isKnownHost checks a Host header, which may be null.
 */
public record WebAccess(Set<String> origins, Predicate<String> isKnownHost)
{
    /** {@code origin} is null if the request has none. A browser always sends one with a POST or for a WebSocket. */
    boolean allowsOrigin(final String origin)
    {
        return origin == null || origins.contains("*") || origins.contains(origin);
    }
}
