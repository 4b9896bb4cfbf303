// SPDX-License-Identifier: Apache-2.0
package io.synod.diagnosis;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

import io.synod.protocol.MemberSet;
import io.synod.transport.keys.Keys;

/** Compares the credentials of the members. */
record KeyDiagnosis(List<? extends MemberAnswer> answers)
{
    private static final String COPY = "copy the current key file to every member; 'synod keys show FILE' prints " +
        "its fingerprint. Members reload the file within a second, and log the result";

    /** The members that use each key file, by fingerprint. Members that report none are left out. */
    Map<Long, Long> membersByFingerprint()
    {
        final Map<Long, Long> members = new LinkedHashMap<>();
        answers.stream().filter(KeyDiagnosis::hasKeys).forEach(answer -> members.merge(
            answer.status().keys.fingerprint(), MemberSet.of(answer.address().memberId()), (a, b) -> a | b));
        return members;
    }

    void diagnose(final List<Symptom> symptoms)
    {
        final Map<Long, Long> members = membersByFingerprint();
        if (members.size() > 1)
        {
            final StringJoiner found = new StringJoiner("; ", "the members use different key files: ", "");
            members.forEach((fingerprint, ids) ->
                found.add("fingerprint " + Keys.fingerprintText(fingerprint) + " on " + MemberSet.describe(ids)));
            symptoms.add(new Symptom(
                found.toString(),
                "a withdrawn or restricted client keeps its access through a member with an outdated file, and " +
                    "retiring a secret can cut that member off",
                COPY));
        }
        checkOpenness(symptoms);
    }

    /** Since release 2.0.0, a member serves the network without credentials only if its options say so. */
    private void checkOpenness(final List<Symptom> symptoms)
    {
        final List<? extends MemberAnswer> open = answers.stream()
            .filter(answer -> answer.status() != null && !hasKeys(answer) && !answer.address().isLoopback()).toList();
        if (!open.isEmpty() && open.stream().allMatch(answer -> answer.status().release.matches("[01]\\..*")))
        {
            symptoms.add(new Symptom(
                "the cluster serves the network without credentials, and no member has open=true",
                "anyone who can reach a member can read and change all logs, and remove members",
                "follow 'Secure a running cluster' in docs/operating/security.md, or upgrade with open=true"));
        }
    }

    /** Explains a member's silence if its peers report that they lack its secret. Otherwise returns null. */
    Symptom ofSilent(final MemberAnswer silent, final String who)
    {
        final int silentId = silent.address().memberId();
        final long witnesses = answers.stream().filter(KeyDiagnosis::hasKeys)
            .filter(answer -> MemberSet.contains(answer.status().keys.unknownSecretPeers(), silentId))
            .mapToLong(answer -> MemberSet.of(answer.address().memberId())).reduce(MemberSet.EMPTY, (a, b) -> a | b);
        return witnesses == MemberSet.EMPTY ? null : new Symptom(
            who + " does not respond, and its host uses a secret that is not in the key file of " +
                MemberSet.describe(witnesses),
            "one side has missed a new secret or has the wrong key file, so they reject each other's datagrams",
            COPY);
    }

    private static boolean hasKeys(final MemberAnswer answer)
    {
        return answer.status() != null && answer.status().keys != null;
    }
}
