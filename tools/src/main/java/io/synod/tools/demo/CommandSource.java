// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.demo;

/** Supplies the commands that the demo appends. */
interface CommandSource
{
    /** The next command; null if there is none now. */
    byte[] next();

    /** Whether no further command will come. */
    boolean isEnded();
}
