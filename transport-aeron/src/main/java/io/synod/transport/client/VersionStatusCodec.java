// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.synod.codecs.client.VersionStatusDecoder;
import io.synod.codecs.client.VersionStatusEncoder;
import io.synod.transport.FieldRules;
import io.synod.transport.FrameError;
import io.synod.transport.FrameLayout;
import io.synod.transport.upgrade.PreviousClientSchema;

/** Writes and reads the VersionStatus message. It allocates, which is acceptable as status requests are rare. */
final class VersionStatusCodec
{
    private static final Pattern NAMES = Pattern.compile("([!-~]{0,32}) ([!-~]{0,256})");

    private VersionStatusCodec()
    {
    }

    static boolean send(
        final ClientHead head, final long nonce, final MachineVersion version, final VersionDetails details)
    {
        new VersionStatusEncoder().wrap(head.buffer, ClientHead.BLOCK)
            .nonce(nonce)
            .schemaHash(version.schemaHash())
            .supported(version.supported())
            .active(version.active())
            .isAutomatic(version.isAutomatic() ? 1 : 0)
            .stored(details.stored())
            .detailHash(details.hash())
            .serviceHash(details.serviceHash());
        return head.sendWithText(
            VersionStatusEncoder.TEMPLATE_ID, VersionStatusEncoder.BLOCK_LENGTH,
            version.machine() + " " + version.log());
    }

    static FrameError read(final FrameLayout frame, final int memberId, final AdminReplyInbox inbox)
    {
        final VersionStatusDecoder decoder = new VersionStatusDecoder()
            .wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        final int stored = decoder.stored();
        if (!FieldRules.isMachineVersion(decoder.supported()) || !FieldRules.isMachineVersion(decoder.active()) ||
            !FieldRules.isMachineVersion(stored))
        {
            return FrameError.RANGE;
        }
        if (!ClientRules.isFlag(decoder.isAutomatic()))
        {
            return FrameError.FLAGS;
        }
        final Matcher names = NAMES.matcher(frame.bodyText());
        if (!ClientRules.hasAsciiBody(frame) || !names.matches())
        {
            return FrameError.CODE;
        }
        final long serviceHash = PreviousClientSchema.is(frame.version()) ? 0 : decoder.serviceHash();
        inbox.onVersionStatus(memberId, decoder.nonce(), new MachineVersion(names.group(2), names.group(1),
            decoder.supported(), decoder.active(), decoder.schemaHash(), decoder.isAutomatic() == 1),
            new VersionDetails(decoder.detailHash(), serviceHash, stored));
        return FrameError.NONE;
    }
}
