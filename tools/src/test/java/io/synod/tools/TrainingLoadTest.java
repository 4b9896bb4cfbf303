// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.nio.file.Path;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** The load with which {@code synod warm-up} records method profiles. */
@Tag("slow")
final class TrainingLoadTest
{
    @Test
    void threeMembersAcknowledgeItsCommands(@TempDir final Path directory)
    {
        assertTrue(new TrainingLoad().run(directory, 2000) >= 2000);
    }
}
