// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import org.agrona.DirectBuffer;

import io.synod.codecs.client.AlarmDecoder;
import io.synod.transport.FrameError;
import io.synod.transport.FrameLayout;

/** Reads the alarms of a member. */
final class AlarmReader
{
    private final AlarmDecoder decoder = new AlarmDecoder();
    private final ReplyInbox inbox;

    AlarmReader(final ReplyInbox inbox)
    {
        this.inbox = inbox;
    }

    /** Checks a message, and then calls the inbox once. */
    FrameError read(final DirectBuffer buffer, final int offset, final FrameLayout layout, final int memberId)
    {
        decoder.wrap(buffer, offset + ClientHead.BLOCK, layout.blockLength(), layout.version());
        final int from = offset + layout.bodyFrom();
        final int length = layout.bodyLength();
        if (decoder.ageMs() < 0 || length > Alarm.MAX_CAUSE_LENGTH)
        {
            return FrameError.RANGE;
        }
        if (!ClientRules.isAscii(buffer, from, length))
        {
            return FrameError.CODE;
        }
        inbox.onAlarm(memberId, decoder.nonce(), new Alarm(
            AlarmKind.of(decoder.kind()), decoder.ageMs(), buffer.getStringWithoutLengthAscii(from, length)));
        return FrameError.NONE;
    }
}
