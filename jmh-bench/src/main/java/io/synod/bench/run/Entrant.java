// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.io.IOException;
import java.util.Optional;

import org.agrona.CloseHelper;

/**
 * One system in a comparison of loads. It keeps its cluster warm from turn to turn, and starts a new one after a turn
 * that has failed, lost commands or disturbed members.
 */
final class Entrant implements AutoCloseable
{
    final Build build;
    private final Launcher launcher;
    private final int clients;
    private final ClusterRun.Limits limits;
    /** Null while there is none. */
    private Cluster cluster;
    private ClusterRun run;

    interface Launcher
    {
        Cluster launch() throws IOException;
    }

    Entrant(final Build build, final Launcher launcher, final int clients, final ClusterRun.Limits limits)
    {
        this.build = build;
        this.launcher = launcher;
        this.clients = clients;
        this.limits = limits;
    }

    /** Prepares the turns of a case, unless each of them needs a new cluster anyway. */
    void warmUp(final Case row) throws IOException
    {
        if (!row.disturbsMembers())
        {
            wake();
            if (!run.warmUp(row))
            {
                close();
            }
        }
    }

    Result turn(final Case row, final int round) throws IOException
    {
        final boolean isWarm = cluster != null;
        wake();
        final Result result = isWarm ? run.turn(row, round) : run.measure(row, round);
        if (row.disturbsMembers() || result.clients().neverAcked() > 0)
        {
            close();
        }
        return result;
    }

    private void wake() throws IOException
    {
        if (cluster == null)
        {
            cluster = launcher.launch();
            run = new ClusterRun(cluster, clients, limits);
        }
        cluster.rest.end();
    }

    /** Nothing while there is no cluster. */
    Optional<Rest> rest()
    {
        return Optional.ofNullable(cluster).map(running -> running.rest);
    }

    /** Stops the cluster after a failure, and keeps the output of its processes. */
    void abandon()
    {
        CloseHelper.close(cluster);
        cluster = null;
    }

    @Override
    public void close()
    {
        if (cluster != null)
        {
            cluster.close();
            cluster.deleteFiles();
            cluster = null;
        }
    }
}
