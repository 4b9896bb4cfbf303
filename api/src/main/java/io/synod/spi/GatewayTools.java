// SPDX-License-Identifier: Apache-2.0
package io.synod.spi;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.function.Predicate;

import io.synod.OrderedLog;

/** What {@code node} offers a gateway, even one that runs on a client instead of a member. Thread-safe. */
public interface GatewayTools
{
    /** An HTTP response, with its status code and content type. */
    record Page(int status, String type, String text)
    {
    }

    /** Answers GET and HEAD requests, on the server's threads. */
    @FunctionalInterface
    interface Pages
    {
        /** {@code host} and {@code authorization} are headers, or null. An exception results in the status 500. */
        Page reply(String path, String host, String authorization) throws IOException;
    }

    /** A running HTTP server. Its port is free once it is closed. */
    interface HttpServer extends AutoCloseable
    {
        int port();

        @Override
        void close();
    }

    /** Returns Synod's version number. */
    String release();

    /** Returns the id of the member that leads with a ballot; -1 for the ballot 0. */
    int leaderOf(long ballot);

    /** Returns the round of a ballot; 0 for the ballot 0. */
    long roundOf(long ballot);

    /** Reads grants that are separated by spaces. Throws {@code ConfigException} if they are invalid. */
    ClientRights parseGrants(String grants);

    /** Whether a log's member or client has credentials. It is true for a wrapper, which does not reveal that. */
    boolean mayHaveCredentials(OrderedLog log);

    /**
     * Returns the status page's check of Host headers, which prevents DNS rebinding.
     *
     * @param names the host names to allow besides IP addresses and local names; {@code *} allows all.
     */
    Predicate<String> hostCheck(Collection<String> names);

    /**
     * Starts a read-only HTTP server with the limits of a member's status page, on threads of the given name.
     *
     * @throws IOException if it cannot listen at the address.
     */
    HttpServer servePages(String name, InetSocketAddress address, Pages pages) throws IOException;
}
