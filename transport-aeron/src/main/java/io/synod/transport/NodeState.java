// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;


/** What a node tells a peer before they exchange anything else. The fields are described in {@code peer.xml}. */
public final class NodeState
{
    /** From the frame's header; ignored when sending. */
    public int senderId;
    /** From the frame's header; ignored when sending. */
    public long senderDigest;
    /** In the frame's header: the number of the sender's membership; 0 if it runs 1.1.0. */
    public int epoch;
    public long mark;
    public long recordedDigest;
    public long recordedMark;
    public long doubtThroughNs;
    public long doubtEndNs;
    public long doubtLagNs;
    public long volume;
    public long recordedVolume;
    public int featureLevel;
    public boolean wantsAnswer;
}
