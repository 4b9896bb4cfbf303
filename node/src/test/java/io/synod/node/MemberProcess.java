// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

import org.agrona.concurrent.status.CountersReader;

import io.synod.process.MetricsFile;
import io.synod.testkit.JavaProcess;

/** A member's process, with its output and its counters. Its errors go to this process's. */
final class MemberProcess extends JavaProcess
{
    private final Path directory;
    private BufferedReader lines;
    private boolean isSeated;
    private CountersReader counters;

    MemberProcess(final Path directory)
    {
        super("the member in " + directory, null);
        this.directory = directory;
    }

    @Override
    public void start(final ProcessBuilder builder)
    {
        closeCounters();
        isSeated = false;
        super.start(builder.redirectError(ProcessBuilder.Redirect.INHERIT));
        lines = process().inputReader(StandardCharsets.US_ASCII);
    }

    /** Whether it has reported that it takes part in the cluster. Fails if it has exited. */
    boolean isSeated()
    {
        try
        {
            while (!isSeated && lines.ready())
            {
                isSeated = NodeChild.SEATED.equals(lines.readLine());
            }
            if (!isAlive())
            {
                throw new AssertionError(toString());
            }
            return isSeated;
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Reads a counter. Each start creates a new file of counters. */
    long counter(final String name)
    {
        try
        {
            if (counters == null)
            {
                final MetricsFile file = MetricsFile.open(directory);
                counters = new CountersReader(file.countersMetadata(), file.countersValues());
            }
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        final long[] value = { Long.MIN_VALUE };
        counters.forEach((counterId, typeId, keyBuffer, label) ->
        {
            if (label.startsWith(name))
            {
                value[0] = counters.getCounterValue(counterId);
            }
        });
        return value[0];
    }

    void closeCounters()
    {
        counters = null;
    }
}
