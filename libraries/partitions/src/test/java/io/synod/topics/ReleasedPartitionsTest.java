// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.nio.file.Path;

import org.junit.jupiter.api.Test;

import io.synod.testkit.PublicApi;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Programs written against a release still compile and run: {@link PublicApi}. */
class ReleasedPartitionsTest
{
    @Test
    void whatWasReleasedIsThere() throws Exception
    {
        assertEquals("", PublicApi.brokenSince(Path.of("src/test/resources/released/api.txt")),
            "programs written against the release would break");
    }
}
