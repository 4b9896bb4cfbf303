// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.synod.annotation.Internal;
import io.synod.protocol.ConfigException;
import io.synod.protocol.ConfigException.Prospect;
import io.synod.protocol.MemberSet;

import static java.util.Comparator.comparing;

/**
 * Finds the address at which other machines can reach this one. Debian and Ubuntu map the host name to 127.0.1.1 in
 * {@code /etc/hosts}, so the name resolves differently here than elsewhere. Lookups block, so use this only at startup.
 */
@Internal
public final class OwnHost
{
    static final String ANY = "0.0.0.0";

    private static final long LOOKUP_TIMEOUT_MS = 1_000;

    private OwnHost()
    {
    }

    /**
     * Returns the local address of the route to the members, preferring members on other machines. It sends nothing,
     * because connecting a UDP socket only reads the routing table.
     *
     * @throws ConfigException if no member can be reached from here.
     */
    public static String towards(final MemberAddresses members)
    {
        final StringJoiner problems = new StringJoiner("; ");
        for (final MemberAddress target : members.stream().sorted(comparing(MemberAddress::isLoopback)).toList())
        {
            final InetSocketAddress address = new InetSocketAddress(target.host(), target.port());
            try (DatagramSocket socket = new DatagramSocket())
            {
                if (!address.isUnresolved())
                {
                    socket.connect(address);
                    return socket.getLocalAddress().getHostAddress();
                }
                problems.add("'" + target + "' has a host name that this machine cannot resolve");
            }
            catch (final SocketException ex)
            {
                problems.add("'" + target + "' cannot be reached from here, " + ex.getMessage());
            }
        }
        throw new ConfigException(
            Prospect.LATER, "members: " + problems + ": set --response-host to an address of this machine");
    }

    /**
     * Returns the address on which a client receives responses, in place of its default loopback address. This is a
     * routable address if a member runs on another machine, and otherwise {@code loopback}. Waits at most a second for
     * the members' host names to resolve. If none resolves, returns {@link #ANY}, so that responses can arrive on
     * return routes (see {@link ResponsePath}) once the names do resolve.
     */
    static String insteadOfLoopback(final HostNames names, final String loopback, final MemberAddresses members)
    {
        final List<CompletableFuture<InetAddress>> lookups = members.stream()
            .filter(member -> !member.isLoopback())
            .map(member -> names.find(member.host()).copy()
                .orTimeout(LOOKUP_TIMEOUT_MS, TimeUnit.MILLISECONDS).exceptionally(unknown -> null))
            .toList();
        for (final CompletableFuture<InetAddress> lookup : lookups)
        {
            final InetAddress address = lookup.join();
            final String own = address == null || isOfThisMachine(address) ? null : towards(address);
            if (own != null)
            {
                return own;
            }
        }
        final boolean isUnknown = lookups.size() == MemberSet.size(members.members()) &&
            lookups.stream().allMatch(lookup -> lookup.join() == null);
        return isUnknown && loopback.equals("127.0.0.1") ? ANY : loopback;
    }

    private static boolean isOfThisMachine(final InetAddress address)
    {
        try
        {
            return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
        }
        catch (final SocketException ex)
        {
            return false;
        }
    }

    /** The source address of datagrams to a host; null if there is no route to it. Sends nothing. */
    static String towards(final InetAddress host)
    {
        try (DatagramSocket socket = new DatagramSocket())
        {
            socket.connect(new InetSocketAddress(host, Endpoint.MAX_PORT));
            return socket.getLocalAddress().isAnyLocalAddress() ? null : socket.getLocalAddress().getHostAddress();
        }
        catch (final SocketException ex)
        {
            return null;
        }
    }

    /**
     * Whether other machines may reach a member at this address. Names are resolved as they are for binding.
     *
     * @throws ConfigException if that depends on a name that does not resolve yet.
     */
    public static boolean isBeyondLoopback(final ListenAddress own, final MemberAddresses members)
    {
        return isBeyondLoopback(HostNames.SYSTEM, own, members);
    }

    static boolean isBeyondLoopback(final HostNames names, final ListenAddress own, final MemberAddresses members)
    {
        if (!Endpoint.isLoopback(names.addressOf(own.host(), own.option())))
        {
            return true;
        }
        // Another address in members means that something forwards to this one.
        return own.isApart() ?
            !own.advertised().isLoopback() : addressForOthers(names, own.host(), members, own.option()) != null;
    }

    /**
     * If this machine's name, {@code host}, resolves to a loopback address here, returns the address at which remote
     * members reach this machine. Returns null if the name resolves normally, or if all members are on this machine.
     * {@code option} describes the setting that supplied {@code host}, for the error message.
     */
    static String addressForOthers(
        final HostNames names, final String host, final MemberAddresses members, final String option)
    {
        if (Endpoint.isAddress(host) || Endpoint.isLoopback(host) ||
            !Endpoint.isLoopback(names.addressOf(host, option)))
        {
            return null;
        }
        String unknown = null;
        boolean hasLocalPeer = false;
        for (final MemberAddress member : members.stream().filter(other -> !other.host().equals(host)).toList())
        {
            try
            {
                final String address = names.lookUp(member.host());
                hasLocalPeer |= Endpoint.isLoopback(address);
                final String found = Endpoint.isLoopback(address) ? null : localAddressTo(address, member.port());
                if (found != null)
                {
                    return found;
                }
            }
            catch (final UnknownHostException | SocketException ex)
            {
                unknown = member.host();
            }
        }
        // A peer at a loopback address shows that the whole cluster runs on this machine.
        if (unknown != null && !hasLocalPeer)
        {
            throw new ConfigException(Prospect.LATER, option + " means " + names.addressOf(host, option) +
                " on this machine, which other machines cannot reach, and the address of '" + unknown + "' is not " +
                "known: remove '" + host + "' from the 127.0.1.1 line in /etc/hosts, or use an IP address instead of " +
                "the name");
        }
        return null;
    }

    /** Returns the source address of datagrams to a host; null if that is loopback or a wildcard. Sends nothing. */
    private static String localAddressTo(final String address, final int port)
        throws UnknownHostException, SocketException
    {
        try (DatagramSocket socket = new DatagramSocket())
        {
            socket.connect(InetAddress.getByName(address), port);
            final InetAddress local = socket.getLocalAddress();
            return local.isLoopbackAddress() || local.isAnyLocalAddress() ? null : local.getHostAddress();
        }
    }
}
