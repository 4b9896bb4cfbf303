// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

import io.synod.journal.SystemErrors;

/**
 * The fault of a node that could not access a memory-mapped file (SIGBUS). It wraps the JVM's error, whose message does
 * not explain the problem. It is preallocated like {@link HeapFault}, because the failed file may be the error log.
 */
final class MappingFault extends InternalError
{
    private static final long serialVersionUID = 1;

    @Override
    public String getMessage()
    {
        return "a mapped file could not be read or written: its disk is full or has failed, or the file was " +
            "truncated. Free some space, check the disk, and restart the member; btrfs, ZFS and thin volumes need " +
            "free blocks even for files that do not grow";
    }

    static boolean isAbout(final Throwable error)
    {
        return error instanceof InternalError internal && SystemErrors.isMappingFault(internal);
    }
}
