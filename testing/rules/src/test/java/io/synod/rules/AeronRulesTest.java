// SPDX-License-Identifier: Apache-2.0
package io.synod.rules;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.junit.jupiter.api.Assertions.assertEquals;

class AeronRulesTest
{
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "1 | node/src/main      | runtime          | import io.aeron.driver.MediaDriver;",
        "1 | node/src/main      | runtime          | import io.aeron.Aeron;",
        "1 | transport/src/main | transport.aeron  | import static io.aeron.driver.Configuration.mtuLength;",
        "1 | transport/src/main | transport.aeron  | Class.forName(\"io.aeron.LogBuffersFactory\");",
        "1 | transport/src/main | transport.aeron  | io.aeron.Aeron.class.getDeclaredField(name);",
        "1 | jmh-bench/src/main | bench            | import io.aeron.driver.media.UdpChannel;",
        "0 | jmh-bench/src/main | bench            | import io.aeron.driver.MediaDriver;",
        "0 | transport/src/main | transport.driver | io.aeron.driver.Sender.class.getDeclaredField(name);",
        "0 | transport/src/main | transport.aeron  | import io.aeron.Aeron; // not io.aeron.driver.Sender",
        "0 | node/src/main      | runtime          | String.class.getMethods();",
        "0 | node/src/test      | node             | import io.aeron.driver.MediaDriver;"})
    void onlyTheDriverPackageUsesAeronsInternals(
        final int findings, final String sources, final String packageName, final String line)
    {
        final SourceFile file =
            SourceFile.of(sources + "/java/Some.java", "package io.synod." + packageName + ";\n" + line + "\n");

        assertEquals(findings, AeronRules.check(file).size());
    }
}
