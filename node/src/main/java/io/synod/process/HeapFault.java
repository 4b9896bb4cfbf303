// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

import io.synod.machine.MemoryAdvice;

/**
 * The fault of a node that has run out of memory; its cause is the JVM's error. It is preallocated, and its message is
 * built only when it is read, because there is no memory at the time of the error.
 */
final class HeapFault extends OutOfMemoryError
{
    private static final long serialVersionUID = 1;

    @Override
    public String getMessage()
    {
        return MemoryAdvice.of(getCause());
    }
}
