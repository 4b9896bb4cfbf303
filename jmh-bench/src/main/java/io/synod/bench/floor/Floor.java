// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.floor;

import java.io.IOException;

import org.agrona.DirectBuffer;

import io.synod.bench.system.Client;
import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.Contender;
import io.synod.bench.system.Member;

/**
 * A minimal replicated system that shows the lower bound for the latency of one command in flight. It has no elections,
 * checksums or retransmission.
 */
public final class Floor implements Contender
{
    public static final String NAME = "floor";

    @Override
    public String name()
    {
        return NAME;
    }

    @Override
    public boolean survivesItsLeader()
    {
        return false;
    }

    @Override
    public boolean takesOneAtATime()
    {
        return true;
    }

    @Override
    public String settings(final ClusterSetup setup)
    {
        return "plain UDP sockets; each member writes to a preallocated file" +
            (setup.isForced() ? " and calls fdatasync" : "") + "; threads yield 16 times before they block";
    }

    @Override
    public Member startMember(final ClusterSetup setup, final int memberId) throws IOException
    {
        return new FloorMember(setup, memberId);
    }

    @Override
    public Client connect(final ClusterSetup setup) throws IOException
    {
        return new FloorClient(new FloorSocket(setup, setup.members()));
    }

    private static final class FloorClient implements Client
    {
        private final FloorSocket socket;
        private boolean isInFlight;

        FloorClient(final FloorSocket socket)
        {
            this.socket = socket;
        }

        @Override
        public boolean offer(final long number, final DirectBuffer command, final int length)
        {
            if (isInFlight)
            {
                return false;
            }
            isInFlight = true;
            socket.send(FloorMember.LEADER, FloorSocket.COMMAND, number, length);
            return true;
        }

        @Override
        public int poll(final Acks acks)
        {
            if (!socket.tryReceive())
            {
                return 0;
            }
            isInFlight = false;
            acks.onAck(socket.number());
            return 1;
        }

        @Override
        public void close()
        {
            socket.close();
        }
    }
}
