// SPDX-License-Identifier: Apache-2.0
/**
 * The frames between members: encodes the protocol core's messages, and decodes frames into calls of the core.
 *
 * <pre>
 *   Replica --- sendX ---&gt; PeerEncoder --- head, body ---&gt; FrameSink ~ ~ ~ network ~ ~ ~ +
 *                                                                                      v
 *   Inbox &lt;--- onX --- MessageReader &lt;--- PeerAdapter &lt;---------------- onFrame(buffer, offset, length)
 *                                            | FrameCheck: length, version, checksum, addresses, layout
 *                                            + FrameError: one counter each
 * </pre>
 * Messages that the node handles itself have separate encoders and adapters, whose names begin with {@code Hello},
 * {@code Digest}, {@code Snapshot}, {@code Admission} and {@code Pulse}. {@link
 * io.synod.transport.PeerAdapter#templateId} selects the adapter for a frame. {@link io.synod.transport.IntegrityCheck}
 * and its helpers also check client frames.
 *
 * May import: codecs, port, protocol.
 */
@Internal
package io.synod.transport;

import io.synod.annotation.Internal;
