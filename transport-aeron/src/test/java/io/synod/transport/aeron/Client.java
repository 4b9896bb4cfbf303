// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.transport.client.LinkSink;

/** A client's transport without a client. */
final class Client implements AutoCloseable
{
    final Inbox repliesInbox = new Inbox();
    final Inbox commandsInbox = new Inbox();
    final TransportDriver driver;
    final ClientChannels channels;
    final CommandChannel commands;

    /** With a driver of its own. */
    Client(final TransportConfig config, final MemberAddresses members, final String responseHost)
    {
        this(TransportDriver.launch(config, error -> {}), config, members, responseHost);
    }

    Client(
        final TransportDriver driver,
        final TransportConfig config,
        final MemberAddresses members,
        final String responseHost)
    {
        this.driver = driver;
        channels = new ClientChannels(driver, config, members, responseHost);
        commands = channels.openCommands();
    }

    void doWork()
    {
        driver.doWork();
        channels.work();
        channels.pollReplies(repliesInbox::onFrame, Member.LIMIT);
        commands.poll(commandsInbox::take, Member.LIMIT);
    }

    boolean send(final int memberId, final byte[] frame)
    {
        return offer(channels.link(memberId), frame);
    }

    /** A third of the frame as its head. */
    static boolean offer(final LinkSink link, final byte[] frame)
    {
        final int headLength = frame.length / 3;
        final DirectBuffer buffer = new UnsafeBuffer(frame);
        return link.offer(buffer, headLength, buffer, headLength, frame.length - headLength);
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(commands, channels, driver);
    }
}
