// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cluster;

/** A command that a service manager may run. */
public interface ServiceCommand
{
    /** Whether {@code --service} was given: then the exit code tells passing problems from mistakes. */
    boolean isService();
}
