// SPDX-License-Identifier: Apache-2.0
package io.synod.member.membership;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import io.synod.journal.StorageFault;
import io.synod.transport.PeerIdentity;

/**
 * The file {@code members}, which lists the initial members. Each line has a member id and the digest that identifies
 * the member's data directory; only that directory may vote. The file is written once, when the cluster forms and
 * before this member participates. It is a text file:
 *
 * <pre>
 *   synod-members 1
 *   0 91f0c2ba0e44d601
 *   1 03ee5d1f7a90b2c4
 *   crc 5e1f09aa
 * </pre>
 */
public record MembersFile(Path directory)
{
    /**
     * The digest of a member that was absent when the others formed the cluster. Such a member is treated like one that
     * has lost its disk: it counts as a voter, but cannot vote until it has been admitted.
     */
    public static final long NOT_MET = 1;

    private static final String NAME = "members";
    private static final String HEAD = "synod-members 1";

    /** The digests by member id, 0 where there is no member; null if the cluster has not formed. */
    public long[] read()
    {
        final List<String> lines = readLines(directory.resolve(NAME), HEAD, 0);
        if (lines == null)
        {
            return null;
        }
        final long[] digests = new long[PeerIdentity.DIGESTS_LENGTH];
        for (final String line : lines)
        {
            final int space = line.indexOf(' ');
            digests[Integer.parseInt(line.substring(0, space))] = Long.parseUnsignedLong(line.substring(space + 1), 16);
        }
        return digests;
    }

    /**
     * Returns the lines between a file's header and its checksum; null if there is no file. Throws if the file is
     * invalid, or has fewer than {@code minLines} such lines.
     */
    public static List<String> readLines(final Path path, final String head, final int minLines)
    {
        if (!Files.exists(path))
        {
            return null;
        }
        try
        {
            final List<String> lines = Files.readAllLines(path, StandardCharsets.US_ASCII);
            if (lines.size() >= minLines + 2 && head.equals(lines.get(0)) && ChecksummedText.isSealed(lines))
            {
                return lines.subList(1, lines.size() - 1);
            }
            final StorageFault fault =
                new StorageFault(path.toString(), "is damaged, or from an incompatible release: replace the member.");
            // An unreadable file with a valid checksum is not damaged: another release wrote it.
            throw ChecksummedText.isSealed(lines) ? fault : fault.asDamage();
        }
        catch (final IOException ex)
        {
            throw new StorageFault(path.toString(), StorageFault.NO_POSITION, "cannot be read: " + ex, ex);
        }
    }

    /** Writes digests as {@link #read} returns them, atomically: after a crash the file is complete or missing. */
    void write(final long[] digests)
    {
        final StringBuilder text = new StringBuilder(HEAD).append('\n');
        for (int memberId = 0; memberId < digests.length; memberId++)
        {
            if (digests[memberId] != 0)
            {
                text.append(memberId).append(' ').append(String.format("%016x", digests[memberId])).append('\n');
            }
        }
        store(directory, NAME, text);
    }

    static void store(final Path directory, final String name, final StringBuilder text)
    {
        try
        {
            ChecksummedText.store(directory, name, text);
        }
        catch (final IOException ex)
        {
            throw new StorageFault(
                directory.resolve(name).toString(), StorageFault.NO_POSITION, "cannot be written: " + ex, ex);
        }
    }
}
