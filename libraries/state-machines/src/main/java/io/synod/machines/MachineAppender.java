// SPDX-License-Identifier: Apache-2.0
package io.synod.machines;

import org.agrona.DirectBuffer;

import io.synod.AckHandler;
import io.synod.Appender;

/** Prefixes each command with a state machine's name. */
final class MachineAppender implements Appender
{
    private final Appender appender;
    private final AddressedText addressed;

    MachineAppender(final Appender appender, final MachineName name)
    {
        this.appender = appender;
        addressed = new AddressedText(name);
    }

    @Override
    public long offer(final DirectBuffer buffer, final int offset, final int length)
    {
        return length > maxCommandLength() ? TOO_LONG :
            appender.offer(addressed.of(buffer, offset, length), 0, MachineName.PREFIX_LENGTH + length);
    }

    @Override
    public long offer(final CharSequence subject, final DirectBuffer buffer, final int offset, final int length)
    {
        return length > maxCommandLength() ? TOO_LONG :
            appender.offer(subject, addressed.of(buffer, offset, length), 0, MachineName.PREFIX_LENGTH + length);
    }

    @Override
    public long offerUnlessSubjectAfter(
        final long sequence, final CharSequence subject, final DirectBuffer buffer, final int offset, final int length)
    {
        return length > maxCommandLength() ? TOO_LONG : appender.offerUnlessSubjectAfter(
            sequence, subject, addressed.of(buffer, offset, length), 0, MachineName.PREFIX_LENGTH + length);
    }

    @Override
    public long offerUnlessAnyAfter(
        final long sequence, final CharSequence subject, final DirectBuffer buffer, final int offset, final int length)
    {
        return length > maxCommandLength() ? TOO_LONG : appender.offerUnlessAnyAfter(
            sequence, subject, addressed.of(buffer, offset, length), 0, MachineName.PREFIX_LENGTH + length);
    }

    @Override
    public int poll(final AckHandler handler)
    {
        return appender.poll(handler);
    }

    @Override
    public boolean isConnected()
    {
        return appender.isConnected();
    }

    @Override
    public long obstacle()
    {
        return appender.obstacle();
    }

    @Override
    public int inFlight()
    {
        return appender.inFlight();
    }

    @Override
    public int maxCommandLength()
    {
        return Math.max(0, appender.maxCommandLength() - MachineName.PREFIX_LENGTH);
    }

    @Override
    public int leaderMemberId()
    {
        return appender.leaderMemberId();
    }

    @Override
    public void close()
    {
        appender.close();
    }

    @Override
    public void abort()
    {
        appender.abort();
    }
}
