// SPDX-License-Identifier: Apache-2.0
package io.synod.diagnosis;

import java.util.List;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A restart waits exactly if it would stop a log, and starting a member would change that. */
final class RedundancyTest
{
    /** Each set is a bit mask with member 0 on the right. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1     | 1     | 1     | ''
        11    | 11    | 11    | ''
        111   | 111   | 111   | ''
        111   | 111   | 011   | the cluster, because member 2 is down
        111   | 111   | 1011  | the cluster, because member 2 is down
        111   | 111   | 001   | ''
        1111  | 1111  | 0111  | the cluster, because member 3 is down
        11111 | 11111 | 01111 | ''
        11111 | 11111 | 00111 | the cluster, because members 3, 4 are down
        11111 | 00111 | 01111 | ''
        11111 | 11100 | 01111 | named logs, because member 4 is down
        11111 | 00011 | 01111 | ''
        11111 | 11000 | 01111 | ''
        """)
    void oneMoreFailureIsReportedOnlyWhileVotersAreDown(
        final String voters, final String votersOfLog, final String running, final String expected)
    {
        assertEquals(expected, Redundancy.of(setOf(voters), List.of(setOf(votersOfLog)), setOf(running))
            .map(symptom -> symptom.found().replace("one more failure would stop ", "")).orElse(""));
    }

    private static long setOf(final String bits)
    {
        return Long.parseLong(bits, 2);
    }
}
