// SPDX-License-Identifier: Apache-2.0
package io.synod.commands.demo;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.concurrent.TimeUnit;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

import io.synod.CommandHandler;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.node.SynodClient;
import io.synod.support.Buffers;
import io.synod.support.MessageDigests;

/**
 * Reads the log from one member, starting at the first acknowledged command, and compares it with the {@link Ledger}.
 * The log must have no gaps, and contain only commands that were offered. Each acknowledged command must appear exactly
 * once, at the sequence with which it was acknowledged.
 */
final class OrderCheck implements CommandHandler
{
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);
    private static final int LIMIT = 4096;

    private final Ledger ledger;
    private final MessageDigest digest = MessageDigests.sha256();
    private int nextRequest;
    private long nextSequence;
    private int acknowledged;
    private int read;
    private String problem;

    OrderCheck(final Ledger ledger)
    {
        this.ledger = ledger;
        int first = 1;
        while (first <= ledger.offered() && !ledger.isAcknowledged(first))
        {
            first++;
        }
        nextRequest = first;
        nextSequence = first > ledger.offered() ? 1 : ledger.sequence(first);
    }

    /** Reads and checks commands up to a sequence, inclusive. */
    OrderCheck read(final String onlyMember, final long endSequence)
    {
        final IdleStrategy idle = new BackoffIdleStrategy();
        try (SynodClient client = SynodClient.builder(onlyMember).connect();
            Subscription subscription = client.subscribe(Start.sequence(nextSequence), this))
        {
            long progressNs = System.nanoTime();
            while (problem == null && nextSequence <= endSequence)
            {
                final int delivered = subscription.poll(LIMIT);
                if (delivered > 0)
                {
                    progressNs = System.nanoTime();
                }
                if (System.nanoTime() - progressNs > TIMEOUT_NS)
                {
                    problem = "it returns nothing after sequence " + (nextSequence - 1) + " of " + endSequence;
                }
                idle.idle(delivered);
            }
        }
        for (int requestId = nextRequest; problem == null && requestId <= ledger.offered(); requestId++)
        {
            if (ledger.isAcknowledged(requestId))
            {
                problem = "command " + requestId + " was acknowledged with sequence " + ledger.sequence(requestId) +
                    ", but is missing";
            }
        }
        return this;
    }

    @Override
    public void onCommand(
        final long sequence, final long timeNs, final long sessionId, final DirectBuffer buffer, final int offset,
        final int length)
    {
        if (problem != null)
        {
            return;
        }
        if (sequence != nextSequence)
        {
            problem = "sequence " + sequence + " comes where " + nextSequence + " should";
            return;
        }
        nextSequence++;
        read++;
        digest.update(ByteBuffer.allocate(Long.BYTES + Integer.BYTES).putLong(sequence).putInt(length).flip());
        digest.update(Buffers.copy(buffer, offset, length));
        match(sequence, Ledger.hash(buffer, offset, length));
    }

    /** Finds the request that belongs to this sequence. Requests with an unknown outcome may be absent from the log. */
    private void match(final long sequence, final long hash)
    {
        while (nextRequest <= ledger.offered())
        {
            final int requestId = nextRequest++;
            final boolean isSame = ledger.hash(requestId) == hash;
            if (ledger.isAcknowledged(requestId))
            {
                acknowledged++;
                if (ledger.sequence(requestId) != sequence || !isSame)
                {
                    problem = "at sequence " + sequence + " is another command than was acknowledged: request " +
                        requestId + " was acknowledged with sequence " + ledger.sequence(requestId);
                }
                return;
            }
            if (isSame)
            {
                return;
            }
        }
        problem = "at sequence " + sequence + " is a duplicate, or a command that was never sent";
    }

    /** What is wrong with the log; null if nothing is. */
    String problem()
    {
        return problem;
    }

    int read()
    {
        return read;
    }

    /** Number of acknowledged commands that were found at their sequence. */
    int acknowledged()
    {
        return acknowledged;
    }

    long fromSequence()
    {
        return nextSequence - read;
    }

    /** Digest of the sequences, lengths and bytes of all commands. Call this only once. */
    String digest()
    {
        return HexFormat.of().formatHex(digest.digest()).substring(0, 16);
    }
}
