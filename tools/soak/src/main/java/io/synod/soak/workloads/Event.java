// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.workloads;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;

/** What the application reports. A line has the event, the time, and the fields named here, separated by tabs. */
public enum Event
{
    /** Consumer, stream, guarantee. */
    EXPECT,
    /** Stream, id, log. */
    SENT,
    /** Stream, id. */
    ACKNOWLEDGED,
    /** Stream, id. */
    REFUSED,
    /** Consumer, ids separated by commas. */
    DELIVERED,
    /** Stream or consumer, the time at which the audit began, ids separated by commas. */
    FOUND,
    /** Description, example. */
    VIOLATION,
    /** Task, reason, message. The task waits for the order to resume. */
    STOPPED,
    /** The failure of an order, or an empty field. */
    DONE;

    /** The standard output. It is unbuffered, so that a killed process has reported everything that it did. */
    private static final PrintStream PIPE = new PrintStream(new FileOutputStream(FileDescriptor.out), false, UTF_8);

    void report(final Object... fields)
    {
        final byte[] line = Stream.of(fields).map(field -> field.toString().replace('\t', ' ').replace('\n', ' '))
            .collect(Collectors.joining("\t", name() + "\t" + System.nanoTime() + "\t", "\n")).getBytes(UTF_8);
        PIPE.write(line, 0, line.length);
    }
}
