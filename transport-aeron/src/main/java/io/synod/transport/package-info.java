// SPDX-License-Identifier: Apache-2.0
/**
 * The messages between members, as frames: encodes the messages of the core, and decodes frames into calls of the core.
 *
 * <pre>
 *   Replica --- sendX ---&gt; PeerEncoder --- head, body ---&gt; FrameSink ~ ~ ~ network ~ ~ ~ +
 *                                                                                      v
 *   Inbox &lt;--- onX --- MessageReader &lt;--- PeerAdapter &lt;---------------- onFrame(buffer, offset, length)
 *                                            | FrameCheck: length, version, checksum, addresses, layout
 *                                            + FrameError: one counter each
 * </pre>
 *
 * Messages between nodes that do not concern the core have their own encoders and adapters, whose names begin with
 * {@code Greeting} and {@code Digest}. {@link io.synod.transport.PeerAdapter#templateId} tells which adapter takes a
 * frame. {@link io.synod.transport.WholeCheck} and the classes that it uses also check the frames of clients.
 *
 * May import: codecs, port, protocol.
 */
@Internal
package io.synod.transport;

import io.synod.annotation.Internal;
