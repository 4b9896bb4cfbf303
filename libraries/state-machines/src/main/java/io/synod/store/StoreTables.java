// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.synod.StateTable;
import io.synod.store.engine.Keyspace;
import io.synod.store.engine.Lease;
import io.synod.store.engine.Version;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Builds the status page's table of locks and their holders. */
final class StoreTables
{
    /** The most keys to scan. No command is applied while the scan runs. */
    static final int MAX_KEYS = 2_000;
    static final int MAX_ROWS = 100;

    /**
     * Matches the keys of the locks and elections in {@code io.synod.recipes}. For each lock, the oldest key belongs to
     * the holder, and the others to waiters.
     */
    private static final Pattern LOCK_KEY = Pattern.compile("((?:locks|elections|work)/.+?)//.*");

    private StoreTables()
    {
    }

    private record Claim(Lease lease, Version key)
    {
    }

    static List<StateTable> of(final Keyspace keyspace)
    {
        final Map<String, List<Claim>> locks = new TreeMap<>();
        int keys = 0;
        int others = 0;
        for (final Lease lease : keyspace.leases().all())
        {
            for (final byte[] key : lease.keys())
            {
                if (keys == MAX_KEYS)
                {
                    return tables(keyspace, locks, "only the first " + MAX_KEYS + " keys were scanned");
                }
                keys++;
                final String name = lockOf(new String(key, UTF_8), lease.id());
                if (name == null)
                {
                    others++;
                }
                else
                {
                    locks.computeIfAbsent(name, any -> new ArrayList<>()).add(new Claim(lease, keyspace.get(key)));
                }
            }
        }
        return tables(keyspace, locks, "other keys with a lease: " + others);
    }

    /**
     * Returns the name of the lock that a key holds or waits for, or null. An etcd client's key has the form {@code
     * LOCK/LEASE}, with the lease id in hex.
     */
    private static String lockOf(final String key, final long lease)
    {
        final String end = "/" + Long.toHexString(lease);
        if (key.endsWith(end))
        {
            return key.substring(0, key.length() - end.length());
        }
        final Matcher matcher = LOCK_KEY.matcher(key);
        return matcher.matches() ? matcher.group(1) : null;
    }

    private static List<StateTable> tables(
        final Keyspace keyspace, final Map<String, List<Claim>> locks, final String rest)
    {
        final List<List<String>> rows = locks.entrySet().stream().limit(MAX_ROWS)
            .map(lock -> row(keyspace, lock.getKey(), lock.getValue())).toList();
        return List.of(new StateTable(
            "Locks and elections",
            List.of("name", "holder's lease", "expires in", "waiters"),
            rows,
            (locks.size() > MAX_ROWS ? locks.size() - MAX_ROWS + " more; " : "") + "leases: " +
                keyspace.leases().all().size() + "; " + rest));
    }

    private static List<String> row(final Keyspace keyspace, final String name, final List<Claim> claims)
    {
        final Lease holder = claims.stream().min(Comparator.comparingLong(claim -> claim.key().created()))
            .orElseThrow().lease();
        return List.of(name, Long.toHexString(holder.id()),
            TimeUnit.NANOSECONDS.toSeconds(keyspace.leases().leftNs(holder)) + " s", (claims.size() - 1) + "");
    }
}
