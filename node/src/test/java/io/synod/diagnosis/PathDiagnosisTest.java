// SPDX-License-Identifier: Apache-2.0
package io.synod.diagnosis;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;

import io.synod.node.ClusterAdmin.Answer;
import io.synod.node.ClusterAdmin.Reach;
import io.synod.transport.aeron.MemberAddress;
import io.synod.transport.client.LinkStatus;
import io.synod.transport.client.MemberStatus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class PathDiagnosisTest
{
    private static final long ROUND_TRIP_NS = 80_000_000;
    private static final int LINUX_DEFAULT_BUFFER = 212_992;

    /** Member 0 sends to member 1. */
    private static List<MemberAnswer> cluster(final long sent, final long resent, final int mtu, final int buffer)
    {
        return List.of(
            answer(0, new LinkStatus(1, ROUND_TRIP_NS, 12_000, sent, resent, mtu, 0, 0)),
            answer(1, new LinkStatus(0, ROUND_TRIP_NS, 0, 0, 0, 0, buffer, LinkStatus.NO_OFFLOAD)));
    }

    private static Answer answer(final int memberId, final LinkStatus link)
    {
        final MemberStatus status = new MemberStatus();
        status.links.add(link);
        return new Answer(new MemberAddress(memberId, "127.0.0.1", 20110 + memberId), Reach.ANSWERED, status);
    }

    private static List<Symptom> look(final List<MemberAnswer> before, final List<MemberAnswer> now)
    {
        final List<Symptom> symptoms = new ArrayList<>();
        new PathDiagnosis(before, now, symptoms).diagnose();
        return symptoms;
    }

    private static String table(final List<MemberAnswer> answers)
    {
        final StringWriter text = new StringWriter();
        LinkFormat.print(new PrintWriter(text, true), answers);
        return text.toString().replaceAll(" +", " ");
    }

    @Test
    void distanceAndEarlierLossAreNoProblem()
    {
        assertEquals(List.of(), look(cluster(1_000_000, 500_000, 0, 0), cluster(2_000_000, 510_000, 0, 0)));
    }

    @Test
    void heavyLossNamesTheReceiveBufferOnlyIfThatIsLimited()
    {
        final Symptom loss = look(cluster(0, 0, 0, 0), cluster(1_000_000, 200_000, 0, 0)).get(0);
        assertEquals("20 % of the bytes from member 0 to member 1 are retransmissions", loss.found());
        assertFalse(loss.remedy().contains("rmem_max"), loss.remedy());

        final Symptom limited = look(cluster(0, 0, 0, 0), cluster(1_000_000, 200_000, 0, LINUX_DEFAULT_BUFFER)).get(0);
        assertTrue(limited.remedy().startsWith("raise net.core.rmem_max on the machine of member 1"), limited.remedy());
    }

    @Test
    void aSmallMtuIsNamedWithItsOption()
    {
        final Symptom symptom = look(cluster(0, 0, 0, 0), cluster(0, 0, 1152, 0)).get(0);
        assertEquals("the path from member 0 to member 1 drops long datagrams", symptom.found());
        assertTrue(symptom.remedy().startsWith("set transport.mtuLength=1152"), symptom.remedy());
    }

    @Test
    void theTableHasEachDirectionAndNotesALimitedBuffer()
    {
        final String plain = table(cluster(1 << 20, 1 << 10, 0, 0));
        assertTrue(plain.contains("0 -> 1 80.0 ms 1.2 % 1.0 MiB 1.0 KiB") && plain.contains("1 -> 0"), plain);
        assertFalse(plain.contains("rmem_max"), plain);
        assertTrue(table(cluster(0, 0, 0, LINUX_DEFAULT_BUFFER)).contains("rmem_max on the machine of member 1"));
    }
}
