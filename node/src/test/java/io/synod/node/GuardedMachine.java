// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.IOException;
import java.io.InputStream;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

import org.agrona.DirectBuffer;

import io.synod.Caller;
import io.synod.ReplicatedStateMachine;
import io.synod.StateLimit;

/**
 * Echoes requests, which are text, and notes the commands that it has applied. Its limit restricts a client to requests
 * that begin with its prefix, and treats a command that contains "get" as one that reveals stored data.
 */
final class GuardedMachine implements ReplicatedStateMachine, StateLimit
{
    /** The limit throws an exception that quotes a request that begins with this. */
    static final String POISON = "poison";

    final Set<String> applied = ConcurrentHashMap.newKeySet();

    @Override
    public void onCommand(final Command command, final Reply reply)
    {
        applied.add(command.buffer().getStringWithoutLengthAscii(command.offset(), command.length()));
        reply.reply(command.buffer(), command.offset(), command.length());
    }

    @Override
    public void onQuery(final Query query, final Reply reply)
    {
        reply.reply(query.buffer(), query.offset(), query.length());
    }

    @Override
    public long digest()
    {
        return 0;
    }

    @Override
    public boolean needsTrialRestore()
    {
        return false;
    }

    @Override
    public Snapshot snapshot()
    {
        return out -> out.write(0);
    }

    @Override
    public void restore(final InputStream in) throws IOException
    {
        in.readAllBytes();
    }

    @Override
    public StateLimit limit()
    {
        return this;
    }

    @Override
    public DirectBuffer authorize(
        final Caller caller,
        final DirectBuffer request,
        final int offset,
        final int length,
        final Consumer<String> refusals)
    {
        final String text = request.getStringWithoutLengthAscii(offset, length);
        if (text.startsWith(POISON))
        {
            throw new IllegalArgumentException("cannot parse " + text);
        }
        return text.startsWith(caller.prefix()) && (caller.mayRead() || !text.contains("get")) ? request : null;
    }

    @Override
    public void onStart(final int memberId, final long heapBytes)
    {
        // The state takes no heap to speak of.
    }

    @Override
    public DirectBuffer refusalOf(final DirectBuffer buffer, final int offset, final int length)
    {
        return null;
    }

    @Override
    public byte[] ownCommand()
    {
        return null;
    }

    @Override
    public String alarm()
    {
        return null;
    }
}
