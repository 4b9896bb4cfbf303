// SPDX-License-Identifier: Apache-2.0
package io.synod.diagnosis;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.synod.node.ClusterAdmin;
import io.synod.transport.aeron.MemberAddress;
import io.synod.transport.client.MachineVersion;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.client.VersionDetails;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Which hashes show that members define version 2 differently. */
final class VersionDiagnosisTest
{
    private static final int PENDING = 1;
    private static final int ACTIVE = 2;
    private static final Hashes SERVICE = new Hashes(1, 1, 1);

    private record Hashes(long schema, long detail, long service)
    {
    }

    @Test
    void aServiceWithOtherCodeIsNamedWhileItKeepsAVersionFromBeingActivated()
    {
        assertSecondIsNamed(symptoms(PENDING, SERVICE, new Hashes(1, 1, 2)));
        assertEquals(List.of(), symptoms(ACTIVE, SERVICE, new Hashes(1, 1, 2)));
    }

    @Test
    void theHashOfAServiceReplacesTheOthers()
    {
        assertEquals(List.of(), symptoms(PENDING, SERVICE, new Hashes(2, 2, 1)));
        assertEquals(List.of(), symptoms(ACTIVE, SERVICE, new Hashes(2, 2, 1)));
    }

    @Test
    void theOtherHashesCountIfAMemberReportsNoneForAService()
    {
        assertEquals(List.of(), symptoms(PENDING, SERVICE, new Hashes(1, 1, 0)));
        assertSecondIsNamed(symptoms(PENDING, SERVICE, new Hashes(1, 2, 0)));
        assertEquals(List.of(), symptoms(ACTIVE, SERVICE, new Hashes(1, 2, 0)));
        assertSecondIsNamed(symptoms(ACTIVE, SERVICE, new Hashes(2, 1, 0)));
    }

    private static void assertSecondIsNamed(final List<Symptom> symptoms)
    {
        assertTrue(symptoms.toString().contains("is defined differently on member 1 "), symptoms.toString());
    }

    private static List<Symptom> symptoms(final int active, final Hashes... members)
    {
        final List<Symptom> symptoms = new ArrayList<>();
        new VersionDiagnosis(IntStream.range(0, members.length).mapToObj(id ->
        {
            final MemberStatus status = new MemberStatus();
            IntStream.range(0, members.length)
                .forEach(peer -> status.peers.add(new MemberStatus.Peer(peer, true, 0, 0, 0, 0)));
            final MachineVersion version = new MachineVersion("", "", 2, active, members[id].schema(), true);
            status.versions.add(version);
            status.versionDetails(Map.of(version, new VersionDetails(members[id].detail(), members[id].service(), 1)));
            return new ClusterAdmin.Answer(new MemberAddress(id, "127.0.0.1", 20_000 + id), null, status);
        }).toList()).diagnose(symptoms);
        return symptoms;
    }
}
