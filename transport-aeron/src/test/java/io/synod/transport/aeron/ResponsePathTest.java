// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;

import io.synod.transport.driver.ReturnRoute;
import io.synod.transport.driver.ReturnRoutes;
import io.synod.transport.driver.RouteMessage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A client's choice of path and a member's table of routes, in virtual time and without sockets. */
final class ResponsePathTest implements ResponsePath.Network
{
    private static final String REMOTE = "192.0.2.1";
    private static final InetSocketAddress OWN = new InetSocketAddress("192.0.2.2", 1000);
    private static final InetSocketAddress MAPPED = new InetSocketAddress("192.0.2.3", 2000);
    private static final long TOKEN = 7;
    private static final String DIRECT = "direct";
    private static final String ROUTE = ReturnRoutes.channelOf(TOKEN);

    /** Null if the member does not answer route requests. */
    private ReturnRoutes routes = new ReturnRoutes(0);
    private InetSocketAddress source = OWN;
    private ResponsePath path;
    private boolean isReached;
    private int requests;
    private long nowNs;

    @Override
    public void send(final RouteMessage request, final InetSocketAddress member, final int attempt)
    {
        requests++;
        if (routes != null)
        {
            path.onAnswer(routes.answer(request, source, null, nowNs), !source.equals(OWN));
        }
    }

    @Override
    public boolean isReachedBy(final InetAddress host)
    {
        return isReached;
    }

    private void connectTo(final String host)
    {
        path = new ResponsePath(MemberAddresses.parse("0=" + host + ":1").address(0), HostNames.SYSTEM, TOKEN, this);
    }

    private String channelAfter(final long ms)
    {
        for (long i = 0; i < ms; i++)
        {
            nowNs += TimeUnit.MILLISECONDS.toNanos(1);
            path.advance(true, true, nowNs);
        }
        return path.channel(DIRECT);
    }

    @Test
    void aLocalMemberThatRespondsGetsNoRouteRequestEvenAfterAPauseOfTheClient()
    {
        connectTo("127.0.0.1");
        assertEquals(DIRECT, channelAfter(1));
        nowNs += TimeUnit.SECONDS.toNanos(5);
        assertEquals(DIRECT, channelAfter(100));
        isReached = true;
        assertEquals(DIRECT, channelAfter(5_000));
        assertEquals(0, requests);
    }

    @Test
    void aRemoteMemberThatSeesTheClientsOwnAddressRespondsDirectly()
    {
        connectTo(REMOTE);
        assertEquals(DIRECT, channelAfter(2));
        isReached = true;
        assertEquals(DIRECT, channelAfter(5_000));
        assertTrue(path.isDirect());
        assertEquals(1, requests);
    }

    @Test
    void aClientBehindNatNeverNamesItsPrivateAddress()
    {
        source = MAPPED;
        connectTo(REMOTE);
        assertNull(channelAfter(1));
        assertNull(channelAfter(1));
        assertEquals(ROUTE, channelAfter(1));
    }

    @Test
    void aClientBehindAFirewallTakesTheRouteAfterHalfASecond()
    {
        connectTo(REMOTE);
        assertEquals(DIRECT, channelAfter(490));
        assertEquals(ROUTE, channelAfter(20));
    }

    @Test
    void aMemberWhoseRouteAnswersAreLostRespondsDirectly()
    {
        routes = null;
        connectTo(REMOTE);
        assertEquals(DIRECT, channelAfter(201));
        assertEquals(DIRECT, channelAfter(5_000));
    }

    @Test
    void aRouteFollowsTheMappingOutlivesItsCookieAndExpiresInSilence()
    {
        connectTo(REMOTE);
        channelAfter(1_000);
        final ReturnRoute route = routes.ofChannel(ROUTE, nowNs);
        source = MAPPED;
        assertEquals(ROUTE, channelAfter(510));
        assertEquals(MAPPED, route.client);
        assertEquals(ROUTE, channelAfter(150_000));
        assertEquals(route, routes.ofChannel(ROUTE, nowNs));
        assertNull(routes.ofChannel(ROUTE, nowNs + ReturnRoutes.EXPIRY_NS));
    }

    @Test
    void aFullTableHasRoomAgainWhenItsRoutesHaveExpired()
    {
        for (int token = 0; token < ReturnRoutes.MAX_ROUTES; token++)
        {
            assertNotNull(confirm(token));
        }
        assertNull(confirm(-1));
        nowNs += 2 * ReturnRoutes.EXPIRY_NS;
        assertEquals(RouteMessage.CONFIRMATION, confirm(-1).kind());
    }

    private RouteMessage confirm(final long token)
    {
        final long cookie = routes.answer(RouteMessage.request(token, 0), OWN, null, nowNs).cookie();
        return routes.answer(RouteMessage.request(token, cookie), OWN, null, nowNs);
    }
}
