// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.util.ArrayList;
import java.util.List;

import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A member's transport without a member. */
final class Member implements AutoCloseable
{
    /** Pieces a poll reads. */
    static final int LIMIT = 100;

    final Inbox peersInbox = new Inbox();
    final Inbox requestsInbox = new Inbox();
    final List<Throwable> errors = new ArrayList<>();
    final TransportDriver driver;
    final PeerChannels peers;
    final ClientIngress ingress;

    /** Whether the duty cycle reads what peers sent. */
    boolean isReading = true;

    Member(final MemberAddresses members, final int memberId)
    {
        this(TransportConfig.defaults(), members, memberId);
    }

    Member(final TransportConfig config, final MemberAddresses members, final int memberId)
    {
        this(config, members, memberId, HostNames.SYSTEM);
    }

    Member(
        final TransportConfig config, final MemberAddresses members, final int memberId, final HostNames names)
    {
        driver = TransportDriver.launch(config, this::onError);
        peers = new PeerChannels(driver, config, members, ListenAddress.of(members.address(memberId), ""), names);
        ingress = new ClientIngress(driver, config, members, ListenAddress.of(members.address(memberId), ""), target ->
            false, names);
    }

    private synchronized void onError(final Throwable error)
    {
        errors.add(error);
    }

    void doWork()
    {
        driver.doWork();
        if (isReading)
        {
            peers.poll(peersInbox::onFrame, LIMIT);
        }
        ingress.poll(requestsInbox::take, LIMIT);
    }

    /** Half of the frame as its head. */
    boolean send(final int to, final byte[] frame)
    {
        final int headLength = frame.length / 2;
        final DirectBuffer buffer = new UnsafeBuffer(frame);
        return peers.offer(to, buffer, headLength, buffer, headLength, frame.length - headLength);
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(ingress, peers, driver);
    }
}
