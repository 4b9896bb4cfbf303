// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.keys;

import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.synod.protocol.ConfigException;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class SecretTextTest
{
    private static final String OLD = "9f2c41d07be85a36c1f04e7d92ab6358";
    private static final String NEW = "Zq3+vXb8/LrT0yKc5WmH2uNd7EaJ9sGf4oPi6BhUe1M=";

    @ParameterizedTest
    @ValueSource(strings = { "hunter2", "abcabcabcabcabcabcabcabcabcabcabcabc", "${THE_SECRET_OF_THE_ORDERS_CLUSTER}",
        "$(cat</run/secrets/orders-cluster.txt)", "correct horse battery staple and more", OLD + ",hunter2",
        OLD + "," })
    void aSecretThatCanBeGuessedIsRefusedAndNotQuoted(final String text)
    {
        final String message = assertThrows(ConfigException.class, () -> SecretText.parse(text)).getMessage();

        assertTrue(message.contains("32 random characters"), message);
        assertFalse(message.contains(text.substring(0, 7)), message);
    }

    @Test
    void theWordOpenIsNoSecret()
    {
        assertThrows(ConfigException.class, () -> SecretText.parse("open"));
        assertTrue(SecretText.parse(OLD + ",open").isOpen());
        assertFalse(SecretText.parse(OLD).isOpen());
    }

    @Test
    void aListPrefersItsFirstSecretAndAcceptsTheOthers()
    {
        assertEquals(List.of(SecretText.parse(NEW).secretId(0), SecretText.parse(OLD).secretId(0)),
            List.copyOf(SecretText.parse(NEW + ", " + OLD + "\n").secrets.keySet()));
    }

    /** Members of different releases must derive the same keys. */
    @Test
    void theDerivationIsFixed()
    {
        assertEquals("fa3aca9", Integer.toHexString(SecretText.parse(OLD).secretId(0)));
    }

    @Test
    void aKeyFileCanTakeItsPlace(@TempDir final Path directory)
    {
        final Keys keys = SecretText.parse(NEW + "," + OLD + ",open");
        KeyFile.write(directory.resolve("cluster.keys"), keys);

        assertEquals(keys.fingerprint(), KeyFile.read(directory.resolve("cluster.keys")).fingerprint());
    }
}
