// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import org.junit.jupiter.api.Test;

import io.synod.testkit.ApiSources;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ApiSignaturesTest
{
    @Test
    void noApiSignatureNeedsAnInternalType() throws Exception
    {
        assertEquals("", ApiSources.leaks("."));
    }
}
