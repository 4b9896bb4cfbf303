// SPDX-License-Identifier: Apache-2.0
package io.synod.processes;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.IntStream;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.protocol.Ballot;

/**
 * Records which network links of a test cluster are cut, in a small file in shared memory. The test writes the file,
 * and the members' processes read it.
 */
final class CutLinks
{
    /** The party id that all clients share. A party is one end of a link; a member's party id is its member id. */
    static final int CLIENTS = Ballot.MAX_MEMBER_ID + 1;

    private static final int PARTIES = CLIENTS + 1;

    /**
     * One byte for each ordered pair of parties: 1 if their link is cut. The garbage collector unmaps the file once the
     * buffer is unreachable.
     */
    private final UnsafeBuffer pairs;

    CutLinks(final Path file) throws IOException
    {
        try (FileChannel channel = FileChannel.open(
            file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE))
        {
            pairs = new UnsafeBuffer(channel.map(FileChannel.MapMode.READ_WRITE, 0, PARTIES * PARTIES));
        }
    }

    void cut(final int one, final int other)
    {
        pairs.putByteVolatile(one * PARTIES + other, (byte)1);
        pairs.putByteVolatile(other * PARTIES + one, (byte)1);
    }

    void heal()
    {
        for (int i = 0; i < pairs.capacity(); i++)
        {
            pairs.putByteVolatile(i, (byte)0);
        }
    }

    boolean isCut(final int one, final int other)
    {
        return pairs.getByteVolatile(one * PARTIES + other) != 0;
    }

    /** Whether a member's links allow it to lead: it reaches more than half of the members, including itself. */
    boolean reachesMajority(final int memberId, final int size)
    {
        return IntStream.range(0, size).filter(other -> !isCut(memberId, other)).count() > size / 2;
    }
}
