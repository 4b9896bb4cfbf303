// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.util.List;

import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Runs one test of backups in this class's loader, so that it meets a mutant. A number takes the seed's place. */
public final class MutantTargets
{
    public static final long SOURCES = 0;
    public static final long ALL_LOGS = 1;
    public static final long FOUNDERS = 2;
    public static final long TARGET = 3;
    public static final long GROUPS = 4;

    private static final List<String> TESTS = List.of(
        "class:io.synod.tools.backup.SourceLogTest",
        "class:io.synod.tools.BackupAllLogsTest",
        "method:io.synod.tools.RestoreOneLogTest#foundersFailTheCreationInsteadOfStartingAnEmptyLog()",
        "method:io.synod.tools.RestoreOneLogTest#aCopyOfAnAppendersTargetIsReadableAndRejectsTheAppender()",
        "method:io.synod.tools.RestoreOneLogTest#groupsContinueInATopicThatIsRestoredWithRightsForItsNameOnly()");

    /** Both are null if the test has passed. */
    public record Result(String failure, String invariant)
    {
    }

    private MutantTargets()
    {
    }

    public static Result run(final long number)
    {
        final Thread thread = Thread.currentThread();
        final ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(MutantTargets.class.getClassLoader());
        try
        {
            final SummaryGeneratingListener listener = new SummaryGeneratingListener();
            LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.parse(TESTS.get((int)number)).orElseThrow()).build(), listener);
            final TestExecutionSummary summary = listener.getSummary();
            return summary.getFailures().isEmpty() ? new Result(null, null) :
                new Result(summary.getFailures().get(0).getException().toString(), "test");
        }
        finally
        {
            thread.setContextClassLoader(before);
        }
    }
}
