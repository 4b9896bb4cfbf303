// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.function.Predicate;

import com.sun.net.httpserver.Headers;

import io.synod.OrderedLog;
import io.synod.http.KnownHosts;
import io.synod.http.PageServer;
import io.synod.member.Release;
import io.synod.protocol.Ballot;
import io.synod.spi.ClientRights;
import io.synod.spi.GatewayTools;
import io.synod.transport.keys.Grants;

/** The only implementation of {@link GatewayTools}. */
enum NodeTools implements GatewayTools
{
    INSTANCE;

    @Override
    public String release()
    {
        return Release.NAME;
    }

    @Override
    public int leaderOf(final long ballot)
    {
        return ballot == Ballot.NONE ? -1 : Ballot.memberId(ballot);
    }

    @Override
    public long roundOf(final long ballot)
    {
        return Ballot.round(ballot);
    }

    @Override
    public ClientRights parseGrants(final String grants)
    {
        return new GrantedRights(Grants.parse(grants));
    }

    @Override
    public boolean mayHaveCredentials(final OrderedLog log)
    {
        return !(log instanceof FutureLog known) || known.access().hasCredentials();
    }

    @Override
    public Predicate<String> hostCheck(final Collection<String> names)
    {
        return new KnownHosts(names)::allows;
    }

    @Override
    public HttpServer servePages(final String name, final InetSocketAddress address, final Pages pages)
        throws IOException
    {
        return new Running(PageServer.open(name, address, exchange ->
        {
            final Headers headers = exchange.getRequestHeaders();
            final Page page = pages.reply(
                exchange.getRequestURI().getPath(), headers.getFirst("Host"), headers.getFirst("Authorization"));
            PageServer.send(exchange, page.status(), page.type(), page.text());
        }));
    }

    private record Running(PageServer server) implements HttpServer
    {
        @Override
        public int port()
        {
            return server.port();
        }

        @Override
        public void close()
        {
            server.close();
        }
    }
}
