// SPDX-License-Identifier: Apache-2.0
package io.synod.logs;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.synod.clock.ClusterClock;
import io.synod.member.Member;
import io.synod.spi.ReplicaHost;
import io.synod.support.FileTrees;

/** The {@link ReplicaHost} of a named log's replica. */
final class NamedHost implements ReplicaHost
{
    private final NamedReplica replica;
    private final Path scratch;
    private final ClusterClock clock;
    private final List<Runnable> optionListeners = new CopyOnWriteArrayList<>();
    private volatile boolean isScratchUsed;
    private volatile Object shared;
    private volatile String alarm;
    private volatile boolean isStateDamaged;

    NamedHost(final NamedReplica replica, final Path directory, final ClusterClock clock)
    {
        this.replica = replica;
        scratch = directory.resolve(Member.SCRATCH);
        this.clock = clock;
    }

    @Override
    public Path scratchDirectory()
    {
        isScratchUsed = true;
        return scratch;
    }

    /** Call this while the state machine is not running. A file that resists costs only disk space. */
    void deleteScratch()
    {
        if (isScratchUsed)
        {
            FileTrees.tryDelete(scratch);
        }
    }

    @Override
    public long timeNs()
    {
        return clock.checkedTimeNs();
    }

    /** The member exists by the time that the state machine gets its first call. */
    @Override
    public void renewSnapshot()
    {
        replica.member().renewSnapshot();
        replica.wake();
    }

    @Override
    public void truncateThrough(final long sequence)
    {
        replica.member().truncateThrough(sequence);
        replica.wake();
    }

    @Override
    public void eraseThrough(final long sequence)
    {
        replica.member().eraseThrough(sequence);
        replica.wake();
    }

    @Override
    public void onOptionsChanged(final Runnable action)
    {
        optionListeners.add(action);
    }

    void onAltered()
    {
        optionListeners.forEach(Runnable::run);
    }

    @Override
    public void alarm(final String cause)
    {
        alarm = cause;
    }

    /** Null if there is none. */
    String alarm()
    {
        return alarm;
    }

    @Override
    public void onDamagedState()
    {
        isStateDamaged = true;
    }

    /** Snapshots have hard links to the files in the scratch directory, so their damage is that of the state. */
    void onDamagedSnapshot()
    {
        if (isScratchUsed)
        {
            onDamagedState();
        }
    }

    boolean isStateDamaged()
    {
        return isStateDamaged;
    }

    @Override
    public void share(final Object view)
    {
        shared = view;
    }

    /** Null if the state machine shares nothing. */
    Object shared()
    {
        return shared;
    }

    @Override
    public void report(final Throwable error)
    {
        replica.report(error);
    }
}
