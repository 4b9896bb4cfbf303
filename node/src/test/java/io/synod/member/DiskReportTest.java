// SPDX-License-Identifier: Apache-2.0
package io.synod.member;

import java.util.List;

import org.junit.jupiter.api.Test;

import io.synod.environment.NodeEnvironment;
import io.synod.member.metrics.MemberMetrics;
import io.synod.member.metrics.Metric;
import io.synod.transport.client.NamedLogsStatus;
import io.synod.transport.client.TruncationBlocker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What a member says of a disk with little room. */
final class DiskReportTest
{
    @Test
    void advisesRetentionOptionsOnlyIfTheMainLogFillsTheDisk()
    {
        final MemberMetrics metrics = MemberMetrics.unshared(NodeEnvironment.SYSTEM);
        metrics.set(Metric.LOG_HOLD, TruncationBlocker.WHOLE_LOG.ordinal());
        metrics.namedLogs(new NamedLogsStatus(1, 0, 1, 1, 0, 0, 0, 900 << 20, List.of()));

        assertTrue(DiskReport.advice(metrics, 1 << 20, false).matches("; named logs take 900 MiB: .*topic alter.*"));
        assertEquals("; " + TruncationBlocker.WHOLE_LOG.reason(), DiskReport.advice(metrics, 1 << 30, false));
    }

    @Test
    void saysWhyNothingOfTheLogIsRemovedOrWhenItWillBe()
    {
        assertEquals(
            "; " + TruncationBlocker.OPTIONS.reason(), DiskReport.truncationAdvice(TruncationBlocker.OPTIONS, true));
        assertEquals("; old log segments are deleted when there is no space for the next one",
            DiskReport.truncationAdvice(TruncationBlocker.NOTHING, true));
        assertEquals("", DiskReport.truncationAdvice(TruncationBlocker.NOTHING, false), "nobody knows yet");
    }
}
