// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cli;

/** A command that a service manager may run. */
public interface ServiceCommand
{
    String HELP = "For service managers: exits with 75 instead of 2 if a later attempt may succeed, because an " +
        "address or the directory is in use, or a host name does not resolve yet.";

    /** Whether {@code --service} was given: then the exit code distinguishes temporary problems from mistakes. */
    boolean isService();
}
