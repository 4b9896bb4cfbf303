// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.workloads;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The events that the application reports on its standard output. Each is one line of tab-separated fields: the event's
 * name, the time, and the fields listed in the constant's comment.
 */
public enum Event
{
    /** Consumer, stream, guarantee. */
    EXPECT,
    /** The logs of a Kafka producer. */
    RESENDS,
    /** Stream, id, log. */
    SENT,
    /** The components of each {@code Write}. */
    TRANSACTION,
    /** Stream, id. */
    ACKNOWLEDGED,
    /** Stream, id. */
    REFUSED,
    /** Consumer, ids separated by commas. */
    DELIVERED,
    /** Consumer, ids separated by commas. Its transaction begins. */
    HANDLING,
    /** Consumer, ids separated by commas. It has read them from the current state. */
    LISTED,
    /** Consumer, log. */
    STARTED_AT_END,
    /** Consumer, ids separated by commas. The report of a recovery says that it may copy them again. */
    REPEATABLE,
    /** Task, transient failure. */
    RETRIED,
    /** Stream or consumer, the times at which the audit began and ended, ids separated by commas. */
    FOUND,
    /** Description, example. */
    VIOLATION,
    /** Task, reason, message, the logs concerned, separated by commas. The task waits for the order to resume. */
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
