// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.synod.services.state.CodeHash;
import io.synod.support.ServiceBuild;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Logs store the schema and the hash of a service's code, and members of 1.1.0 compare them. */
@Tag("releases")
class ReleasedHashesTest
{
    private static final int MAJOR_VERSION = 6;

    private final Map<String, byte[]> released = new HashMap<>();

    @TempDir
    private Path directory;

    @BeforeEach
    void unpack() throws IOException
    {
        final Path classes = Files.createDirectories(directory.resolve("com/example"));
        for (final String line : Files.readAllLines(Path.of("src/test/resources/released/hashes-1.1.0.txt")))
        {
            final String[] parts = line.split(" ", 2);
            released.put(parts[0], Base64.getDecoder().decode(parts[1]));
            Files.write(classes.resolve(parts[0]), released.get(parts[0]));
        }
    }

    private void assertReleased(final String name, final byte[] actual)
    {
        assertEquals(
            new String(released.get(name), StandardCharsets.UTF_8), new String(actual, StandardCharsets.UTF_8), name);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Plain", "Shaped"})
    void theSameClassesGiveWhatRelease110Derives(final String state)
    {
        final ServiceBuild build =
            Service.fromJar(directory, "com.example.Hashed", "com.example.Hashed$" + state).serviceBuild();

        assertReleased(state + ".remarks", build.remarks());
        assertReleased(state + ".activated", build.previous().activated());
        assertReleased(state + ".status", build.previous().status());
        assertReleased(state + ".detail", build.previous().detail());
    }

    @Test
    void aClassFileOfAFutureJdkHasTheSameHash() throws IOException, ClassNotFoundException
    {
        try (URLClassLoader loader = new URLClassLoader(new URL[] {directory.toUri().toURL()})
        {
            @Override
            public InputStream getResourceAsStream(final String name)
            {
                final byte[] file = released.get(name.substring(name.lastIndexOf('/') + 1)).clone();
                return new ByteArrayInputStream(ByteBuffer.wrap(file).putShort(MAJOR_VERSION, (short)200).array());
            }
        })
        {
            final String hash = CodeHash.of(loader.loadClass("com.example.Hashed$Plain"));

            assertReleased("Plain.remarks", ("#code\t1 " + hash + "\n").getBytes(StandardCharsets.UTF_8));
        }
    }
}
