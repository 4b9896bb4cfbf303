// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

import io.synod.codecs.client.NamedLogsStatusDecoder;
import io.synod.codecs.client.NamedLogsStatusEncoder;
import io.synod.protocol.Verify;
import io.synod.transport.FrameError;
import io.synod.transport.FrameLayout;

/** Writes and reads the NamedLogsStatus message. It allocates, which is acceptable as status requests are rare. */
final class NamedLogsStatusCodec
{
    private static final Pattern NOTE = Pattern.compile("([A-Z_]{1,32}) ([0-9]{1,19}) ([!-~]{1,256}) ([ -~]{0,256})");

    private NamedLogsStatusCodec()
    {
    }

    static boolean send(final ClientHead head, final long nonce, final NamedLogsStatus status)
    {
        final int count = status.notes().size();
        Verify.that(count <= NamedLogsStatus.MAX_NOTES, "notes of a status", count, NamedLogsStatus.MAX_NOTES);
        new NamedLogsStatusEncoder().wrap(head.buffer, ClientHead.BLOCK)
            .nonce(nonce)
            .commands(status.commands())
            .bytes(status.bytes())
            .logs(status.logs())
            .moving(status.moving())
            .replicas(status.replicas())
            .leaders(status.leaders())
            .troubled(status.troubled())
            .subscriptions(status.subscriptions());
        final String notes = status.notes().stream()
            .map(note -> note.kind() + " " + note.value() + " " + note.log() + " " + note.text() + "\n")
            .collect(Collectors.joining());
        return head.sendWithText(NamedLogsStatusEncoder.TEMPLATE_ID, NamedLogsStatusEncoder.BLOCK_LENGTH, notes);
    }

    static FrameError read(final FrameLayout frame, final int memberId, final AdminReplyInbox inbox)
    {
        final NamedLogsStatusDecoder decoder = new NamedLogsStatusDecoder()
            .wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        if (LongStream.of(decoder.commands(), decoder.bytes(), decoder.logs(), decoder.moving(), decoder.replicas(),
            decoder.leaders(), decoder.troubled(), decoder.subscriptions()).anyMatch(count -> count < 0))
        {
            return FrameError.RANGE;
        }
        final List<LogNote> notes = parse(frame.bodyText());
        if (notes == null)
        {
            return FrameError.CODE;
        }
        inbox.onNamedLogsStatus(memberId, decoder.nonce(), new NamedLogsStatus(decoder.logs(), decoder.moving(),
            decoder.replicas(), decoder.leaders(), decoder.troubled(), decoder.subscriptions(), decoder.commands(),
            decoder.bytes(),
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
