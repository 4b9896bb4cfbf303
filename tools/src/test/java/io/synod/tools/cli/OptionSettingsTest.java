// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Clients understand the files of members. */
final class OptionSettingsTest
{
    @TempDir
    private Path directory;

    private Map<?, ?> ofClient(final String... lines) throws IOException
    {
        final OptionSettings settings = new OptionSettings();
        new CommandLine(settings).parseArgs(
            "--config", Files.write(directory.resolve("options"), List.of(lines)).toString());
        return settings.ofClient(Map.of());
    }

    /** In the second case all members share the file, and each has its id on the command line. */
    @ParameterizedTest
    @ValueSource(strings = {"memberId=0", "dataDirectory=data"})
    void clientsUseWhatTheyHaveInCommonWithMembers(final String ofMembersAlone) throws IOException
    {
        assertEquals(Map.of("members", "0=a:1", "keys", "k"),
            ofClient("members=0=a:1", "keys=k", "autoReplace=true", ofMembersAlone));
    }

    @Test
    void clientsIgnoreTheOptionsOfGateways() throws IOException
    {
        assertEquals(Map.of("members", "0=a:1"), ofClient("members=0=a:1", "etcd.listen=a:2379"));
    }

    @Test
    void aFileOfClientsIsTakenWhole() throws IOException
    {
        assertEquals(Map.of("members", "0=a:1", "responseHost", "b"), ofClient("members=0=a:1", "responseHost=b"));
    }
}
