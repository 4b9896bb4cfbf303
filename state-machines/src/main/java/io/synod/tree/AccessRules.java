// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import io.synod.annotation.Internal;

/** Who may do what, and which lists a node may have. */
@Internal
public final class AccessRules
{
    /**
     * What the lists of one change may take of the heap. Those of any request fit, unless {@code auth} multiplies them
     * by the identities of the caller.
     */
    static final long MAX_HEAP_BYTES = 16 << 20;

    /** Clients choose the entries, and so their hash codes: a hash table could take quadratic time. */
    private static final Comparator<Acl> ORDER = Comparator.comparingInt(Acl::permissions)
        .thenComparing(entry -> entry.identity().scheme()).thenComparing(entry -> entry.identity().id());

    private AccessRules()
    {
    }

    /** Whether a caller with these identities has one of the bits of {@link Acl} in {@code permission}. */
    @SuppressWarnings("ReferenceEquality") // Most lists are this very one. Equal ones are looked through.
    public static boolean allows(final List<Acl> acl, final int permission, final List<Identity> caller)
    {
        if (acl == Acl.OPEN || acl.isEmpty() ||
            caller.stream().anyMatch(identity -> identity.scheme().equals(Identity.SUPER)))
        {
            return true;
        }
        for (final Acl entry : acl)
        {
            if ((entry.permissions() & permission) != 0 && (entry.identity().equals(Identity.ANYONE) ||
                caller.stream().anyMatch(identity -> matches(identity, entry.identity()))))
            {
                return true;
            }
        }
        return false;
    }

    private static boolean matches(final Identity caller, final Identity wanted)
    {
        return caller.scheme().equals(wanted.scheme()) &&
            (caller.id().equals(wanted.id()) || caller.scheme().equals("ip") && isWithin(caller.id(), wanted.id()));
    }

    /** Whether an address is in a net such as 10.0.0.0/8. */
    private static boolean isWithin(final String address, final String net)
    {
        final IpNet own = IpNet.parse(address);
        final IpNet wanted = IpNet.parse(net);
        return own != null && wanted != null && wanted.contains(own);
    }

    /**
     * The list that a node gets when {@code wanted} is asked for: the caller's identities replace the scheme
     * {@code auth}.
     *
     * @throws TreeRefusal if the list is empty, takes more than {@code maxBytes} of heap, has an invalid identity, or
     *                     has {@code auth} for a caller that has not authenticated.
     */
    static List<Acl> settle(
        final List<Acl> wanted, final List<Identity> caller, final long maxBytes, final boolean allowsAnyDigest)
    {
        if (wanted.equals(Acl.OPEN))
        {
            return Acl.OPEN;
        }
        // An address proves nobody, and no list may name the scheme of those who may do everything.
        final List<Identity> proved = caller.stream()
            .filter(identity -> !identity.scheme().equals("ip") && !identity.scheme().equals(Identity.SUPER)).toList();
        final List<Acl> settled = new ArrayList<>();
        final Set<Acl> seen = new TreeSet<>(ORDER);
        long bytes = 0;
        for (final Acl entry : wanted)
        {
            final boolean isOfCaller = entry.identity().scheme().equals("auth");
            if (isOfCaller ? proved.isEmpty() : !isValid(entry.identity(), allowsAnyDigest))
            {
                throw new TreeRefusal(TreeError.INVALID_ACL);
            }
            for (final Identity identity : isOfCaller ? proved : List.of(entry.identity()))
            {
                final Acl next = new Acl(entry.permissions(), identity);
                bytes += next.heapBytes();
                if (bytes > maxBytes)
                {
                    throw new TreeRefusal(TreeError.INVALID_ACL);
                }
                if (seen.add(next))
                {
                    settled.add(next);
                }
            }
        }
        if (settled.isEmpty())
        {
            throw new TreeRefusal(TreeError.INVALID_ACL);
        }
        return Acl.shared(settled);
    }

    private static boolean isValid(final Identity identity, final boolean allowsAnyDigest)
    {
        return switch (identity.scheme())
        {
            case "world" -> identity.id().equals("anyone");
            case "digest" -> identity.id().matches(allowsAnyDigest ? "[^:]*:[^:]+:*" : "[^:]+:[^:]+");
            case "ip" -> IpNet.parse(identity.id()) != null;
            case "x509" -> !identity.id().isEmpty();
            default -> false;
        };
    }
}
