// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.ReplicatedStateMachine;

/**
 * Counts commands, whatever they say. The answer to each, and to queries, is their number. A query may have a
 * number, and is answered when there are more.
 */
final class Counter implements ReplicatedStateMachine
{
    private final UnsafeBuffer answer = new UnsafeBuffer(new byte[Long.BYTES]);
    private long count;

    static byte[] more(final long than)
    {
        final UnsafeBuffer question = new UnsafeBuffer(new byte[Long.BYTES]);
        question.putLong(0, than);
        return question.byteArray();
    }

    static long number(final byte[] answer)
    {
        return new UnsafeBuffer(answer).getLong(0);
    }

    @Override
    public void onCommand(final Command command, final Reply reply)
    {
        count++;
        reply(reply);
    }

    @Override
    public void onQuery(final Query query, final Reply reply)
    {
        final boolean isNews = query.length() != Long.BYTES || query.buffer().getLong(query.offset()) < count;
        if (isNews || !query.waitForChange())
        {
            reply(reply);
        }
    }

    private void reply(final Reply reply)
    {
        answer.putLong(0, count);
        reply.reply(answer, 0, Long.BYTES);
    }

    @Override
    public long digest()
    {
        return count;
    }

    @Override
    public Snapshot snapshot()
    {
        final UnsafeBuffer copy = new UnsafeBuffer(new byte[Long.BYTES]);
        copy.putLong(0, Long.reverseBytes(count));
        return out -> out.write(copy.byteArray());
    }

    @Override
    public void restore(final InputStream in) throws IOException
    {
        count = new DataInputStream(in).readLong();
    }
}
