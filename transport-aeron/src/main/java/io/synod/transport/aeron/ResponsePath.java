// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

import io.synod.transport.driver.ReturnRoutes;
import io.synod.transport.driver.RouteMessage;

/**
 * Chooses how one member's responses reach a client: directly, at the address that the client names, or on a <em>return
 * route</em>. A return route leads from the member's socket back to the source address of the client's datagrams, and
 * so passes through NAT. The client uses the route if the member sees a source address other than the client's own, or
 * if no direct response arrives. It asks for the route, and keeps it open, with <em>route requests</em>. These stop
 * once a direct response has arrived.
 * <p>
 * The client's thread makes all calls, except for {@link #onAnswer} and {@link #isAt}.
 */
final class ResponsePath
{
    /** How long to wait for the first route request's answer, before the client names its own address. */
    static final long FIRST_ANSWER_WAIT_NS = TimeUnit.MILLISECONDS.toNanos(200);
    static final long CONFIRMATION_WAIT_NS = TimeUnit.SECONDS.toNanos(1);
    /** How long to wait for a direct response, which takes two round trips. */
    static final long DIRECT_WAIT_NS = TimeUnit.MILLISECONDS.toNanos(500);
    /**
     * The interval between route requests. They keep the NAT mapping open. If the mapping changes, they tell the member
     * the new address before the client gives up on that member.
     */
    static final long KEEP_ALIVE_NS = TimeUnit.MILLISECONDS.toNanos(500);
    static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(250);

    /**
     * The most that one call of {@link #advance} adds to the time waited for a direct response. A long pause between
     * calls must not count, because the client reads no responses during the pause.
     */
    private static final long MAX_STEP_NS = TimeUnit.MILLISECONDS.toNanos(50);

    /** The client's socket. */
    interface Network
    {
        /** Sends a route request. {@code attempt} selects the credentials, and increases until the member answers. */
        void send(RouteMessage request, InetSocketAddress member, int attempt);

        /** Whether a direct response has arrived from a host. */
        boolean isReachedBy(InetAddress host);
    }

    private record Answer(boolean isConfirmation, long cookie, boolean isTranslated)
    {
    }

    private final MemberAddress member;
    private final boolean isLoopback;
    private final HostNames names;
    private final long token;
    private final String routeChannel;
    private final Network network;
    private final AtomicReference<Answer> answer = new AtomicReference<>();

    /** The member's address; null until its name has been resolved. */
    private volatile InetSocketAddress address;
    private CompletableFuture<InetAddress> lookup;
    private boolean isDirect;
    private boolean isRouted;
    private boolean isTranslated;
    private boolean wasConnected;
    private boolean isUndecided;
    /** The member's latest {@link RouteMessage#cookie}; 0 until the member has answered. */
    private long cookie;
    private int attempt;
    private boolean isUnanswered;
    private long decideAtNs;
    private long requestAtNs;
    private long advancedNs;
    /** How long the client has waited for a direct response. */
    private long silentNs;

    ResponsePath(final MemberAddress member, final HostNames names, final long token, final Network network)
    {
        this.member = member;
        this.names = names;
        this.token = token;
        this.network = network;
        isLoopback = member.isLoopback();
        routeChannel = ReturnRoutes.channelOf(token);
    }

    /** Whether the choice is final, and {@link #advance} need not be called again. */
    boolean isDirect()
    {
        return isDirect;
    }

    /** Returns the response channel to send to the member, or null while the choice awaits the member's answer. */
    String channel(final String directChannel)
    {
        return isRouted ? routeChannel : isUndecided && !isDirect ? null : directChannel;
    }

    boolean isAt(final InetSocketAddress source)
    {
        return source.equals(address);
    }

    /** Handles an answer from any member, and ignores it unless it has this path's token. */
    void onAnswer(final RouteMessage message, final boolean isOtherAddress)
    {
        if (message.token() == token)
        {
            answer.set(new Answer(message.kind() == RouteMessage.CONFIRMATION, message.cookie(), isOtherAddress));
        }
    }

    /**
     * Continues to choose the path, or keeps the route alive.
     *
     * @param isConnected whether the member receives the client's requests.
     * @param hasAsked    whether the client has sent a request, to which a response is due.
     */
    void advance(final boolean isConnected, final boolean hasAsked, final long nowNs)
    {
        if (isConnected && !wasConnected)
        {
            onConnected(nowNs);
        }
        wasConnected = isConnected;
        isUndecided &= isConnected && nowNs - decideAtNs < 0;
        if (!isConnected || !hasAddress(nowNs))
        {
            return;
        }
        silentNs += hasAsked ? Math.min(nowNs - advancedNs, MAX_STEP_NS) : 0;
        advancedNs = nowNs;
        if (!isRouted && network.isReachedBy(address.getAddress()))
        {
            isDirect = true;
            return;
        }
        if (answer.get() != null)
        {
            take(answer.getAndSet(null), nowNs);
        }
        // Request a route if the member sees a translated (NAT) address, or if no direct response arrives. If the
        // member is on another machine, also send a first request at once, to learn which source address it sees.
        final boolean isNeeded = isTranslated || silentNs >= DIRECT_WAIT_NS || !isLoopback && cookie == 0;
        if (isNeeded && nowNs - requestAtNs >= 0)
        {
            request(nowNs);
        }
    }

    /** Restarts the choice, and resolves the member's name again in case its address has changed. */
    private void onConnected(final long nowNs)
    {
        lookup = names.find(member.host());
        isUnanswered = false;
        isUndecided = !isLoopback && cookie == 0;
        decideAtNs = nowNs + FIRST_ANSWER_WAIT_NS;
        requestAtNs = nowNs;
        advancedNs = nowNs;
    }

    private boolean hasAddress(final long nowNs)
    {
        if (lookup != null && lookup.isDone())
        {
            if (!lookup.isCompletedExceptionally())
            {
                address = new InetSocketAddress(lookup.join(), member.port());
                lookup = null;
            }
            else if (nowNs - decideAtNs >= CONFIRMATION_WAIT_NS)
            {
                decideAtNs = nowNs;
                lookup = names.find(member.host());
            }
        }
        return address != null;
    }

    private void take(final Answer taken, final long nowNs)
    {
        isUnanswered = false;
        isTranslated |= taken.isTranslated();
        if (taken.isConfirmation())
        {
            isRouted = true;
            isUndecided = false;
            requestAtNs = nowNs + KEEP_ALIVE_NS;
        }
        else if (taken.cookie() != cookie)
        {
            isUndecided &= isTranslated;
            decideAtNs = nowNs + CONFIRMATION_WAIT_NS;
            requestAtNs = nowNs;
        }
        cookie = taken.cookie();
    }

    private void request(final long nowNs)
    {
        if (isUnanswered)
        {
            attempt = attempt + 1 & Integer.MAX_VALUE;
        }
        isUnanswered = true;
        requestAtNs = nowNs + RETRY_NS;
        network.send(RouteMessage.request(token, cookie), address, attempt);
    }
}
