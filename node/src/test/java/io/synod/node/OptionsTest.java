// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.SplittableRandom;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.protocol.ConfigException;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Files and values as people save and type them: read as they were meant, or refused with the cause. */
final class OptionsTest
{
    private static final String MEMBERS = "0=127.0.0.1:20110";
    private static final String TEXT = "memberId=0\r\nmembers=" + MEMBERS + "\r\ndataDirectory=data/\u00E9t\u00E9\r\n";

    @TempDir
    private Path directory;

    @Test
    void readsWhatEditorsSave() throws IOException
    {
        for (final String text : new String[]{TEXT, "\uFEFF" + TEXT})
        {
            assertEquals("data/\u00E9t\u00E9", read(text, StandardCharsets.UTF_8).getProperty("dataDirectory"));
            assertEquals("0", read(text, StandardCharsets.UTF_8).getProperty("memberId"));
        }
        assertEquals("0", read("\uFEFF" + TEXT, StandardCharsets.UTF_16LE).getProperty("memberId"));
        assertEquals("data/\u00E9t\u00E9",
            read("\uFEFF" + TEXT, StandardCharsets.UTF_16BE).getProperty("dataDirectory"));
        assertEquals("", read("", StandardCharsets.UTF_8).getProperty("a", ""));
    }

    @Test
    void namesTheLineThatIsNotUtf8()
    {
        assertRefusal(TEXT, StandardCharsets.ISO_8859_1, " is not UTF-8, line 3: save it as UTF-8");
        assertRefusal(TEXT, StandardCharsets.UTF_16LE, " is not UTF-8, line 1: save it as UTF-8");
    }

    @Test
    void refusesWhatWouldBecomePartOfAValue() throws IOException
    {
        assertRefusal("a=1\nb=data/0   # fast disk\n", StandardCharsets.UTF_8,
            ", line 2: a comment needs a separate line, '# fast disk' would be part of the value");
        assertRefusal("b=data/0 // fast disk", StandardCharsets.UTF_8, "a comment needs a separate line");
        assertRefusal("b=data/0 ; fast disk", StandardCharsets.UTF_8, "a comment needs a separate line");
        assertRefusal("b=C:\\data\\x", StandardCharsets.UTF_8, "the backslash before 'd' would be dropped");
        final Properties escaped = read("  # a # comment\n! another # one\nb=disk \\#1\nc=C:\\\\data\nd=a#b",
            StandardCharsets.UTF_8);
        assertEquals("disk #1", escaped.getProperty("b"));
        assertEquals("C:\\data", escaped.getProperty("c"));
        assertEquals("a#b", escaped.getProperty("d"));
    }

    @Test
    void aRandomFileIsReadAsPropertiesReadsItUnlessItRepeatsAnOption() throws IOException
    {
        final SplittableRandom random = new SplittableRandom(4);
        for (int i = 0; i < 300; i++)
        {
            final List<String> lines = new ArrayList<>();
            final Map<String, Integer> lineNumbers = new HashMap<>();
            String repetition = null;
            for (int left = random.nextInt(7); left > 0 && repetition == null; left--)
            {
                final String name = "option" + random.nextInt(8);
                lines.add(oneOf(random, "", " ", "# " + name + "=old", "  ! a path\\"));
                final Integer earlier = lineNumbers.put(name, lines.size() + 1);
                repetition = earlier == null ? null :
                    name + " is set twice, in line " + earlier + " and line " + (lines.size() + 1) + ":";
                lines.addAll((oneOf(random, "", "\t") + name + oneOf(random, "=", " = ", ": ", "=\\\n  ") +
                    oneOf(random, "1", "C:\\\\", "0=a:1,\\\n  option1=b:2", "a, \\\nb,\\\nc")).lines().toList());
            }
            final String text = String.join(oneOf(random, "\n", "\r\n", "\r"), lines);
            if (repetition == null)
            {
                final Properties expected = new Properties();
                expected.load(new StringReader(text));
                assertEquals(expected, read(text, StandardCharsets.UTF_8), text);
            }
            else
            {
                assertRefusal(text, StandardCharsets.UTF_8, repetition);
            }
        }
    }

    private static String oneOf(final SplittableRandom random, final String... choices)
    {
        return choices[random.nextInt(choices.length)];
    }

    @Test
    void aBackslashAtTheEndOfAPathSwallowsNoOption()
    {
        assertRefusal("a=1\ndataDirectory=data\\\nkeys=k\n", StandardCharsets.UTF_8,
            ", line 2: the backslash at the end would join the next line to the value");
    }

    @Test
    void aPathHasNoVariableUnlessItExistsUnderThatName() throws IOException
    {
        for (final String name : List.of("$USER", "member-$ID", "%DATA%"))
        {
            final Path data = directory.resolve(name).resolve("data");
            assertRefused("dataDirectory", data.toString(), "has a variable, which is not expanded");
            Files.createDirectory(data.getParent());
            assertEquals(data, Options.path("dataDirectory", data.toString()));
        }
    }

    @Test
    void refusesValuesThatOnlyAShellUnderstands()
    {
        assertRefused("dataDirectory", "~/data", "begins with ~, which only a shell expands: write the full path");
        assertRefused("dataDirectory", "${HOME}/data", "has a variable, which is not expanded: write its value");
        assertRefused("dataDirectory", "$HOME/data", "has a variable");
        assertRefused("dataDirectory", "\"data/0\"", "is in quotes, which would be part of the value: remove them");
        assertRefused("dataDirectory", "C:\temp", "has a control character");
        assertRefused("dataDirectory", "caf\uFFFD", "has characters that could not be decoded: the locale of this " +
            "process supports only ");
        assertRefused("transport.driverDirectory", "~/driver", "begins with ~");
        assertRefused("clusterName", "${CLUSTER}", "has a variable");
        assertRefused("clusterName", "'orders'", "is in quotes");
        assertRefused("memberId", "'0'", "is in quotes");
        assertEquals(Path.of("./~/data"), Options.path("dataDirectory", "./~/data"));
    }

    @Test
    void blanksThatNobodySeesAreNoPartOfAValue()
    {
        final Properties properties = new Properties();
        properties.setProperty("memberId", " 0\u200B");
        properties.setProperty("members", "\u00A0" + MEMBERS);
        properties.setProperty("dataDirectory", "\u2003my data\t\u00A0");
        assertEquals(Path.of("my data"), NodeSetup.load(properties).dataDirectory());
    }

    @Test
    void aDurationNeedsItsUnit()
    {
        assertRefused("timing.heartbeatInterval", "100",
            "timing.heartbeatInterval=100 must be a duration: a whole number followed by a unit");
        assertRefused("sessionTimeout", "10", "sessionTimeout=10 must be a duration");
        assertRefused("sessionTimeout", "10000", "sessionTimeout=10000 must be a duration");
    }

    @Test
    void aLongNumberWithoutAUnitIsNotADuration()
    {
        assertRefused("sessionTimeout", "604800000", "sessionTimeout=604800000 must be a duration");
        assertRefused("timing.heartbeatInterval", "50000000", "timing.heartbeatInterval=50000000 must be a duration");
    }

    @Test
    void namesWhatAMisspeltOptionWasMeantToBe()
    {
        assertRefused("timing.hartbeat", "1ms", "did you mean timing.heartbeatInterval? The options are ");
        assertRefused("heartbeatInterval", "1ms", "did you mean timing.heartbeatInterval?");
        assertRefused("dataDir", "x", "did you mean dataDirectory?");
        assertRefused("ClusterName", "x", "did you mean clusterName?");
        assertRefused("colour", "x", "unknown option colour. The options are ");
    }

    private Properties read(final String text, final Charset charset) throws IOException
    {
        return Options.read(Files.write(directory.resolve("some.properties"), text.getBytes(charset)));
    }

    private void assertRefusal(final String text, final Charset charset, final String part)
    {
        final String message = assertThrows(ConfigException.class, () -> read(text, charset)).getMessage();
        assertTrue(message.contains(part), message);
    }

    private static void assertRefused(final String name, final String value, final String part)
    {
        final Properties properties = new Properties();
        properties.setProperty("memberId", "0");
        properties.setProperty("members", MEMBERS);
        properties.setProperty("dataDirectory", "data");
        properties.setProperty(name, value);
        final String message = assertThrows(ConfigException.class, () -> NodeSetup.load(properties)).getMessage();
        assertTrue(message.contains(part), message);
    }
}
