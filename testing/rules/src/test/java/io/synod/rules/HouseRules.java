// SPDX-License-Identifier: Apache-2.0
package io.synod.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** The house rules that look at one file. Each says what to do instead; none can be suppressed. */
final class HouseRules
{
    private static final Pattern MAY_IMPORT = Pattern.compile("\\bMay import\\b");
    private static final List<String> MARKERS = List.of("TODO", "FIXME", "XXX");
    private static final Pattern UNFINISHED = Pattern.compile("\\b(" + String.join("|", MARKERS) + ")\\b");
    private static final Pattern MACHINE_PATH = Pattern.compile("/(?<![\\w./}-]/)(work|root|home)/");
    private static final List<String> REGISTRIES = List.of("maven", "sonatype", "gradle", "npm");
    private static final Pattern REGISTRY_HOST = Pattern.compile("(?i)\\b(repo\\d*|central|registry|plugins|oss)\\." +
        "[a-z0-9.-]*(" + String.join("|", REGISTRIES) + ")[a-z0-9.-]*");

    private static final Pattern DEPRECATION = Pattern.compile("@(java\\.lang\\.)?Deprecated\\b");

    private static final Pattern SLEEP = Pattern.compile(
        "\\bThread\\s*\\.\\s*(sleep|onSpinWait)\\b|\\bLockSupport\\s*\\.\\s*park\\w*|\\bTimeUnit\\.\\w+\\.sleep\\b");
    private static final Pattern SWITCHED_OFF = Pattern.compile("@(Disabled|Ignore)\\w*\\b");
    private static final Pattern MOCKS =
        Pattern.compile("\\borg\\.(mockito|easymock|jmock|powermock)\\b|\\bmockit\\.|\\bio\\.mockk\\b");
    private static final Pattern SHOULD = Pattern.compile("\\bvoid\\s+\\w*[sS]hould(?![a-z])\\w*\\s*\\(");

    private static final Pattern GATED_REPLY = Pattern.compile("(\\.|::)\\s*send(Promise|Accepted)\\b");

    private static final String ERROR_TEXT = "\\bget(Message|LocalizedMessage|Description|Reason)\\(\\)";
    private static final String COMPARISON = "\\.(equals|equalsIgnoreCase|contains|startsWith|endsWith|matches)\\(";
    private static final Pattern COMPARED_TEXT =
        Pattern.compile(ERROR_TEXT + "\\)?\\s*" + COMPARISON + "|" + COMPARISON + "[\\w.()]*" + ERROR_TEXT);
    /** They classify errors of other systems, which have no type or code. */
    private static final Set<String> MAY_COMPARE_TEXT = Set.of("SystemErrors.java", "ErrorTexts.java");

    private HouseRules()
    {
    }

    static List<Finding> check(final SourceFile file)
    {
        final List<Finding> findings = new ArrayList<>(ofAnyFile(file));
        if (file.isJava())
        {
            findings.addAll(ofJava(file));
        }
        if (file.isMain() && file.isJava() && !MAY_COMPARE_TEXT.contains(file.fileName()))
        {
            findings.addAll(file.findAll(COMPARED_TEXT, "an error recognized by its text",
                "use SynodFailure.reason(); for an error of the system, add a method to SystemErrors"));
        }
        if (file.isMain() && file.isJava())
        {
            findings.addAll(file.findAll(DEPRECATION, "a second way to do one thing",
                "delete it; if the manual has shown it, keep it, or list the break in the changelog"));
        }
        if (file.isTest())
        {
            findings.addAll(ofTests(file));
        }
        if (file.isCoreMain() && file.isJava())
        {
            findings.addAll(ofCore(file));
        }
        return findings;
    }

    private static List<Finding> ofAnyFile(final SourceFile file)
    {
        final List<Finding> findings = new ArrayList<>();
        findings.addAll(file.findAll(file.text(), MACHINE_PATH, "names a path of one machine",
            "a path from the root of the repository, a system property, or a directory the test makes"));
        if (mentions(file.text().toLowerCase(Locale.ROOT), REGISTRIES))
        {
            findings.addAll(file.findAll(file.text(), REGISTRY_HOST, "names a package registry",
                "leave the host to Maven's settings, or to MVNW_REPOURL"));
        }
        return findings;
    }

    /** Much faster than a pattern, so it spares most files the search. */
    private static boolean mentions(final String text, final List<String> words)
    {
        return words.stream().anyMatch(text::contains);
    }

    private static List<Finding> ofJava(final SourceFile file)
    {
        final List<Finding> findings = new ArrayList<>();
        if ("package-info.java".equals(file.fileName()) && !MAY_IMPORT.matcher(file.text()).find())
        {
            findings.add(new Finding(file.path(), 1, "package-info without its arrows",
                "add the sentence \"May import ...\" that names the packages below this one"));
        }
        if (!file.text().startsWith("// SPDX-License-Identifier: Apache-2.0\n"))
        {
            findings.add(new Finding(file.path(), 1, "no licence header", "put config/license-header.txt on top"));
        }
        if (mentions(file.text(), MARKERS))
        {
            findings.addAll(file.findAll(SourceText.codeAndCommentsOf(file.text()), UNFINISHED, "unfinished work",
                "finish it, or open an issue and say in the comment what holds today"));
        }
        return findings;
    }

    private static List<Finding> ofTests(final SourceFile file)
    {
        final List<Finding> findings = new ArrayList<>();
        findings.addAll(file.findAll(SLEEP, "a test that waits for the clock",
            "hand in nowNs (core, simulator), or poll the condition itself with a deadline and Thread.yield()"));
        findings.addAll(file.findAll(SWITCHED_OFF, "a test switched off",
            "repair it, delete it, or make it a scenario that states today's behaviour"));
        findings.addAll(file.findAll(MOCKS, "a mocking library",
            "write a fake that obeys the port's contract: RecordingOutbox, MemoryJournal in paxos-core's test-jar"));
        findings.addAll(file.findAll(SHOULD, "a test named with 'should'",
            "a sentence in the present: nacksAcceptBelowPromisedBallot"));
        return findings;
    }

    private static List<Finding> ofCore(final SourceFile file)
    {
        final List<Finding> findings = new ArrayList<>(CoreRules.check(file));
        if (!"DurabilityGate.java".equals(file.fileName()))
        {
            findings.addAll(file.findAll(GATED_REPLY, "a reply that vouches for state, sent past the gate",
                "hand it to DurabilityGate with its journal position; only the gate sends promise and accepted"));
        }
        return findings;
    }
}
