// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import io.synod.annotation.Internal;
import io.synod.transport.client.LinkSink;

/**
 * A client's streams of frames to and from all members. All its connections share them. Only the client's loop calls
 * these methods, and none but {@link #close} may block.
 */
@Internal
public interface MemberChannels extends AutoCloseable
{
    /** Transmits and receives, and returns a work count. If this throws, the loop closes and reopens the channels. */
    int work();

    /** The stream for commands to the main log, which the member may be slow to read. Always the same object. */
    LinkSink link(int memberId);

    /** As {@link #link}, so that named logs do not wait for the main log. The first call begins to open the stream. */
    LinkSink namedLink(int memberId);

    /** The stream for the requests that must not wait for commands. */
    LinkSink promptLink(int memberId);

    /** The longest frame that fits into one datagram; 0 unless {@link #link} and {@link #promptLink} are connected. */
    int maxWholeLength(int memberId);

    /** As {@link #maxWholeLength}, for a {@link #namedLink}. */
    int namedWholeLength(int memberId);

    /** The least time between keep-alives; 0 unless the path is congested. */
    long quietNs(int memberId);

    /** Where a member must send its responses; null while that is unknown. */
    String responseChannel(int memberId);

    int repliesStreamId();

    /** Passes received responses to a handler, and returns the number of fragments read. */
    int pollReplies(FrameHandler handler, int fragmentLimit);

    /** Begins to open a stream of commands, which is closed before these channels. */
    CommandChannel openCommands();

    @Override
    void close();
}
