// SPDX-License-Identifier: Apache-2.0
package io.synod.rules;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Keeps a test class from missing the step of the release gate that it needs. {@code ReleaseGateTest} checks that each
 * class has exactly one step on JDK 17.
 */
final class TagRules
{
    private static final String LONG_STEPS = "releases|kafka-apps|jcstress|model-checking|mutants-\\w+|long-\\w+";
    private static final Pattern LONG_FORM = Pattern.compile("\"synod\\.long|\\bLongForm\\.");
    private static final Pattern PAGE = Pattern.compile("\\.md\"");

    private TagRules()
    {
    }

    static List<Finding> check(final SourceFile file)
    {
        if (!file.isTest() || !file.fileName().endsWith("Test.java"))
        {
            return List.of();
        }
        if (file.fileName().endsWith("MutantTest.java"))
        {
            return require(file, "mutants-\\w+", "mutants", "mutants-log in the simulator, or else mutants-rest");
        }
        if (file.fileName().startsWith("Released"))
        {
            return require(file, "releases", "data of releases", "releases");
        }
        if (LONG_FORM.matcher(file.text()).find())
        {
            return require(file, LONG_STEPS, "a long form", "one of the steps long-* in .ci/steps");
        }
        return PAGE.matcher(file.text()).find() ?
            require(file, "manual|" + LONG_STEPS, "a page", "manual, the step that a change of prose repeats") :
            List.of();
    }

    private static List<Finding> require(
        final SourceFile file, final String tags, final String subject, final String step)
    {
        return Pattern.compile("(?m)^@Tag\\(\"(" + tags + ")\"\\)").matcher(file.text()).find() ? List.of() :
            List.of(new Finding(file.path(), 1, "a test of " + subject + " without its step of the release gate",
            "give the class a @Tag: " + step));
    }
}
