// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.harness;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

import io.synod.bench.cost.Device;
import io.synod.bench.load.Child;
import io.synod.bench.load.MemberMain;
import io.synod.bench.pause.CpuTime;
import io.synod.testkit.JavaProcess;

import static io.synod.bench.run.harness.Text.format;

/** Keeps a warm cluster off the CPUs and the disk while other systems have their turns. */
public final class Rest
{
    private static final Pattern NEVER_SLEEPS = Pattern.compile("(?i)idleMode=(yield|spin)");
    /** A journal takes this long to notice that a load has ended. */
    private static final Duration JOURNAL_DELAY = Duration.ofSeconds(1);
    private static final Duration DISK_SAMPLE = Duration.ofMillis(150);
    private static final int MAX_DISK_SAMPLES = 30;
    private static final int QUIET_BYTES = 1 << 20;

    private final Cluster cluster;
    /** Whether the processes get SIGSTOP, because nothing else keeps Synod's members from polling in this mode. */
    private final boolean suspends;
    private boolean isResting;
    private long beganNs;
    private long cpuBeforeNs;
    private long restedNs;
    private long usedNs;

    /** The settings are the text of {@link io.synod.bench.system.Contender#settings}. */
    Rest(final Cluster cluster, final String settings)
    {
        this.cluster = cluster;
        suspends = NEVER_SLEEPS.matcher(settings).find();
    }

    /** After a heavy load, Synod finishes its next segments. Waits for that, or it would slow another's fsyncs. */
    public void awaitJournals() throws IOException
    {
        if (CpuTime.isAvailable())
        {
            final Device device = Device.of(cluster.setup.directory());
            cluster.members.get(0).letRun(JOURNAL_DELAY);
            double written = QUIET_BYTES;
            for (int i = 0; i < MAX_DISK_SAMPLES && written >= QUIET_BYTES; i++)
            {
                final double before = device.writtenBytes();
                JavaProcess.isDone("sync");
                cluster.members.get(0).letRun(DISK_SAMPLE);
                written = device.writtenBytes() - before;
            }
        }
    }

    /** The clients must be between loads. */
    public void begin()
    {
        if (suspends)
        {
            cluster.processes().forEach(Child::pause);
        }
        else
        {
            cluster.members.forEach(member -> member.ask(MemberMain.REST));
        }
        // Otherwise the kernel would write this system's data in the turn of another.
        JavaProcess.isDone("sync");
        isResting = true;
        beganNs = System.nanoTime();
        cpuBeforeNs = cpuNs();
    }

    /** Does nothing unless the cluster rests. */
    public void end()
    {
        if (isResting)
        {
            isResting = false;
            restedNs += System.nanoTime() - beganNs;
            usedNs += cpuNs() - cpuBeforeNs;
            resume();
            cluster.members.forEach(member -> member.ask(MemberMain.LEADS));
        }
    }

    /** Lets suspended processes continue, which they must before they can shut down. */
    void resume()
    {
        cluster.processes().filter(each -> each.isPaused() && each.isAlive()).forEach(Child::resume);
    }

    /** Whether the members may have to reconnect after a rest. */
    public boolean isDisruptive()
    {
        return suspends && restedNs > 0;
    }

    private long cpuNs()
    {
        return cluster.processes().mapToLong(Child::cpuNs).sum();
    }

    /** How much the cluster has disturbed the others; nothing if it has not rested. */
    public Optional<String> describe()
    {
        return restedNs == 0 ? Optional.empty() : Optional.of(
            format("%s used %.0f%% of a core between its turns", cluster.spec.contender(), 100.0 * usedNs / restedNs));
    }
}
