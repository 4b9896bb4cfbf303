// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.cost;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.synod.bench.load.RunFailure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

final class TracepointsTest
{
    private static final String OUTPUT = "Events enabled\n" +
        Stream.of(10, 20, 3, 4, 100, 1, 0, 1, 0, 0, 2, 0, 0, 3, 1, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, "<not counted>")
            .map(hits -> hits + ",,some:event,1851616,100.00,,\n").collect(Collectors.joining());

    private final Tracepoints tracepoints = new Tracepoints("amd64", "dev != 0");

    @Test
    void datagramsAndSectorsAreAddedUpFromTheirBits()
    {
        assertEquals(List.of(10.0, 20.0, 3.0, 4.0, 169.0, 5 * 4096.0),
            Stream.of(Count.CALLS, Count.POLLS, Count.FSYNCS, Count.WAKE_UPS, Count.DATAGRAMS, Count.DISK_BYTES)
                .map(tracepoints.parse(OUTPUT)::get).toList());
    }

    @Test
    void aMissingEventIsNeverTakenForZero()
    {
        assertThrows(RunFailure.class, () -> tracepoints.parse(OUTPUT.replace("not counted", "not supported")));
        for (int length = 0; length < OUTPUT.lastIndexOf(':'); length++)
        {
            final String cut = OUTPUT.substring(0, length);
            assertThrows(RunFailure.class, () -> tracepoints.parse(cut));
        }
    }
}
