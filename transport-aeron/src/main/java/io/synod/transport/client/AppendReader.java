// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongHashMap;

import io.synod.codecs.client.AppendAtomicDecoder;
import io.synod.codecs.client.AppendBatchDecoder;
import io.synod.codecs.client.AppendDecoder;
import io.synod.codecs.client.AppendTaggedDecoder;
import io.synod.codecs.client.AppendWideDecoder;
import io.synod.codecs.client.BodyDecoder;
import io.synod.protocol.CommandList;
import io.synod.protocol.TaggedCommand;
import io.synod.support.SubjectText;
import io.synod.transport.FrameError;
import io.synod.transport.FrameLayout;

/**
 * Reads the appends in frames that have passed {@link ClientFrameCheck}, and calls the inbox for each command. If the
 * inbox has no capacity for a command, the caller must pass the frame again later. This reader then skips the commands
 * that the inbox has already accepted.
 */
final class AppendReader
{
    /** Bytes of the length field before each command of a batch. */
    private static final int LENGTH_LENGTH = Integer.BYTES;

    /** No request: ids begin with 1. */
    private static final long NOTHING = 0;

    /**
     * The greatest number of connections in {@link #retainedRequests}, which may include closed connections. If there
     * are more, the map is cleared, so some commands might reach the inbox twice. That is safe, because the log refuses
     * duplicates.
     */
    private static final int MAX_RETAINED = 1024;

    private final AppendDecoder append = new AppendDecoder();
    private final AppendBatchDecoder batch = new AppendBatchDecoder();
    private final AppendAtomicDecoder atomic = new AppendAtomicDecoder();
    private final AppendWideDecoder wide = new AppendWideDecoder();
    private final AppendTaggedDecoder tagged = new AppendTaggedDecoder();
    /** For each connection, the first request of a batch for which the inbox had no capacity. */
    private final Long2LongHashMap retainedRequests = new Long2LongHashMap(NOTHING);
    private final RequestInbox inbox;
    /** The same inbox; null if it takes only single commands. */
    private final RunInbox runInbox;
    private boolean isTaken;

    AppendReader(final RequestInbox inbox)
    {
        this.inbox = inbox;
        runInbox = inbox instanceof RunInbox runs ? runs : null;
    }

    static boolean isAppend(final int templateId)
    {
        return templateId == AppendDecoder.TEMPLATE_ID || templateId == AppendBatchDecoder.TEMPLATE_ID ||
            templateId == AppendAtomicDecoder.TEMPLATE_ID || templateId == AppendWideDecoder.TEMPLATE_ID ||
            templateId == AppendTaggedDecoder.TEMPLATE_ID;
    }

    /** Whether all commands of the last frame were accepted. If not, the frame must be passed again. */
    boolean isTaken()
    {
        return isTaken;
    }

    /** Reads one or several appends. Returns {@link FrameError#NONE} if the inbox was called. */
    FrameError read(final FrameLayout frame, final long connectionId)
    {
        isTaken = true;
        final DirectBuffer buffer = frame.buffer();
        final int from = frame.bodyOffset();
        if (frame.templateId() == AppendDecoder.TEMPLATE_ID)
        {
            append.wrap(buffer, frame.blockOffset(), frame.blockLength(), frame.version());
            final FrameError refusal = ClientRules.checkRequest(append.sessionId(), append.requestId());
            isTaken = refusal != FrameError.NONE || inbox.onAppend(
                connectionId, append.sessionId(), append.requestId(), buffer, from, frame.bodyLength());
            return refusal;
        }
        if (frame.templateId() == AppendAtomicDecoder.TEMPLATE_ID)
        {
            atomic.wrap(buffer, frame.blockOffset(), frame.blockLength(), frame.version());
            return readAtomic(connectionId, buffer, from, frame.bodyLength());
        }
        // AppendWide and AppendTagged begin with the same fields.
        batch.wrap(buffer, frame.blockOffset(), frame.blockLength(), frame.version());
        final int count = CommandList.count(buffer, from, frame.bodyLength());
        if (count == 0)
        {
            return FrameError.MALFORMED_BODY;
        }
        final FrameError refusal = ClientRules.checkRequest(batch.sessionId(), batch.requestId() + count - 1);
        if (refusal != FrameError.NONE || !ClientRules.isId(batch.requestId()))
        {
            return refusal == FrameError.NONE ? FrameError.REQUEST_ID : refusal;
        }
        final long retained = retainedWithin(connectionId, count);
        if (frame.templateId() == AppendTaggedDecoder.TEMPLATE_ID)
        {
            return readTagged(frame, connectionId, retained, count);
        }
        if (frame.templateId() == AppendWideDecoder.TEMPLATE_ID)
        {
            final long oldest =
                wide.wrap(buffer, frame.blockOffset(), frame.blockLength(), frame.version()).oldestRequestId();
            if (!ClientRules.isId(oldest) || oldest > batch.requestId())
            {
                return FrameError.REQUEST_ID;
            }
            if (!inbox.onAppendWide(connectionId, batch.sessionId(), oldest, count))
            {
                return FrameError.NONE;
            }
        }
        isTaken = takeAll(connectionId, retained, buffer, from, from + frame.bodyLength());
        return FrameError.NONE;
    }

    private FrameError readAtomic(final long connectionId, final DirectBuffer buffer, final int from, final int length)
    {
        final int count = CommandList.count(buffer, from, length);
        if (count < 2)
        {
            return FrameError.MALFORMED_BODY;
        }
        final FrameError refusal = ClientRules.checkRequest(atomic.sessionId(), atomic.requestId());
        if (refusal != FrameError.NONE || !ClientRules.isId(atomic.requestId() + count - 1))
        {
            return refusal == FrameError.NONE ? FrameError.REQUEST_ID : refusal;
        }
        isTaken = inbox.onAppendAtomic(connectionId, atomic.sessionId(), atomic.requestId(), buffer, from, length);
        return FrameError.NONE;
    }

    private FrameError readTagged(
        final FrameLayout frame, final long connectionId, final long retained, final int count)
    {
        final DirectBuffer buffer = frame.buffer();
        final int limit = frame.bodyOffset() + frame.bodyLength();
        tagged.wrap(buffer, frame.blockOffset(), frame.blockLength(), frame.version());
        final long oldest = tagged.oldestRequestId();
        if (!ClientRules.isIdOrNone(oldest) || oldest > tagged.requestId())
        {
            return FrameError.REQUEST_ID;
        }
        if (!ClientRules.isFlag(tagged.isAtomic()))
        {
            return FrameError.FLAGS;
        }
        if (!areTagged(buffer, frame.bodyOffset(), limit))
        {
            return FrameError.MALFORMED_BODY;
        }
        if (oldest != 0 && !inbox.onAppendWide(connectionId, tagged.sessionId(), oldest, count))
        {
            return FrameError.NONE;
        }
        isTaken = tagged.isAtomic() == 0 ? takeTagged(connectionId, retained, buffer, frame.bodyOffset(), limit) :
            inbox.onAppendTagged(
                connectionId, tagged.sessionId(), tagged.requestId(), buffer, frame.bodyOffset(), frame.bodyLength());
        return FrameError.NONE;
    }

    /** As {@link #takeAll}. A conflict ends a run, and another one may follow it. */
    private boolean takeTagged(
        final long connectionId, final long retained, final DirectBuffer buffer, final int from, final int limit)
    {
        final long sessionId = tagged.sessionId();
        long nextId = Math.max(retained, tagged.requestId());
        int at = from;
        for (long id = tagged.requestId(); at < limit; id++)
        {
            final int end = at + LENGTH_LENGTH + CommandList.lengthAt(buffer, at);
            if (id == nextId)
            {
                if (!inbox.onAppendTagged(connectionId, sessionId, id, buffer, at, end - at))
                {
                    retain(connectionId, id);
                    return false;
                }
                final boolean mayRun = runInbox != null && end < limit;
                nextId += 1 +
                    (mayRun ? runInbox.onTaggedRun(connectionId, sessionId, id + 1, buffer, end, limit - end) : 0);
            }
            at = end;
        }
        return true;
    }

    private static boolean areTagged(final DirectBuffer buffer, final int from, final int limit)
    {
        int end = from;
        while (end < limit)
        {
            final int length = CommandList.lengthAt(buffer, end);
            end += LENGTH_LENGTH + length;
            if (!TaggedCommand.isWellFormed(buffer, end, length))
            {
                return false;
            }
            final int subjectLength = TaggedCommand.subjectLength(buffer, end);
            final int subjectOffset = end - TaggedCommand.tagLength(buffer, end);
            if (subjectLength > 0 && !SubjectText.isValid(buffer, subjectOffset, subjectLength))
            {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns the id of the request at which a retried batch resumes. Returns {@link #NOTHING} if none was recorded, or
     * if the recorded id lies beyond this batch and so belongs to another frame.
     */
    private long retainedWithin(final long connectionId, final int count)
    {
        final long retained = retainedRequests.isEmpty() ? NOTHING : retainedRequests.remove(connectionId);
        return retained < batch.requestId() + count ? retained : NOTHING;
    }

    private boolean takeAll(
        final long connectionId, final long retained, final DirectBuffer buffer, final int from, final int limit)
    {
        final long sessionId = batch.sessionId();
        long requestId = batch.requestId();
        // The requests before this one need no call.
        long takenLimit = retained;
        RunInbox runs = runInbox;
        for (int at = from; at < limit; requestId++)
        {
            final int length = buffer.getInt(at, BodyDecoder.BYTE_ORDER);
            final int offset = at + LENGTH_LENGTH;
            at = offset + length;
            if (requestId < takenLimit)
            {
                continue;
            }
            if (!inbox.onAppend(connectionId, sessionId, requestId, buffer, offset, length))
            {
                retain(connectionId, requestId);
                return false;
            }
            if (runs != null && at < limit)
            {
                final int taken = runs.onAppendRun(connectionId, sessionId, requestId + 1, buffer, at, limit - at);
                takenLimit = requestId + 1 + taken;
                // What has prevented this run probably applies to the rest of the batch too.
                runs = taken == 0 ? null : runs;
            }
        }
        return true;
    }

    private void retain(final long connectionId, final long requestId)
    {
        if (retainedRequests.size() >= MAX_RETAINED)
        {
            retainedRequests.clear();
        }
        retainedRequests.put(connectionId, requestId);
    }
}
