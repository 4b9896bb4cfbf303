// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import org.agrona.DirectBuffer;

/** Receives the messages by which a member joins an existing cluster. */
public interface Admissions
{
    /**
     * Called when a member requests admission, or announces a new address.
     *
     * @param from              the id that the sender has or wants.
     * @param incarnationDigest identifies the sender's data directory; not 0.
     * @param address           {@code host:port}, not validated.
     * @param autoReplace       whether the sender may replace an existing member with the same id that has lost its
     *                          directory, without an operator's approval.
     */
    void onApplication(int from, long incarnationDigest, String address, boolean autoReplace);

    /**
     * Called when a peer reports that this member was admitted.
     *
     * @param fromSlot    the slot of the entry that established the membership.
     * @param formation   a number that differs for each newly created cluster, so that clients can tell them apart.
     * @param description a validated copy of the membership, in the format of
     *                    {@link io.synod.protocol.MembershipDescriptor}.
     */
    void onAdmission(int from, long fromSlot, long formation, DirectBuffer description);
}
