// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import org.agrona.DirectBuffer;

import io.synod.annotation.Internal;
import io.synod.transport.client.LinkSink;

/** A stream from a member to a client. */
@Internal
public interface ResponseStream extends LinkSink, AutoCloseable
{
    /** As {@link #offer}, but returns false while the client lags behind on this stream. */
    boolean offerPaced(DirectBuffer head, int headLength, DirectBuffer body, int bodyOffset, int bodyLength);

    boolean isConnected();

    /** Whether the stream can no longer carry frames, and must be opened again. */
    boolean isFailed();

    @Override
    void close();
}
