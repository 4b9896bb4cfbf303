// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import org.agrona.DirectBuffer;

import io.synod.annotation.Internal;
import io.synod.codecs.client.BackupPartDecoder;
import io.synod.codecs.client.ClientHeaderDecoder;
import io.synod.codecs.client.CommandsDecoder;
import io.synod.codecs.client.FeedStateDecoder;
import io.synod.transport.CountedFrames;
import io.synod.transport.FrameError;
import io.synod.transport.FrameLayout;
import io.synod.transport.upgrade.PreviousBackupIds;
import io.synod.transport.upgrade.PreviousClientSchema;

/**
 * Decodes the commands that members send to a subscribed client, with the same checks as {@link ReplyAdapter}. Does
 * not allocate. Not thread-safe.
 */
@Internal
public final class CommandsAdapter extends CountedFrames
{
    private final CommandsDecoder commands = new CommandsDecoder();
    private final FeedStateDecoder feedState = new FeedStateDecoder();
    private final BackupPartDecoder backupPart = new BackupPartDecoder();
    private final Part part = new Part();
    private final ClientFrameCheck check;
    private final CommandsInbox inbox;
    private boolean isBackPressured;

    /** Creates an adapter for one client, whose connection id must not be 0. */
    public CommandsAdapter(final ClientIdentity identity, final long connectionId, final CommandsInbox inbox)
    {
        check = ClientFrameCheck.atClient(identity, connectionId, ClientFormats.COMMANDS);
        this.inbox = inbox;
    }

    /** Reads the sender's id from the start of a frame, without validating it. Returns -1 if that is too short. */
    public static int memberId(final DirectBuffer buffer, final int offset, final int length)
    {
        return length < ClientHeaderDecoder.ENCODED_LENGTH ? -1 :
            buffer.getInt(offset + ClientHeaderDecoder.memberIdEncodingOffset(), ClientHeaderDecoder.BYTE_ORDER);
    }

    /** Whether the start of a frame claims to be a Commands message. */
    public static boolean isCommands(final DirectBuffer buffer, final int offset, final int length)
    {
        return length >= ClientHeaderDecoder.ENCODED_LENGTH && CommandsDecoder.TEMPLATE_ID ==
            buffer.getShort(offset + ClientHeaderDecoder.templateIdEncodingOffset(), ClientHeaderDecoder.BYTE_ORDER);
    }

    /**
     * Validates and dispatches a frame, without copying its commands. Returns true if the frame was accepted, or
     * counted and dropped. Returns false if {@link CommandsInbox#onCommands} had no capacity; the frame is then not
     * counted, and must be passed again.
     */
    public boolean onFrame(final DirectBuffer buffer, final int offset, final int length)
    {
        isBackPressured = false;
        FrameError refusal = check.check(buffer, offset, length);
        if (refusal == FrameError.NONE)
        {
            refusal = switch (check.layout().templateId())
            {
                case FeedStateDecoder.TEMPLATE_ID -> readFeedState(check.layout());
                case BackupPartDecoder.TEMPLATE_ID -> readBackupPart(check.layout());
                default -> read(check.layout());
            };
        }
        if (isBackPressured)
        {
            return false;
        }
        counted(refusal);
        return true;
    }

    private FrameError read(final FrameLayout frame)
    {
        commands.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        final long subscriptionId = commands.subscriptionId();
        if (!ClientRules.isId(subscriptionId))
        {
            return FrameError.SUBSCRIPTION;
        }
        if (!ClientRules.isId(commands.firstSequence()))
        {
            return FrameError.SEQUENCE;
        }
        if (commands.timeNs() < 0 || commands.commandCount() < 1)
        {
            return FrameError.RANGE;
        }
        final int partOffset = commands.partOffset();
        if (partOffset < 0 || commands.totalLength() < partOffset ||
            frame.bodyLength() > commands.totalLength() - partOffset)
        {
            return FrameError.PART;
        }
        part.wrap(frame.buffer(), frame.bodyOffset(), frame.bodyLength());
        isBackPressured = !inbox.onCommands(check.memberId(), subscriptionId, part);
        return FrameError.NONE;
    }

    private FrameError readFeedState(final FrameLayout frame)
    {
        feedState.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        final long subscriptionId = feedState.subscriptionId();
        final long nextSequence = feedState.nextSequence();
        final int refusal = PreviousClientSchema.is(frame.version()) &&
            feedState.refusal() == PreviousClientSchema.DAMAGED_FEED ? Refusals.DAMAGED : feedState.refusal();
        if (!ClientRules.isId(subscriptionId))
        {
            return FrameError.SUBSCRIPTION;
        }
        if (!ClientRules.isId(nextSequence))
        {
            return FrameError.SEQUENCE;
        }
        if (!ClientRules.isFeedRefusal(refusal))
        {
            return FrameError.CODE;
        }
        inbox.onFeedState(check.memberId(), subscriptionId, nextSequence, refusal);
        return FrameError.NONE;
    }

    private FrameError readBackupPart(final FrameLayout frame)
    {
        backupPart.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        final long backupId = PreviousClientSchema.is(frame.version()) ?
            PreviousBackupIds.unmark(backupPart.backupId()) : backupPart.backupId();
        final long position = backupPart.position();
        final int refusal = backupPart.refusal();
        if (!ClientRules.isIdOrNone(backupId))
        {
            return FrameError.SUBSCRIPTION;
        }
        if (position < 0)
        {
            return FrameError.RANGE;
        }
        if (!ClientRules.isBackupRefusal(refusal))
        {
            return FrameError.CODE;
        }
        inbox.onBackupPart(check.memberId(), backupId, position, refusal,
            frame.buffer(), frame.bodyOffset(), frame.bodyLength());
        return FrameError.NONE;
    }

    private final class Part implements CommandsInbox.CommandsPart
    {
        private DirectBuffer buffer;
        private int offset;
        private int length;

        void wrap(final DirectBuffer newBuffer, final int newOffset, final int newLength)
        {
            buffer = newBuffer;
            offset = newOffset;
            length = newLength;
        }

        @Override
        public long firstSequence()
        {
            return commands.firstSequence();
        }

        @Override
        public long timeNs()
        {
            return commands.timeNs();
        }

        @Override
        public int commandCount()
        {
            return commands.commandCount();
        }

        @Override
        public int totalLength()
        {
            return commands.totalLength();
        }

        @Override
        public int partOffset()
        {
            return commands.partOffset();
        }

        @Override
        public DirectBuffer buffer()
        {
            return buffer;
        }

        @Override
        public int offset()
        {
            return offset;
        }

        @Override
        public int length()
        {
            return length;
        }
    }
}
