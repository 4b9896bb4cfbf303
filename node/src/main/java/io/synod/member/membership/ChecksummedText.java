// SPDX-License-Identifier: Apache-2.0
package io.synod.member.membership;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.zip.CRC32C;

import io.synod.support.PrivateFiles;
import io.synod.system.PortableFiles;

/** Writes and checks small ASCII files whose last line is a checksum of the other lines. */
public final class ChecksummedText
{
    private static final String CRC = "crc ";

    private ChecksummedText()
    {
    }

    /**
     * Writes a text with its checksum, atomically. After a crash or a failure, either the old file or the new one is
     * complete, and the call can be repeated.
     */
    public static void store(final Path directory, final String name, final StringBuilder text)
        throws IOException
    {
        final String crc = crcOf(text.toString());
        text.append(CRC).append(crc).append('\n');
        final Path path = directory.resolve(name);
        final Path temporary = PrivateFiles.recreateFile(directory.resolve(name + ".tmp"));
        try (FileChannel channel = FileChannel.open(temporary, StandardOpenOption.WRITE))
        {
            final ByteBuffer bytes = ByteBuffer.wrap(text.toString().getBytes(StandardCharsets.US_ASCII));
            while (bytes.hasRemaining())
            {
                channel.write(bytes);
            }
            channel.force(true);
        }
        PortableFiles.rename(temporary, path);
        PortableFiles.syncDirectory(directory);
    }

    /** Whether the last line has the checksum of the other lines. */
    public static boolean isSealed(final List<String> lines)
    {
        final int last = lines.size() - 1;
        return last >= 0 && lines.get(last).equals(CRC + crcOf(String.join("\n", lines.subList(0, last)) + "\n"));
    }

    private static String crcOf(final String text)
    {
        final CRC32C crc = new CRC32C();
        crc.update(text.getBytes(StandardCharsets.US_ASCII));
        return String.format("%08x", crc.getValue());
    }
}
