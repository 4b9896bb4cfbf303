// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.pause;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import org.agrona.collections.LongArrayList;

/** The long gaps between a client's acknowledgements. Its file has a line for each, with start and end. */
public final class GapLog
{
    /** Shorter gaps are normal, and are not recorded. */
    public static final long MIN_NS = 5_000_000L;

    /** Preallocated for more than a long run needs, so that nothing is allocated during the run. */
    private final LongArrayList ends = new LongArrayList(1 << 16, 0);

    /** Keeps the gap between two acknowledgements if it is long. */
    public void add(final long fromNs, final long toNs)
    {
        if (toNs - fromNs >= MIN_NS)
        {
            ends.addLong(fromNs);
            ends.addLong(toNs);
        }
    }

    /** Forgets all gaps. */
    public void clear()
    {
        ends.clear();
    }

    /**
     * Writes the gaps for another process.
     *
     * @throws IOException if the file cannot be written.
     */
    public void write(final Path file) throws IOException
    {
        try (Writer writer = Files.newBufferedWriter(file))
        {
            for (int i = 0; i < ends.size(); i += 2)
            {
                writer.write(ends.getLong(i) + " " + ends.getLong(i + 1) + "\n");
            }
        }
    }

    /** Reads what {@link #write} wrote, in order of time. */
    public static List<Span> read(final Path file) throws IOException
    {
        final List<Span> spans = new ArrayList<>();
        for (final String line : Files.readAllLines(file))
        {
            final int space = line.indexOf(' ');
            spans.add(new Span(Long.parseLong(line.substring(0, space)), Long.parseLong(line.substring(space + 1))));
        }
        return spans;
    }
}
