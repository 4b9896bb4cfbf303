// SPDX-License-Identifier: Apache-2.0
package io.synod.soak;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Collects the failures of a run, and decides its exit code. */
final class Verdict
{
    static final int PASSED = 0;
    static final int FAILED = 1;
    static final int ONLY_KNOWN_FAILURES = 3;

    private final List<KnownFailure> known;
    private final Set<String> lines = new LinkedHashSet<>();
    private int exitCode = PASSED;

    Verdict(final List<KnownFailure> known)
    {
        this.known = known;
    }

    void add(final String procedure, final String failure)
    {
        final Optional<KnownFailure> match =
            known.stream().filter(each -> each.explains(procedure, failure)).findFirst();
        lines.add(match.map(each -> "known failure: " + procedure + ": " + each.cause())
            .orElse("FAILED: " + procedure + ": " + failure));
        exitCode = match.isPresent() && exitCode != FAILED ? ONLY_KNOWN_FAILURES : FAILED;
    }

    List<String> lines()
    {
        return List.copyOf(lines);
    }

    int exitCode()
    {
        return exitCode;
    }
}
