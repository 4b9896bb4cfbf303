// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.messaging.codec.FieldReader;
import io.synod.store.engine.ShareLimit;
import io.synod.support.FieldWriter;

/**
 * The admission check of an {@link AtomicAppender}'s log. It rejects batches while the outbox of undelivered commands
 * is too large, and batches for a target log that the client may not write to. The leader decides this, and appends a
 * rejection in place of such a batch. So all replicas agree, even if their heap sizes or releases differ.
 */
final class AppenderLimit extends ShareLimit
{
    private final LongSupplier outboxBytes;

    AppenderLimit(final LongSupplier outboxBytes)
    {
        this.outboxBytes = outboxBytes;
    }

    /** Whether the outbox has reached its maximum size, or the amount of heap that is free in the node's budget. */
    boolean isFull()
    {
        return outboxBytes.getAsLong() >= Math.min(AtomicAppender.MAX_UNDELIVERED, share().ownLimit());
    }

    @Override
    public DirectBuffer refusalOf(final DirectBuffer buffer, final int offset, final int length)
    {
        return isFull() ? new UnsafeBuffer(new byte[]{AppenderMachine.OUTBOX_FULL}) : null;
    }

    @Override
    public DirectBuffer authorizeTargets(
        final Predicate<String> targets,
        final DirectBuffer command,
        final int offset,
        final int length,
        final Consumer<String> refusals)
    {
        final String denied = targetsOf(new FieldReader(command, offset, length)).stream()
            .filter(targets.negate()).findFirst().orElse(null);
        if (denied == null)
        {
            return command;
        }
        final String why = "nothing was appended, because the client needs the rights 'append' and 'read' on the " +
            "target " + denied + ": issue credentials with 'synod keys client NAME --grant append,read=" + denied +
            " ...', or with a prefix of that name";
        refusals.accept(why);
        return new UnsafeBuffer(new FieldWriter().writeByte(AppenderMachine.FORBIDDEN).writeText(why).toBytes());
    }

    private static List<String> targetsOf(final FieldReader command)
    {
        try
        {
            return AtomicBatch.read(command).targets();
        }
        catch (final IllegalArgumentException ex)
        {
            // The batch is malformed, and the state machine will reject it.
            return List.of();
        }
    }

    @Override
    public byte[] ownCommand()
    {
        return null;
    }

    @Override
    public String alarm()
    {
        // The Courier raises the alarm, because it knows which target the outbox is waiting for.
        return null;
    }
}
