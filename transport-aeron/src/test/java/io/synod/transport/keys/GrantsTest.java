// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.keys;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.synod.protocol.ConfigException;
import io.synod.transport.keys.Party.Right;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class GrantsTest
{
    private static final List<String> WHAT = List.of("append", "read", "append,read", "administer,read", "produce",
        "consume", "consume");
    private static final List<String> WHERE =
        List.of("*", "@default", "@default:k/", "@default:,logs=a", "a", "a/", "a/1", "ab", "a:g", "a:g1", "a/1:g");
    private static final List<String> LOGS =
        List.of("a", "a/0", "a/1", "a/12", "a/1/0", "a/groups", "a/1/groups", "a/x", "ab/0", "ab/groups", "b");

    @TempDir
    private Path directory;
    private final Keys cluster = Keys.create();

    private static Grants grants(final String text)
    {
        return Grants.parse(text);
    }

    private static Party app(final String grants)
    {
        return Party.client("app", grants(grants));
    }

    private static void assertRejected(final String part, final Executable use)
    {
        final String message = assertThrows(ConfigException.class, use).getMessage();
        assertTrue(message.contains(part), message);
    }

    private static String rightsOn(final Grants grants, final String log)
    {
        return Right.list(
            Stream.of(Right.values()).filter(right -> grants.allow(right, log)).collect(Collectors.toSet()));
    }

    @Test
    void overlappingGrantsAddUp()
    {
        final Party party = app("read=a append=a/eu administer=tmp/ append=@default");
        assertEquals("read", rightsOn(party.grants(), "a/us"));
        assertEquals("append,read", rightsOn(party.grants(), "a/eu"));
        assertEquals("administer", rightsOn(party.grants(), "tmp/x"));
        assertFalse(party.reaches("b"));
        party.requireLog(Right.APPEND);
        assertRejected("--grant read=@default", () -> party.require(Right.READ));
        assertRejected("--grant append=a/us", () -> party.on("a/us").require(Right.APPEND));
        assertRejected("--grant read=*", () -> party.onAllLogs().require(Right.READ));
        assertFalse(party.mayReadLog());
    }

    @Test
    void aTopicGrantAppliesOnlyToThePartitionsOfThatTopic()
    {
        assertEquals(List.of("a/0", "a/1", "a/12"), LOGS.stream().filter(app("produce=a")::reaches).toList());
        assertEquals(List.of("a/0", "a/1", "a/12"), LOGS.stream().filter(app("consume=a")::reaches).toList());
        assertEquals(List.of("a/0", "a/1", "a/12", "a/groups"),
            LOGS.stream().filter(grants("produce=a")::show).toList());
        final Party consumer = app("consume=a:g consume=a:h consume=b:i");
        assertEquals(List.of("a/0", "a/1", "a/12", "a/groups"), LOGS.stream().filter(consumer::reaches).toList());
        assertEquals("g/ h/", consumer.grants().groupPrefixesIn("a/groups"));
        assertEquals("", rightsOn(consumer.grants(), "a/groups"));
        assertRejected("'synod keys client app --grant produce=a ...'", () -> consumer.on("a/0").require(Right.APPEND));
        assertRejected("--grant read=a/groups", () -> consumer.on("a/groups").requireLog(Right.READ));
        assertRejected("--grant consume=a:GROUP", () -> app("produce=a").on("a/groups"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "read", "read=", "=a", "write=a", "read=a*", "read=/a", "read=a:b", "read=*:k",
        "read=@main", "read=@default:", "read=@default:a#b", "administer=@default:k", "produce=a:g", "produce=a/",
        "consume=*", "consume=a:", "consume=a:g/h", "consume=a:g:h", "produce,read=a", "read=* append=@default:k",
        "read=@default:k append=@default:l"})
    void invalidGrantsAreRejected(final String text)
    {
        assertThrows(ConfigException.class, () -> grants(text));
    }

    @Test
    void theLongestCredentialsFitAProbeInAnEthernetFrame()
    {
        final String most = Stream.of("a", "b", "c").map(each -> "read=" + each.repeat(200) + " ")
            .collect(Collectors.joining()) + "read=" + "d".repeat(127);
        final Keys client = cluster.forClient(Party.client("n".repeat(40), grants(most)));
        assertEquals(Party.MAX_LENGTH, client.party().encode().length);
        assertTrue(Sessions.sealPlain(client, 0, ByteBuffer.allocate(512)).remaining() <= 1408);
        assertRejected("at most 750 characters", () -> grants(most + "d"));
        assertRejected("1 to 32 grants",
            () -> Grants.parse(IntStream.range(0, 33).mapToObj(i -> "read=" + i).toList()));
    }

    @Test
    void aLetterCarriesAPartyOfAnyLength()
    {
        for (int length = 100; length <= 200; length += length < 115 ? 1 : 17)
        {
            final Party party = app("read=a read=" + "b".repeat(length) + " read=c");
            final SealedDatagram.Opened letter =
                SealedDatagram.open(cluster, Letters.seal(cluster.forClient(party), new byte[1]));
            assertEquals(party, letter.party());
        }
    }

    private Path released(final String name) throws IOException
    {
        final Path file = directory.resolve(name + ".keys");
        try (InputStream in = getClass().getResourceAsStream("/released-keys/" + name + ".keys"))
        {
            Files.copy(in, file);
        }
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    }

    /** Files in the short form, from a secret that no cluster uses. */
    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {"plain; append,read,administer=@default", "keyed; append,read=@default:a=b/",
        "some; append,read=orders/", "all; read=*"})
    void releasedFilesKeepTheirMeaningAndAreWrittenAsBefore(final String name, final String meaning) throws IOException
    {
        final Keys member = KeyFile.read(released("cluster"));
        final Path file = released(name);
        final Keys client = KeyFile.read(file);
        assertEquals("1d7abcab6836", Keys.fingerprintText(member.fingerprint()));
        assertEquals(meaning, client.party().grants().toString());
        assertNotNull(SealedDatagram.open(member, Letters.seal(client, new byte[1])));

        KeyFile.write(directory.resolve("again"), member.forClient(Party.client(name, grants(meaning))));
        assertArrayEquals(Files.readAllBytes(file), Files.readAllBytes(directory.resolve("again")));
    }

    @Test
    void anEditedFileGainsNothing() throws IOException
    {
        final Path file = directory.resolve("app.keys");
        KeyFile.write(file, cluster.forClient(app("consume=a:g")));
        final String text = Files.readString(file);
        assertTrue(text.contains("\nclient app grants-need-release-0.2.0\ngrant app consume=a:g\n"), text);

        Files.writeString(file, text + "grant app produce=a\n");
        assertNull(SealedDatagram.open(cluster, Letters.seal(KeyFile.read(file), new byte[1])));
        Files.writeString(file, text.replace("grant app consume=a:g\n", ""));
        assertRejected("no grants for 'app'", () -> KeyFile.read(file));
        Files.writeString(file, text + "grant other produce=a\n");
        assertRejected("invalid line", () -> KeyFile.read(file));
    }

    @Test
    void aRestrictionRejectsWiderCredentialsOfEitherForm()
    {
        final Path file = directory.resolve("cluster.keys");
        KeyFile.write(file, cluster);
        final int secret = cluster.secretId(0);
        final Keys narrow = KeyFile.restrict(file, "app", grants("consume=a:g read=b/"));
        Stream.of("consume=a:g", "consume=a", "read=b/c", "consume=b/c consume=a:g")
            .forEach(each -> assertNotNull(narrow.keyOf(secret, app(each)), each));
        Stream.of("append,read=a/", "read=a/", "consume=a:g1", "consume=a:g produce=a", "consume=b:g", "read=@default")
            .forEach(each -> assertNull(narrow.keyOf(secret, app(each)), each));
        assertNotEquals(narrow.fingerprint(), KeyFile.restrict(file, "app", grants("consume=a:g")).fingerprint());
        assertNull(KeyFile.read(file).keyOf(secret, app("read=b/c")));

        final Keys reading = KeyFile.restrict(file, app("read=*"));
        assertNotNull(reading.keyOf(secret, app("consume=c read=d")));
        assertNull(reading.keyOf(secret, app("consume=a:g")), "a group's consumer writes");
        KeyFile.withdraw(file, "app");
        assertNull(KeyFile.restrict(file, "app", grants("consume=a")).keyOf(secret, app("consume=a")));
    }

    /** Null if the grants are invalid. */
    private static Grants randomGrants(final Random random)
    {
        final List<String> words = new ArrayList<>();
        for (int left = 1 + random.nextInt(3); left > 0; left--)
        {
            final StringBuilder word = new StringBuilder(
                WHAT.get(random.nextInt(WHAT.size())) + "=" + WHERE.get(random.nextInt(WHERE.size())));
            if (random.nextInt(8) == 0)
            {
                word.setCharAt(random.nextInt(word.length()), (char)random.nextInt(0x100));
            }
            words.add(word.toString());
        }
        try
        {
            return Grants.parse(words);
        }
        catch (final ConfigException ex)
        {
            return null;
        }
    }

    private static List<Grants> randomGrants(final long seed)
    {
        final Random random = new Random(seed);
        final List<Grants> all =
            Stream.generate(() -> randomGrants(random)).filter(each -> each != null).limit(200).toList();
        assertTrue(all.stream().distinct().count() > 100);
        return all;
    }

    @Test
    void acceptedGrantsSurviveDatagramsAndFilesAndNeverParseAsTheReleasedForm() throws IOException
    {
        final long seed = 1;
        final Random random = new Random(seed);
        final Path file = directory.resolve("app.keys");
        for (final Grants grants : randomGrants(seed))
        {
            final Party party = Party.client("app", grants);
            assertEquals(grants, Party.decode(party.encode()).grants());
            KeyFile.write(file, cluster.forClient(party));
            assertEquals(party, KeyFile.read(file).party());
            Files.delete(file);
            if (party.hasGrantForm() && grants.list().size() <= 2)
            {
                assertRejected("is not a right", () -> Party.parse(party.toString().split(" ", -1)));
            }

            final byte[] damaged = party.encode();
            damaged[random.nextInt(damaged.length)] = (byte)random.nextInt(0x100);
            final Party other = Party.decode(damaged);
            assertTrue(other == null || other.toString().equals(new String(damaged, StandardCharsets.US_ASCII)));
        }
    }

    @Test
    void coveredGrantsAllowNothingMore()
    {
        final List<Grants> all = randomGrants(3);
        for (final Grants limit : all.subList(0, 60))
        {
            assertTrue(limit.cover(limit), limit::toString);
            all.stream().filter(limit::cover).forEach(held -> assertWithin(limit, held));
        }
    }

    private static void assertWithin(final Grants limit, final Grants held)
    {
        final String both = limit + " covers " + held;
        assertTrue(limit.onDefault().containsAll(held.onDefault()), both);
        assertTrue(held.onDefault().isEmpty() || held.keyPrefix().startsWith(limit.keyPrefix()), both);
        for (final String log : LOGS)
        {
            Stream.of(Right.values())
                .forEach(right -> assertTrue(!held.allow(right, log) || limit.allow(right, log), both));
            assertTrue(!held.haveGroupIn(log) || limit.allow(Right.APPEND, log) && limit.allow(Right.READ, log) ||
                List.of(limit.groupPrefixesIn(log).split(" ", -1))
                .containsAll(List.of(held.groupPrefixesIn(log).split(" ", -1))), both);
        }
    }
}
