// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import io.synod.codecs.client.AppendAtomicEncoder;
import io.synod.codecs.client.AppendBatchEncoder;
import io.synod.codecs.client.AppendEncoder;
import io.synod.codecs.client.AppendTaggedEncoder;
import io.synod.codecs.client.AppendWideEncoder;
import io.synod.protocol.AppendRequest;
import io.synod.protocol.CommandList;

/**
 * Encodes an {@link AppendRequest} as the shortest of the five messages that can hold it. They all begin with the same
 * two fields. {@link AppendReader} decodes them.
 */
final class AppendWriter
{
    private final AppendEncoder common = new AppendEncoder();
    private final AppendWideEncoder wide = new AppendWideEncoder();
    private final AppendTaggedEncoder tagged = new AppendTaggedEncoder();

    boolean send(final ClientHead head, final AppendRequest request)
    {
        common.wrap(head.buffer, ClientHead.BLOCK).sessionId(request.sessionId()).requestId(request.firstRequestId());
        if (request.isTagged())
        {
            tagged.wrap(head.buffer, ClientHead.BLOCK)
                .oldestRequestId(request.oldestRequestId())
                .isAtomic(request.isAtomic() ? 1 : 0);
            return sendList(head, AppendTaggedEncoder.TEMPLATE_ID, AppendTaggedEncoder.BLOCK_LENGTH, request);
        }
        if (request.isAtomic())
        {
            return sendList(head, AppendAtomicEncoder.TEMPLATE_ID, AppendAtomicEncoder.BLOCK_LENGTH, request);
        }
        if (request.oldestRequestId() != 0)
        {
            wide.wrap(head.buffer, ClientHead.BLOCK).oldestRequestId(request.oldestRequestId());
            return sendList(head, AppendWideEncoder.TEMPLATE_ID, AppendWideEncoder.BLOCK_LENGTH, request);
        }
        if (request.count() > 1)
        {
            return sendList(head, AppendBatchEncoder.TEMPLATE_ID, AppendBatchEncoder.BLOCK_LENGTH, request);
        }
        return head.sendWithBody(AppendEncoder.TEMPLATE_ID, AppendEncoder.BLOCK_LENGTH,
            request.buffer(), request.offset() + CommandList.HEAD_LENGTH, request.length() - CommandList.HEAD_LENGTH);
    }

    private static boolean sendList(
        final ClientHead head, final int templateId, final int blockLength, final AppendRequest request)
    {
        return head.sendWithBody(templateId, blockLength, request.buffer(), request.offset(), request.length());
    }
}
