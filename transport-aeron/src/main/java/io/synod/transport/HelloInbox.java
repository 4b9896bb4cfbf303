// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

/** Receives the hello messages from which members learn each other's incarnations (ids of their data directories). */
public interface HelloInbox
{
    /**
     * Called when a member has sent its own incarnation and the incarnations that it knows of other members.
     *
     * @param from              the sender: a configured member, whose incarnation is not checked.
     * @param incarnationDigest the digest of the sender's incarnation; not 0.
     * @param wantsAnswer       whether the sender does not know all incarnations yet.
     * @param origin            identifies the backup that the sender was restored from; 0 if it began with an empty
     *                          log.
     * @param known             {@link PeerIdentity#DIGESTS_LENGTH} digests by member id, with 0 for unknown ones; valid
     *                          only during the call.
     */
    void onHello(int from, long incarnationDigest, boolean wantsAnswer, long origin, long[] known);
}
