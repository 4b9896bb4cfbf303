// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import io.synod.annotation.Internal;

import static io.synod.tree.TreeRefusal.refuseIf;

/** Checks permissions against ACLs, and validates the ACLs that clients set. */
@Internal
public final class AccessRules
{
    /**
     * Heap limit for the ACLs that one command sets. Only {@code auth} entries can exceed it, because each expands to
     * one entry per identity of the caller.
     */
    static final long MAX_HEAP_BYTES = 16 << 20;

    /**
     * The order of the sorted set that finds duplicate entries. A hash set could take quadratic time, because clients
     * control the entries' hash codes.
     */
    private static final Comparator<Acl> ORDER = Comparator.comparingInt(Acl::permissions)
        .thenComparing(entry -> entry.identity().scheme()).thenComparing(entry -> entry.identity().id());

    private AccessRules()
    {
    }

    /** Whether a caller with these identities has any of the {@link Acl} bits in {@code permission}. */
    @SuppressWarnings("ReferenceEquality") // Fast path: most ACLs are this instance. Other equal lists are scanned.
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

    /** Whether an address is in a subnet such as 10.0.0.0/8. */
    private static boolean isWithin(final String address, final String net)
    {
        final IpNet own = IpNet.parse(address);
        final IpNet wanted = IpNet.parse(net);
        return own != null && wanted != null && wanted.contains(own);
    }

    /**
     * Returns the ACL to store for a requested one: {@code auth} entries are expanded to the caller's identities.
     *
     * @throws TreeRefusal if the ACL is empty, takes more than {@code maxBytes} of heap, has an invalid identity, or
     *         uses {@code auth} for an unauthenticated caller.
     */
    static List<Acl> resolve(
        final List<Acl> wanted, final List<Identity> caller, final long maxBytes, final boolean allowsAnyDigest)
    {
        if (wanted.equals(Acl.OPEN))
        {
            return Acl.OPEN;
        }
        // An IP address does not authenticate a caller, and no ACL may name the superuser scheme.
        final List<Identity> authenticated = caller.stream()
            .filter(identity -> !identity.scheme().equals("ip") && !identity.scheme().equals(Identity.SUPER)).toList();
        final List<Acl> resolved = new ArrayList<>();
        final Set<Acl> seen = new TreeSet<>(ORDER);
        long bytes = 0;
        for (final Acl entry : wanted)
        {
            final boolean isOfCaller = entry.identity().scheme().equals("auth");
            final boolean isValid = isOfCaller ? !authenticated.isEmpty() : isValid(entry.identity(), allowsAnyDigest);
            refuseIf(!isValid, TreeError.INVALID_ACL);
            for (final Identity identity : isOfCaller ? authenticated : List.of(entry.identity()))
            {
                final Acl next = new Acl(entry.permissions(), identity);
                bytes += next.heapBytes();
                refuseIf(bytes > maxBytes, TreeError.INVALID_ACL);
                if (seen.add(next))
                {
                    resolved.add(next);
                }
            }
        }
        refuseIf(resolved.isEmpty(), TreeError.INVALID_ACL);
        return Acl.shared(resolved);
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
