// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;
import java.util.List;

import io.synod.testkit.JavaProcess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Runs a part of a test in a network namespace with only loopback, where it may listen at all addresses. */
final class OwnNetwork
{
    private OwnNetwork()
    {
    }

    /** Passes the directory to the class's {@code main} method, which must not throw. */
    static void run(final Class<?> main, final Path directory)
    {
        assumeTrue(JavaProcess.isDone("unshare", "-n", "ip", "link", "set", "lo", "up"), "needs root, and ip");
        final JavaProcess process = new JavaProcess(main.getSimpleName(), directory.resolve("output"));
        process.start(JavaProcess.smallWithin(
            List.of("unshare", "-n", "sh", "-c", "ip link set lo up && exec \"$@\"", "sh"), List.of(), main,
            directory.toString()));
        assertEquals(0, process.awaitExitCode(50), process::output);
    }
}
