// SPDX-License-Identifier: Apache-2.0
package io.synod.rules;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Keeps the code that the simulator runs from reaching past its {@code NodeEnvironment}. */
final class EnvironmentRules
{
    private static final Pattern COVERED = Pattern.compile(
        "(client|node)/src/main/java/io/synod/(member/.*|logs/.*|(client/)?catalog/.*|clock/.*|" +
        "process/(DutyCycle|GateWatch|NodeCore|NodeStorage)\\.java)");
    /** These watch real threads, block the caller's thread, or read the state of the operating system. */
    private static final Set<String> EXEMPT =
        Set.of("ApplierThreads", "LocalSubscription", "OpenFiles", "TrialContext", "UploadChannel");
    private static final Pattern DIRECT_CALL = Pattern.compile(
        "System(\\.|::)(nanoTime|currentTimeMillis)|System(Nano|Epoch)Clock|Instant\\.now|SecureRandom|" +
        "ThreadLocalRandom|new Random\\(\\)|new (Thread|Daemon|(Scheduled)?ThreadPoolExecutor)\\(|Daemon\\.start|" +
        "Executors\\.new|DiskStorage\\.open|new DiskSnapshotStorage|\\.toFile\\(\\)");

    private EnvironmentRules()
    {
    }

    static List<Finding> check(final SourceFile file)
    {
        final boolean isExempt = EXEMPT.stream().anyMatch(name -> file.path().endsWith("/" + name + ".java"));
        return isExempt || !COVERED.matcher(file.path()).matches() ? List.of() :
            file.findAll(DIRECT_CALL, "a clock, random number, thread or file that the simulator cannot replace",
            "use the NodeEnvironment of the member's configuration, and java.nio.file");
    }
}
