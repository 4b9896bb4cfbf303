// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.synod.annotation.Internal;
import io.synod.protocol.Ballot;
import io.synod.protocol.ConfigException;
import io.synod.protocol.MemberSet;

/** The addresses of all members of a cluster, as in the option {@code members}. Immutable. */
@Internal
public final class MemberAddresses
{
    private static final String FORM = "must be a comma-separated list of id=host:port";

    private final MemberAddress[] byId = new MemberAddress[Ballot.MAX_MEMBER_ID + 1];
    private final long members;

    private MemberAddresses(final Iterable<MemberAddress> addresses)
    {
        final Set<String> endpoints = new HashSet<>();
        long all = MemberSet.EMPTY;
        for (final MemberAddress address : addresses)
        {
            if (byId[address.memberId()] != null)
            {
                throw refusal(address.toString(), "repeats id " + address.memberId() + ", must have a unique id");
            }
            if (!endpoints.add(address.endpoint().toLowerCase(Locale.ROOT)))
            {
                throw refusal(address.toString(),
                    "repeats " + address.endpoint() + ", must have a unique endpoint");
            }
            byId[address.memberId()] = address;
            all = MemberSet.with(all, address.memberId());
        }
        if (all == MemberSet.EMPTY)
        {
            throw new ConfigException("members: is empty, " + FORM);
        }
        members = all;
    }

    /**
     * Parses the option {@code members}.
     *
     * @param text as in {@code 0=127.0.0.1:20110,1=[::1]:20120,2=host-name:20130}.
     * @return the addresses.
     */
    public static MemberAddresses parse(final String text)
    {
        if (text.isBlank())
        {
            throw new ConfigException("members: is empty, " + FORM);
        }
        final List<String> parts = Stream.of(text.split(",", -1)).map(String::strip).toList();
        if (parts.contains(""))
        {
            throw refusal(text, "has a comma without a member before or after it: remove that comma");
        }
        return new MemberAddresses(parts.stream().map(MemberAddresses::parsePart).toList());
    }

    /**
     * Creates a member list.
     *
     * @param addresses addresses with distinct ids and distinct endpoints.
     */
    public static MemberAddresses of(final Iterable<MemberAddress> addresses)
    {
        return new MemberAddresses(addresses);
    }

    /**
     * Validates the host at which a client wants to receive responses.
     *
     * @param responseHost the name or address of the client's machine.
     * @throws ConfigException if members cannot send responses to it.
     */
    public static void checkResponseHost(final String responseHost)
    {
        final String problem = Endpoint.problemOfHost(responseHost);
        if (problem != null)
        {
            throw new ConfigException("responseHost: '" + responseHost + "' " + problem);
        }
        if (Endpoint.isWildcardOrMulticast(responseHost))
        {
            throw new ConfigException("responseHost: '" + responseHost + "' has host '" + responseHost + "', a " +
                "wildcard or multicast address, must be an address at which the members can reach this machine");
        }
    }

    private static MemberAddress parsePart(final String part)
    {
        final int equals = part.indexOf('=');
        if (equals < 0)
        {
            throw refusal(part, FORM);
        }
        if (part.matches("(?s).*:[0-9]+(\\s*;.*|[\\s|]+[0-9]+=.*)"))
        {
            throw refusal(part, "has another separator than a comma, " + FORM);
        }
        final String id = part.substring(0, equals);
        if (!id.matches("[0-9]{1,2}") || Integer.parseInt(id) > Ballot.MAX_MEMBER_ID)
        {
            throw refusal(part, "has id '" + id + "', must be a number in [0, " + Ballot.MAX_MEMBER_ID + "]");
        }
        final Endpoint endpoint = Endpoint.parse(part.substring(equals + 1));
        if (endpoint.problem() != null)
        {
            throw refusal(part, endpoint.problem());
        }
        return new MemberAddress(Integer.parseInt(id), endpoint.host(), endpoint.port());
    }

    private static ConfigException refusal(final String part, final String problem)
    {
        return new ConfigException("members: '" + part + "' " + problem);
    }

    /** Returns the ids of all members as a bit set, with {@code 1L << memberId} for each. */
    public long members()
    {
        return members;
    }

    /** Returns whether there is a member with the given id. */
    public boolean contains(final int memberId)
    {
        return memberId >= 0 && memberId <= Ballot.MAX_MEMBER_ID && byId[memberId] != null;
    }

    /** Returns the address of the member with the given id. */
    public MemberAddress address(final int memberId)
    {
        if (!contains(memberId))
        {
            throw new ConfigException("members: '" + this + "' has no member " + memberId);
        }
        return byId[memberId];
    }

    /** Returns a member's Aeron channel, with its endpoint and no other parameters. */
    public String channel(final int memberId)
    {
        return Channels.udp(address(memberId).endpoint());
    }

    /** Calls a visitor for each address, in order of member id. */
    public void forEach(final Consumer<MemberAddress> visitor)
    {
        for (final MemberAddress address : byId)
        {
            if (address != null)
            {
                visitor.accept(address);
            }
        }
    }

    public Stream<MemberAddress> stream()
    {
        return Stream.of(byId).filter(Objects::nonNull);
    }

    @Override
    public String toString()
    {
        return stream().map(MemberAddress::toString).collect(Collectors.joining(","));
    }
}
