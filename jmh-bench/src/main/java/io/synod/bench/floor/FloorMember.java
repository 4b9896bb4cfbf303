// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.floor;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;

import org.agrona.CloseHelper;

import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.Member;
import io.synod.support.Daemon;

/**
 * A member of the {@link Floor} benchmark. The leader forwards each command, and responds once a majority has voted.
 * Every member stores a command before it votes. As in Synod, the leader syncs on a second thread.
 */
final class FloorMember implements Member
{
    static final int LEADER = 0;

    private static final int FILE_LENGTH = 16 << 20;
    private static final int ZEROS_LENGTH = 64 << 10;

    private final ClusterSetup setup;
    private final int memberId;
    private final FloorSocket socket;
    private final FileChannel file;
    private final ByteBuffer bytes = ByteBuffer.allocateDirect(ZEROS_LENGTH);
    private final Semaphore written = new Semaphore(0);
    private volatile long writtenNumber = -1;
    private volatile boolean isClosed;
    private int position;

    FloorMember(final ClusterSetup setup, final int memberId) throws IOException
    {
        this.setup = setup;
        this.memberId = memberId;
        file = FileChannel.open(Files.createDirectories(setup.directoryOf(memberId)).resolve("log"),
            StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        while (file.position() < FILE_LENGTH)
        {
            file.write(bytes.clear());
        }
        file.force(true);
        socket = new FloorSocket(setup, memberId);
        if (isLeader())
        {
            startThread("floor-syncer", this::syncOnLeader);
        }
        startThread("floor-member", isLeader() ? this::lead : this::follow);
    }

    private void startThread(final String name, final Callable<Void> loop)
    {
        Daemon.start(name, () ->
        {
            try
            {
                loop.call();
            }
            catch (final Exception ex)
            {
                if (!isClosed)
                {
                    throw new IllegalStateException(ex);
                }
            }
        });
    }

    private Void lead() throws IOException
    {
        int votes = 0;
        while (!isClosed)
        {
            socket.receive();
            if (socket.kind() == FloorSocket.COMMAND)
            {
                for (int follower = 1; follower < setup.members(); follower++)
                {
                    socket.send(follower, FloorSocket.COMMAND, socket.number(), socket.bodyLength());
                }
                write();
                votes = 0;
                if (setup.isForced())
                {
                    written.release();
                    continue;
                }
            }
            // Without fsync, the leader's write is its vote.
            if (socket.number() == writtenNumber && ++votes == setup.members() / 2 + 1)
            {
                socket.send(setup.members(), FloorSocket.VOTE, writtenNumber, 0);
            }
        }
        return null;
    }

    private Void syncOnLeader() throws IOException, InterruptedException
    {
        long votedNumber = -1;
        while (!isClosed)
        {
            written.acquire();
            final long number = writtenNumber;
            if (number > votedNumber)
            {
                votedNumber = number;
                syncAndVote(number);
            }
        }
        return null;
    }

    /** Runs a follower. One fsync covers all waiting commands, so that a follower that falls behind can catch up. */
    private Void follow() throws IOException
    {
        while (!isClosed)
        {
            socket.receive();
            do
            {
                write();
            }
            while (socket.tryReceive());
            syncAndVote(writtenNumber);
        }
        return null;
    }

    private void write() throws IOException
    {
        final int length = socket.bodyLength();
        position = position + length > FILE_LENGTH ? 0 : position;
        position += file.write(bytes.clear().limit(length), position);
        writtenNumber = socket.number();
    }

    private void syncAndVote(final long number) throws IOException
    {
        if (setup.isForced())
        {
            file.force(false);
        }
        socket.send(LEADER, FloorSocket.VOTE, number, 0);
    }

    @Override
    public boolean isLeader()
    {
        return memberId == LEADER;
    }

    @Override
    public void close()
    {
        isClosed = true;
        written.release();
        CloseHelper.closeAll(socket, file);
    }
}
