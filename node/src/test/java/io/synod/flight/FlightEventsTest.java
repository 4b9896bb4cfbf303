// SPDX-License-Identifier: Apache-2.0
package io.synod.flight;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.node.SynodNode;
import io.synod.runtime.FlightEvents;
import io.synod.testkit.LoopbackPorts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What a recording has of a member. */
@Tag("slow")
final class FlightEventsTest
{
    @Test
    void aRecordingHasWhatHappenedToAMember(@TempDir final Path directory) throws IOException, InterruptedException
    {
        final Path file = directory.resolve("member.jfr");
        try (Recording recording = new Recording())
        {
            recording.start();
            final String members = "0=127.0.0.1:" + LoopbackPorts.find(1)[0];
            try (SynodNode node = SynodNode.builder(0, members, directory.resolve("0")).start())
            {
                assertTrue(node.awaitLeader(Duration.ofSeconds(30)));
            }
            FlightEvents.forced(FlightEvents.SLOW_FORCE_NS - 1);
            FlightEvents.forced(FlightEvents.SLOW_FORCE_NS);
            FlightEvents.stalled("a force does not return");
            FlightEvents.snapshot(() -> FlightEvents.stalled("and does not return again"));
            recording.stop();
            recording.dump(file);
        }
        final List<RecordedEvent> events = RecordingFile.readAllEvents(file).stream()
            .filter(event -> event.getEventType().getName().startsWith("synod.")).toList();
        assertTrue(events.stream().anyMatch(event -> "synod.LeaderChange".equals(event.getEventType().getName()) &&
            event.getString("what").startsWith("this member leads, ballot ")), events.toString());
        assertTrue(events.stream().anyMatch(event -> "synod.SlowForce".equals(event.getEventType().getName()) &&
            event.getDuration("took").toNanos() == FlightEvents.SLOW_FORCE_NS), events.toString());
        assertEquals(List.of(2L, 1L), Stream.of("synod.Stall", "synod.Snapshot").map(name ->
            // The member's own threads may report a real stall.
            events.stream().filter(event -> name.equals(event.getEventType().getName()) &&
            Thread.currentThread().getName().equals(event.getThread().getJavaName())).count()).toList());
    }
}
