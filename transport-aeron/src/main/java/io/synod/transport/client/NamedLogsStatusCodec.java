// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.codecs.client.NamedLogsStatusDecoder;
import io.synod.codecs.client.NamedLogsStatusEncoder;
import io.synod.protocol.Verify;
import io.synod.transport.FrameError;
import io.synod.transport.FrameLayout;

/** Writes and reads the message NamedLogsStatus. Status requests are rare, so it allocates. */
final class NamedLogsStatusCodec
{
    private static final Pattern NOTE = Pattern.compile("([A-Z_]{1,32}) ([0-9]{1,19}) ([!-~]{1,256}) ([ -~]{0,256})");

    private NamedLogsStatusCodec()
    {
    }

    static boolean send(
        final ClientHead head, final MutableDirectBuffer buffer, final long nonce, final NamedLogsStatus status)
    {
        final int count = status.notes().size();
        Verify.that(count <= NamedLogsStatus.MAX_NOTES, "notes of a status", count, NamedLogsStatus.MAX_NOTES);
        new NamedLogsStatusEncoder().wrap(buffer, ClientHead.BLOCK)
            .nonce(nonce)
            .commands(status.commands())
            .bytes(status.bytes())
            .logs(status.logs())
            .moving(status.moving())
            .replicas(status.replicas())
            .leaders(status.leaders())
            .troubled(status.troubled())
            .subscriptions(status.subscriptions());
        final byte[] notes = status.notes().stream()
            .map(note -> note.kind() + " " + note.value() + " " + note.log() + " " + note.text() + "\n")
            .collect(Collectors.joining()).getBytes(StandardCharsets.US_ASCII);
        return head.sendWithBody(NamedLogsStatusEncoder.TEMPLATE_ID, NamedLogsStatusEncoder.BLOCK_LENGTH,
            new UnsafeBuffer(notes), 0, notes.length);
    }

    static FrameError read(
        final DirectBuffer buffer,
        final int offset,
        final FrameLayout layout,
        final int memberId,
        final AdminReplyInbox inbox)
    {
        final NamedLogsStatusDecoder frame = new NamedLogsStatusDecoder()
            .wrap(buffer, offset + ClientHead.BLOCK, layout.blockLength(), layout.version());
        if (LongStream.of(frame.commands(), frame.bytes(), frame.logs(), frame.moving(), frame.replicas(),
            frame.leaders(), frame.troubled(), frame.subscriptions()).anyMatch(count -> count < 0))
        {
            return FrameError.RANGE;
        }
        final List<LogNote> notes =
            parse(buffer.getStringWithoutLengthAscii(offset + layout.bodyFrom(), layout.bodyLength()));
        if (notes == null)
        {
            return FrameError.CODE;
        }
        inbox.onNamedLogsStatus(memberId, frame.nonce(), new NamedLogsStatus(frame.logs(), frame.moving(),
            frame.replicas(), frame.leaders(), frame.troubled(), frame.subscriptions(), frame.commands(), frame.bytes(),
            notes));
        return FrameError.NONE;
    }

    /** Returns null if the text is malformed. */
    private static List<LogNote> parse(final String text)
    {
        final List<LogNote> notes = new ArrayList<>();
        for (final String line : text.lines().limit(NamedLogsStatus.MAX_NOTES).toList())
        {
            final Matcher note = NOTE.matcher(line);
            if (!note.matches() || Long.parseUnsignedLong(note.group(2)) < 0)
            {
                return null;
            }
            Arrays.stream(LogNote.Kind.values()).filter(kind -> kind.name().equals(note.group(1))).forEach(
                kind -> notes.add(new LogNote(kind, note.group(3), note.group(4), Long.parseLong(note.group(2)))));
        }
        return notes;
    }
}
