// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.backup;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.TreeSet;
import java.util.UUID;

/**
 * The backups that replace each other: those of one cluster with the same selection of logs.
 *
 * @param formation identifies the cluster, unlike its name: a cluster that starts empty or is restored gets a new
 *                  formation id. It is 0 if no member has reported one.
 * @param scope     {@code all}, {@code main}, or a hash of the names that {@code --log} has selected.
 */
record BackupSeries(long formation, String scope)
{
    static BackupSeries of(final long formation, final boolean hasNamedLogs, final List<String> names)
    {
        if (names.isEmpty())
        {
            return new BackupSeries(formation, hasNamedLogs ? "all" : "main");
        }
        final byte[] selection = String.join(" ", new TreeSet<>(names)).getBytes(StandardCharsets.UTF_8);
        return new BackupSeries(formation, hex(UUID.nameUUIDFromBytes(selection).getMostSignificantBits()));
    }

    private static String hex(final long number)
    {
        return HexFormat.of().toHexDigits(number);
    }

    /** The part of a file name that identifies the series. */
    String tag()
    {
        return hex(formation) + "-" + scope;
    }
}
