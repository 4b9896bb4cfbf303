// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** Release 1.0.0 wrote {@code calls-1.0.0.txt} with {@link Registry#transcript}. */
class ReleasedCallsTest
{
    private static final Path FILE = Path.of("src/test/resources/released/calls-1.0.0.txt");

    private final Host<Registry.State> host = new Host<>(Registry.create()).activateInRelease100(Registry.create());

    @Test
    void loggedCallsReplayWithTheMappingOfTheirRelease() throws IOException
    {
        final List<String> lines = Files.readAllLines(FILE);
        assertEquals(lines, Registry.transcript(host));
        final byte[] snapshot = Base64.getDecoder().decode(lines.get(lines.size() - 1));
        final Host<?> restored = new Host<>(Registry.create());
        restored.service.restore(new ByteArrayInputStream(snapshot));
        assertArrayEquals(snapshot, restored.snapshot());
    }
}
