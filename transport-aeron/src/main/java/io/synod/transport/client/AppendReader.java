// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongHashMap;

import io.synod.codecs.client.AppendAtomicDecoder;
import io.synod.codecs.client.AppendBatchDecoder;
import io.synod.codecs.client.AppendDecoder;
import io.synod.codecs.client.AppendTaggedDecoder;
import io.synod.codecs.client.AppendWideDecoder;
import io.synod.protocol.AppendRequest;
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
    /** No request: ids begin with 1. */
    private static final long NOTHING = 0;

    /**
     * The greatest number of connections in {@link #retainedRequests}, which may include closed connections. If there
     * are more, the map is cleared, so some commands might reach the inbox twice. That is safe, because the log refuses
     * duplicates.
     */
    private static final int MAX_RETAINED = 1024;

    /** All five messages begin with its fields. */
    private final AppendBatchDecoder batch = new AppendBatchDecoder();
    private final AppendWideDecoder wide = new AppendWideDecoder();
    private final AppendTaggedDecoder tagged = new AppendTaggedDecoder();
    private final AppendRequest request = new AppendRequest();
    /** One command of {@link #request}, or its last commands. */
    private final AppendRequest part = new AppendRequest();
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

    /** Reads an append. Returns {@link FrameError#NONE} if the inbox was called. */
    FrameError read(final FrameLayout frame, final long connectionId)
    {
        isTaken = true;
        final FrameError refusal = decode(frame);
        if (refusal != FrameError.NONE)
        {
            return refusal;
        }
        final long firstId = resumeAt(connectionId);
        if (request.oldestRequestId() == 0 ||
            inbox.onAppendWide(connectionId, request.sessionId(), request.oldestRequestId(), request.count()))
        {
            isTaken = request.isAtomic() || request.count() == 1 ?
                inbox.onAppend(connectionId, request) : takeEach(connectionId, firstId);
        }
        return FrameError.NONE;
    }

    private FrameError decode(final FrameLayout frame)
    {
        final DirectBuffer buffer = frame.buffer();
        final int templateId = frame.templateId();
        // The body of an Append, with its length field, is a list of one command.
        final int headLength = templateId == AppendDecoder.TEMPLATE_ID ? CommandList.HEAD_LENGTH : 0;
        final int offset = frame.bodyOffset() - headLength;
        final int length = frame.bodyLength() + headLength;
        final int count = CommandList.count(buffer, offset, length);
        final boolean isAtomic = templateId == AppendAtomicDecoder.TEMPLATE_ID;
        if (count < (isAtomic ? 2 : 1))
        {
            return FrameError.MALFORMED_BODY;
        }
        batch.wrap(buffer, frame.blockOffset(), frame.blockLength(), frame.version());
        request.begin(batch.sessionId(), batch.requestId(), isAtomic ? AppendRequest.ATOMIC : AppendRequest.PLAIN)
            .commands(buffer, offset, length, count);
        final FrameError refusal = ClientRules.checkRequest(request.sessionId(), request.firstRequestId());
        if (refusal != FrameError.NONE || !ClientRules.isId(request.lastRequestId()))
        {
            return refusal == FrameError.NONE ? FrameError.REQUEST_ID : refusal;
        }
        return switch (templateId)
        {
            case AppendWideDecoder.TEMPLATE_ID -> decodeWide(frame);
            case AppendTaggedDecoder.TEMPLATE_ID -> decodeTagged(frame);
            default -> FrameError.NONE;
        };
    }

    private FrameError decodeWide(final FrameLayout frame)
    {
        final long oldest =
            wide.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version()).oldestRequestId();
        request.wideAfter(oldest);
        return ClientRules.isId(oldest) && oldest <= request.firstRequestId() ? FrameError.NONE : FrameError.REQUEST_ID;
    }

    private FrameError decodeTagged(final FrameLayout frame)
    {
        tagged.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        final long oldest = tagged.oldestRequestId();
        if (!ClientRules.isIdOrNone(oldest) || oldest > request.firstRequestId())
        {
            return FrameError.REQUEST_ID;
        }
        if (!ClientRules.isFlag(tagged.isAtomic()))
        {
            return FrameError.FLAGS;
        }
        final int flags = tagged.isAtomic() == 1 ? AppendRequest.TAGGED | AppendRequest.ATOMIC : AppendRequest.TAGGED;
        request.begin(request.sessionId(), request.firstRequestId(), flags).wideAfter(oldest);
        return areTagged(request.buffer(), request.offset(), request.offset() + request.length()) ?
            FrameError.NONE : FrameError.MALFORMED_BODY;
    }

    private static boolean areTagged(final DirectBuffer buffer, final int from, final int limit)
    {
        int end = from;
        while (end < limit)
        {
            final int length = CommandList.lengthAt(buffer, end);
            end += CommandList.HEAD_LENGTH + length;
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
     * Returns the id of the request at which a retried batch resumes. That is its first one if none was recorded, or if
     * the recorded id lies outside this batch and so belongs to another frame.
     */
    private long resumeAt(final long connectionId)
    {
        final long retained = retainedRequests.isEmpty() ? NOTHING : retainedRequests.remove(connectionId);
        return Math.max(request.firstRequestId(), retained <= request.lastRequestId() ? retained : NOTHING);
    }

    /** Passes on the commands from {@code firstId} on: one alone, and then as many as possible as a run. */
    private boolean takeEach(final long connectionId, final long firstId)
    {
        final int limit = request.offset() + request.length();
        boolean mayRun = runInbox != null;
        long nextId = firstId;
        int at = request.offset();
        for (long id = request.firstRequestId(); nextId <= request.lastRequestId(); id++)
        {
            final int end = at + CommandList.HEAD_LENGTH + CommandList.lengthAt(request.buffer(), at);
            if (id == nextId)
            {
                if (!inbox.onAppend(connectionId, part(id, id, at, end)))
                {
                    retain(connectionId, id);
                    return false;
                }
                final int taken = mayRun && end < limit ?
                    runInbox.onAppendRun(connectionId, part(id + 1, request.lastRequestId(), end, limit)) : 0;
                nextId += 1 + taken;
                // What has prevented a run probably applies to the rest of the batch too, unless it was a conflict.
                mayRun &= taken > 0 || request.isTagged();
            }
            at = end;
        }
        return true;
    }

    private AppendRequest part(final long firstId, final long lastId, final int from, final int limit)
    {
        return part.begin(request.sessionId(), firstId, request.flags())
            .commands(request.buffer(), from, limit - from, (int)(lastId + 1 - firstId));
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
