// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import io.synod.annotation.Internal;
import io.synod.codecs.client.BackupPartEncoder;
import io.synod.codecs.client.FeedStateEncoder;
import io.synod.protocol.Entry;
import io.synod.protocol.Verify;
import io.synod.transport.upgrade.PreviousClientSchema;

/**
 * Encodes commands and backups for one client. Does not allocate after construction, and does not copy commands. Not
 * thread-safe.
 */
@Internal
public final class CommandsEncoder implements CommandsOutbox, BackupOutbox
{
    private static final int BLOCK_LENGTH = io.synod.codecs.client.CommandsEncoder.BLOCK_LENGTH;
    private static final int MAX_HEAD_LENGTH = ClientHead.BLOCK + BLOCK_LENGTH + ClientHead.BODY_HEADER_LENGTH;

    private final io.synod.codecs.client.CommandsEncoder commands = new io.synod.codecs.client.CommandsEncoder();
    private final FeedStateEncoder feedState = new FeedStateEncoder();
    private final BackupPartEncoder backupPart = new BackupPartEncoder();
    private final ClientHead head;
    private final MutableDirectBuffer buffer;
    private int clientVersion = ClientVersions.CURRENT;

    /** Creates an encoder for one member and one client, whose connection id must not be 0. */
    public CommandsEncoder(
        final ClientIdentity identity, final int memberId, final long connectionId, final LinkSink sink)
    {
        head = new ClientHead(identity, memberId, connectionId, MAX_HEAD_LENGTH, sink);
        buffer = head.buffer;
    }

    /** Sets the client's version of the schema. */
    public CommandsEncoder speaking(final int version)
    {
        clientVersion = version;
        return this;
    }

    @Override
    public boolean sendCommands(
        final long subscriptionId, final Entry entry, final int partOffset, final int partLength)
    {
        Verify.that(partOffset >= 0 && partLength >= 0 && partLength <= entry.length() - partOffset,
            "a part lies inside its entry", partOffset, partLength);
        commands.wrap(buffer, ClientHead.BLOCK)
            .subscriptionId(subscriptionId)
            .firstSequence(entry.firstSequence())
            .timeNs(entry.timeNs())
            .commandCount(entry.commandCount())
            .totalLength(entry.length())
            .partOffset(partOffset);
        return head.sendWithBody(io.synod.codecs.client.CommandsEncoder.TEMPLATE_ID, BLOCK_LENGTH,
            entry.buffer(), entry.offset() + partOffset, partLength);
    }

    @Override
    public boolean sendFeedState(final long subscriptionId, final long nextSequence, final int refusal)
    {
        final boolean isUnknownCode = refusal == Refusals.DAMAGED && PreviousClientSchema.is(clientVersion);
        feedState.wrap(buffer, ClientHead.BLOCK)
            .subscriptionId(subscriptionId)
            .nextSequence(nextSequence)
            .refusal(isUnknownCode ? PreviousClientSchema.DAMAGED_FEED : refusal);
        return head.send(FeedStateEncoder.TEMPLATE_ID, FeedStateEncoder.BLOCK_LENGTH, feedState.limit());
    }

    @Override
    public boolean isOfPreviousRelease()
    {
        return PreviousClientSchema.is(clientVersion);
    }

    @Override
    public boolean sendBackupPart(
        final long backupId,
        final long position,
        final int refusal,
        final DirectBuffer part,
        final int offset,
        final int length)
    {
        backupPart.wrap(buffer, ClientHead.BLOCK)
            .backupId(backupId)
            .position(position)
            .refusal(refusal);
        return head.sendWithBody(
            BackupPartEncoder.TEMPLATE_ID, BackupPartEncoder.BLOCK_LENGTH, part, offset, length);
    }
}
