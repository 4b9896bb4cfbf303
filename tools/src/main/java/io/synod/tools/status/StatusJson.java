// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.status;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;

import com.fasterxml.jackson.core.JsonGenerator;

import io.synod.diagnosis.StatusFormat;
import io.synod.diagnosis.ZoneDiagnosis;
import io.synod.node.ClusterAdmin.Answer;
import io.synod.node.NodeReport;
import io.synod.tools.cli.JsonLines;
import io.synod.transport.client.LogNote;
import io.synod.transport.client.LogStatus;
import io.synod.transport.client.MachineVersion;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.client.NamedLogsStatus;
import io.synod.transport.keys.Keys;

/** Prints the status as JSON, one object per line. */
final class StatusJson
{
    private StatusJson()
    {
    }

    static void print(final PrintWriter out, final List<Answer> answers)
    {
        final long decided = StatusFormat.decidedSequence(answers);
        final Map<Integer, String> zones = ZoneDiagnosis.zones(answers);
        JsonLines.printAll(out, answers, (json, answer) ->
        {
            json.writeNumberField("member", answer.address().memberId());
            json.writeStringField("address", answer.address().endpoint());
            json.writeStringField("reach", answer.reach().name());
            if (zones.containsKey(answer.address().memberId()))
            {
                json.writeStringField("zone", zones.get(answer.address().memberId()));
            }
            if (answer.status() != null)
            {
                json.writeStringField("role", StatusFormat.role(answer));
                write(json, answer.status(), decided);
            }
        });
    }

    private static void write(final JsonGenerator json, final MemberStatus status, final long decided)
        throws IOException
    {
        json.writeStringField("release", status.release);
        json.writeStringField("leaderBallot", StatusFormat.ballot(status.leaderBallot));
        json.writeStringField("promisedBallot", StatusFormat.ballot(status.promisedBallot));
        json.writeNumberField("acceptedThrough", status.acceptedThrough);
        json.writeNumberField("decidedThrough", status.decidedThrough);
        json.writeNumberField("decidedSequence", status.decidedSequence);
        json.writeNumberField("lag", decided - status.decidedSequence);
        json.writeStringField("durability", StatusFormat.durability(status));
        json.writeNumberField("tailPosition", status.tailPosition);
        json.writeNumberField("durablePosition", status.durablePosition);
        json.writeNumberField("sessions", status.sessions);
        json.writeNumberField("connections", status.connections);
        json.writeNumberField("subscriptions", status.subscriptions);
        json.writeNumberField("commands", status.commands);
        json.writeNumberField("campaigns", status.campaigns);
        json.writeNumberField("refusedFrames", status.refusedFrames);
        json.writeNumberField("forces", status.forces);
        json.writeNumberField("backupAgeMs", status.backupAgeMs);
        json.writeNumberField("featureLevel", status.featureLevel);
        json.writeNumberField("faultySlots", status.faultySlots);
        json.writeBooleanField("isJournalFull", status.isJournalFull);
        json.writeBooleanField("hasHole", status.hasHole);
        if (status.keys != null)
        {
            json.writeStringField("keysFingerprint", Keys.fingerprintText(status.keys.fingerprint()));
        }
        JsonLines.writeArray(json, "links", status.links, (item, link) ->
        {
            item.writeNumberField("peer", link.peerId());
            item.writeNumberField("roundTripNs", link.roundTripNs());
            item.writeNumberField("lossRatio", link.lossRatio());
            item.writeNumberField("sentBytes", link.sentBytes());
            item.writeNumberField("retransmittedBytes", link.resentBytes());
            item.writeNumberField("reducedMtuLength", link.reducedMtuLength());
            item.writeNumberField("receiveBufferLimit", link.receiveBufferLimit());
            item.writeNumberField("offloadedBytes", link.offloadedBytes());
        });
        JsonLines.writeArray(json, "alarms", status.alarms, (item, alarm) ->
        {
            item.writeStringField("kind", alarm.kind().name());
            item.writeNumberField("ageMs", alarm.ageMs());
            item.writeStringField("cause", alarm.cause());
        });
        if (!status.versions.isEmpty())
        {
            JsonLines.writeArray(json, "versions", status.versions, StatusJson::write);
        }
        if (status.namedLogs != null)
        {
            write(json, status.namedLogs);
        }
        if (status.log != null)
        {
            write(json, status.log);
        }
    }

    private static void write(final JsonGenerator json, final MachineVersion version) throws IOException
    {
        json.writeStringField("log", version.log());
        json.writeStringField("machine", version.machine());
        json.writeNumberField("supported", version.supported());
        json.writeNumberField("active", version.active());
        json.writeBooleanField("isAutomatic", version.isAutomatic());
    }

    private static void write(final JsonGenerator json, final NamedLogsStatus named) throws IOException
    {
        json.writeObjectFieldStart("namedLogs");
        json.writeNumberField("logs", named.logs());
        json.writeNumberField("moving", named.moving());
        json.writeNumberField("replicas", named.replicas());
        json.writeNumberField("leaders", named.leaders());
        json.writeNumberField("troubled", named.troubled());
        json.writeNumberField("subscriptions", named.subscriptions());
        json.writeNumberField("commands", named.commands());
        json.writeNumberField("bytes", named.bytes());
        JsonLines.writeArray(json, "notes", named.notes(), (item, note) ->
        {
            item.writeStringField("kind", note.kind().name());
            item.writeStringField("log", note.log());
            item.writeStringField("text", note.text());
            JsonLines.writeNumber(item, "value", note.value(), note.kind() == LogNote.Kind.UNKNOWN_LAG);
        });
        json.writeEndObject();
    }

    private static void write(final JsonGenerator json, final LogStatus log) throws IOException
    {
        json.writeNumberField("firstSequence", log.firstSequence());
        json.writeNumberField("snapshotSlot", log.snapshotSlot());
        json.writeNumberField("snapshotSequence", log.snapshotSequence());
        json.writeNumberField("snapshotAgeMs", log.snapshotAgeMs());
        json.writeStringField("snapshotOutcome", StatusFormat.outcome(log.snapshotOutcome().ordinal()));
        json.writeNumberField("missedSnapshots", log.missedSnapshots());
        json.writeNumberField("journalBytes", log.journalBytes());
        json.writeNumberField("snapshotBytes", log.snapshotBytes());
        json.writeNumberField("freeBytes", log.freeBytes());
        json.writeNumberField("diskGrowth", log.growth());
        writeSecondsUntilFull(json, log.secondsUntilFull());
    }

    /** Writes null if the disk is not filling up, or if that is not known. */
    private static void writeSecondsUntilFull(final JsonGenerator json, final long seconds) throws IOException
    {
        JsonLines.writeNumber(json, "secondsUntilFull", seconds, seconds == LogStatus.NEVER);
    }

    static void print(final PrintWriter out, final NodeReport report)
    {
        new JsonLines(out).print(json ->
        {
            json.writeNumberField("member", report.memberId());
            json.writeNumberField("pid", report.pid());
            json.writeBooleanField("isRunning", report.isRunning());
            json.writeStringField("start", report.start().toString());
            for (final var counter : report.counters().entrySet())
            {
                json.writeNumberField(counter.getKey(), counter.getValue());
            }
            writeSecondsUntilFull(
                json, LogStatus.secondsUntilFull(report.counter("freeBytes"), report.counter("diskGrowth")));
            JsonLines.writeArray(json, "distinctErrors", report.errors(), (item, problem) ->
            {
                item.writeNumberField("count", problem.count());
                item.writeStringField("last", problem.last().toString());
                item.writeStringField("headline", problem.headline());
            });
        });
    }
}
