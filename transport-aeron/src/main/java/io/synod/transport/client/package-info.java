// SPDX-License-Identifier: Apache-2.0
/**
 * The messages between clients and members: interfaces to send and receive them, and their encoding.
 *
 * <pre>
 *   client   RequestOutbox --- frames, requests stream --&gt; RequestInbox    member
 *            ReplyInbox   &lt;-- frames, answers stream ---- ReplyOutbox
 *            CommandsInbox &lt;-- frames, commands stream --- CommandsOutbox
 *
 *   xOutbox --- sendX ---&gt; xEncoder --- head, body ---&gt; LinkSink ~ ~ ~ network ~ ~ ~ +
 *                                                                                    v
 *   xInbox &lt;--- onX --- xReader &lt;--- xAdapter &lt;-------------------- onFrame(buffer, offset, length)
 *                                       | ClientFrameCheck: length, version, checksum, addresses, layout
 *                                       + FrameError: one counter each
 * </pre>
 * <dl>
 * <dt>Advanced</dt>
 * <dd>{@link MachineVersion}, {@link MemberChange}, {@link MemberOrder}, {@link MemberStatus}, {@link SnapshotAnswer},
 * {@link SnapshotOutcome}</dd>
 * </dl>
 * May import: codecs, protocol, and the classes of transport that are common to all frames.
 */
package io.synod.transport.client;
