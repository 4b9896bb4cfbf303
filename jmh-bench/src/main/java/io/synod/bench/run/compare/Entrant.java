// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.compare;

import java.io.IOException;
import java.util.Optional;

import org.agrona.CloseHelper;

import io.synod.bench.load.RunFailure;
import io.synod.bench.run.harness.Build;
import io.synod.bench.run.harness.Cluster;
import io.synod.bench.run.harness.Rest;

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
    /** The window for the turns of the last case that was warmed up. */
    private int window;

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
        window = row.load().window();
        if (!row.disturbsMembers())
        {
            wake();
            if (!run.warmUp(row))
            {
                close();
            }
            else if (!row.windows().isEmpty())
            {
                window = BestWindow.of(row.windows(), each -> trial(row.at(each, BestWindow.SECONDS)));
            }
        }
    }

    private double trial(final Case row)
    {
        final Result result = run.turn(row, 0);
        if (result.clients().neverAcked() > 0)
        {
            throw new RunFailure(build.name() + " has not acknowledged all commands of " + row.describe());
        }
        return result.rate();
    }

    Result turn(final Case row, final int round) throws IOException
    {
        final boolean isWarm = cluster != null;
        wake();
        final Case chosen = row.at(window, row.load().seconds());
        final Result result = (isWarm ? run.turn(chosen, round) : run.measure(chosen, round)).in(row);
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
