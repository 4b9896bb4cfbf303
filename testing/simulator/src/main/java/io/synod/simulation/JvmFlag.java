// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import org.agrona.DirectBuffer;

/** Checks the JVM flag that Agrona's buffers need. Without it, the first buffer fails with an obscure error. */
final class JvmFlag
{
    private static final String PACKAGE = "jdk.internal.misc";

    private JvmFlag()
    {
    }

    static void check()
    {
        final Module agrona = DirectBuffer.class.getModule();
        if (!Object.class.getModule().isOpen(PACKAGE, agrona))
        {
            final String flag = "--add-opens java.base/" + PACKAGE + "=" +
                (agrona.isNamed() ? agrona.getName() : "ALL-UNNAMED");
            throw new IllegalStateException("the test JVM needs the flag " + flag + ". Maven: add <argLine>" + flag +
                "</argLine> to the configuration of maven-surefire-plugin. Gradle: add jvmArgs '" +
                flag.replace(' ', '=') + "' to the test task. IDE: add it to the VM options of the run configuration");
        }
    }
}
