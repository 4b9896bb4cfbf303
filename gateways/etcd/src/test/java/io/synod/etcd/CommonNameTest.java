// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.util.HexFormat;

import javax.security.auth.x500.X500Principal;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.junit.jupiter.api.Assertions.assertEquals;

final class CommonNameTest
{
    /** In this notation the last name of the certificate comes first. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"CN=alice|alice", "CN=alice,CN=root|alice", "O=corp,CN=alice,CN=root|alice",
        "O=a+CN=alice,CN=root|alice", "CN=root+CN=alice|alice", "CN=zo\u00eb|zo\u00eb", "O=CN\\=root|''",
        "CN=#040101,CN=root|''", "''|''"})
    void theLastCommonNameCounts(final String subject, final String expected)
    {
        assertEquals(expected, CommonName.of(new X500Principal(subject)));
    }

    @Test
    void longAndWideNamesAreRead()
    {
        assertEquals("a", CommonName.of(new X500Principal("CN=a,O=" + "o".repeat(300))));
        assertEquals("ab",
            CommonName.of(new X500Principal(HexFormat.of().parseHex("300f310d300b06035504031e0400610062"))));
    }
}
