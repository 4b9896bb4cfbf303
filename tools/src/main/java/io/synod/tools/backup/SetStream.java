// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.backup;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.channels.ReadableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.CRC32C;

import io.synod.backup.BackupInput;

/**
 * Defines and reads the stream format, which encodes a {@link BackupSet} as one sequence of bytes. The format suits a
 * writer that cannot seek, such as one that writes to a pipe. Numbers are little-endian.
 *
 * <pre>
 *   stream: "SYNODBAK" | format(4) = 2 | frame | frame | ...
 *   frame:  kind(4) | length(4) | CRC32C(4) of the frame's position, kind, length and body | body
 * </pre>
 * A copy of a log is a {@link #BEGIN} frame and the {@link #DATA} frames after it. If the supplying member fails during
 * a copy, another copy of the same log follows, and only the last copy is used. The {@link #MANIFEST} ends the stream,
 * so a truncated stream has no manifest.
 */
final class SetStream
{
    /** The body is the id of a log. */
    static final int BEGIN = 1;
    /** The body is the next bytes of the log's backup file. */
    static final int DATA = 2;
    /** The body is the {@linkplain BackupSet#text manifest}. */
    static final int MANIFEST = 3;

    /**
     * The stream's header. It starts like a single-log backup file, but has a higher format number, so that an older
     * release rejects it as too new rather than as damaged.
     */
    private static final byte[] HEAD = { 'S', 'Y', 'N', 'O', 'D', 'B', 'A', 'K', 2, 0, 0, 0 };
    private static final int FRAME_HEAD_LENGTH = 12;
    private static final int MAX_BODY_LENGTH = 64 << 20;

    private final Path file;
    /** The position of the first data frame of each log. */
    private final Map<Integer, Long> starts = new HashMap<>();
    private final BackupSet set;

    private record Frame(int kind, ByteBuffer body)
    {
    }

    /** Reads a stream that was saved to a file, and checks every frame. */
    SetStream(final Path file) throws IOException
    {
        this.file = file;
        try (FileChannel channel = FileChannel.open(file))
        {
            channel.position(HEAD.length);
            Frame frame = next(channel);
            while (frame.kind != MANIFEST)
            {
                if (frame.kind == BEGIN)
                {
                    starts.put(frame.body.getInt(), channel.position());
                }
                frame = next(channel);
            }
            if (channel.position() != channel.size())
            {
                throw damage(channel.position(), "there is extra data after the end of the backup");
            }
            set = BackupSet.parse(
                "the manifest of " + file, StandardCharsets.ISO_8859_1.decode(frame.body).toString().lines().toList());
        }
    }

    static boolean isStream(final Path file) throws IOException
    {
        try (InputStream in = Files.newInputStream(file))
        {
            return Arrays.equals(HEAD, in.readNBytes(HEAD.length));
        }
    }

    static byte[] head()
    {
        return HEAD.clone();
    }

    static byte[] frame(final long position, final int kind, final byte[] body)
    {
        return buffer(FRAME_HEAD_LENGTH + body.length)
            .putInt(kind).putInt(body.length).putInt(checksum(position, kind, ByteBuffer.wrap(body)))
            .put(body).array();
    }

    static byte[] bodyOfBegin(final int id)
    {
        return buffer(Integer.BYTES).putInt(id).array();
    }

    private static ByteBuffer buffer(final int length)
    {
        return ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
    }

    private static int checksum(final long position, final int kind, final ByteBuffer body)
    {
        final CRC32C crc = new CRC32C();
        crc.update(buffer(16).putLong(position).putInt(kind).putInt(body.remaining()).array());
        crc.update(body);
        return (int)crc.getValue();
    }

    BackupSet set()
    {
        return set;
    }

    BackupInput input(final BackupSet.Log log)
    {
        final String name = file + ", " + BackupSet.titleOf(log.name()) + ",";
        return new BackupInput(name, () ->
        {
            if (!starts.containsKey(log.id()))
            {
                throw new IOException(file + " lacks " + BackupSet.titleOf(log.name()) + ". Use another backup.");
            }
            return new Copy(FileChannel.open(file).position(starts.get(log.id())));
        });
    }

    private Frame next(final FileChannel channel) throws IOException
    {
        final long position = channel.position();
        final ByteBuffer head = read(channel, FRAME_HEAD_LENGTH);
        final int kind = head.getInt();
        final int length = head.getInt();
        if (kind < BEGIN || kind > MANIFEST || length < 0 || length > MAX_BODY_LENGTH ||
            (kind == BEGIN && length != Integer.BYTES))
        {
            throw damage(position, "a frame is damaged");
        }
        final ByteBuffer body = read(channel, length);
        if (head.getInt() != checksum(position, kind, body.duplicate()))
        {
            throw damage(position, "a frame has a checksum mismatch");
        }
        return new Frame(kind, body);
    }

    private ByteBuffer read(final FileChannel channel, final int length) throws IOException
    {
        final ByteBuffer bytes = buffer(length);
        while (bytes.hasRemaining())
        {
            if (channel.read(bytes) < 0)
            {
                throw damage(channel.position(), "the file is truncated");
            }
        }
        return bytes.flip();
    }

    private IOException damage(final long position, final String reason)
    {
        return new IOException("backup " + file + " at byte " + position + ": " + reason + ". Use another backup.");
    }

    /** Reads one log's backup file from the bodies of consecutive data frames. */
    private final class Copy implements ReadableByteChannel
    {
        private final FileChannel channel;
        private Frame frame = new Frame(DATA, buffer(0));

        Copy(final FileChannel channel)
        {
            this.channel = channel;
        }

        @Override
        public int read(final ByteBuffer into) throws IOException
        {
            while (frame.kind == DATA && !frame.body.hasRemaining())
            {
                frame = next(channel);
            }
            if (frame.kind != DATA)
            {
                return -1;
            }
            final int length = Math.min(into.remaining(), frame.body.remaining());
            into.put(frame.body.slice(frame.body.position(), length));
            frame.body.position(frame.body.position() + length);
            return length;
        }

        @Override
        public boolean isOpen()
        {
            return channel.isOpen();
        }

        @Override
        public void close() throws IOException
        {
            channel.close();
        }
    }
}
