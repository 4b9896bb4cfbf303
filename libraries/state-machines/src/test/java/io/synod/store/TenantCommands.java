// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.util.List;
import java.util.Random;

import org.agrona.concurrent.UnsafeBuffer;

/** Commands of clients with prefixes that compete for a few lease ids, for simulations. */
public final class TenantCommands
{
    private TenantCommands()
    {
    }

    /** Each client is named as its prefix. */
    public static byte[] next(final Random random)
    {
        final String name = random.nextBoolean() ? "a/" : "b/";
        final long lease = 1L + random.nextInt(4);
        final byte[] command = switch (random.nextInt(6))
        {
            case 0, 1 -> Request.grant(lease, 60 * StoreMachine.MIN_TTL_NS);
            case 2 -> Request.renew(List.of(lease));
            case 3 -> Request.of(Request.REVOKE, lease);
            default -> Request.of(Txn.of(Op.put(name + random.nextInt(3), new byte[1]).withLease(lease)));
        };
        return Request.ofTenant(new Tenant(name, name, false), new UnsafeBuffer(command), 0, command.length);
    }

    public static boolean hasOnlyKeysOfOwners(final StoreMachine machine)
    {
        return machine.keyspace().leases().all().stream().allMatch(lease ->
            lease.owner() != null && lease.keys().stream().allMatch(KeyRange.prefix(lease.owner())::has));
    }
}
