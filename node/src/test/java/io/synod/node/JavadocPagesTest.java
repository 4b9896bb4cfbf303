// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import org.junit.jupiter.api.Test;

import io.synod.testkit.ApiSources;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Internal types have no Javadoc page, so the API of this module and the modules below it must not need them. */
class JavadocPagesTest
{
    @Test
    void noApiSignatureNeedsAnInternalType() throws Exception
    {
        assertEquals("", ApiSources.leaks("../api", "../paxos-core", "../log-store", "../transport-aeron", "."),
            "add the type to synod.publicSources in its module's pom.xml, or mark the method @Internal");
    }
}
