// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.driver;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Path;

import io.aeron.CncFileDescriptor;
import io.aeron.driver.MediaDriver;

import io.synod.system.OperatingSystem;

/**
 * Frees the memory of a new media driver's unused counters. Aeron fills {@code cnc.dat} with zeros, so the whole file
 * takes memory. The counters take 20 MiB of it, but a member with a few clients uses only a hundredth of them. Java
 * cannot deallocate part of a file, so the file is truncated and extended again; its mapping stays valid.
 */
final class UnusedCounters
{
    /**
     * The length at the start of each buffer that keeps its contents and memory. It covers 512 counters, or the first
     * entries of the error log.
     */
    private static final int KEPT_LABELS_LENGTH = 256 << 10;
    private static final int KEPT_LENGTH = 64 << 10;

    private UnusedCounters()
    {
    }

    /**
     * Call this right after the launch, and only if no other thread or process uses the driver yet: an access to the
     * truncated part would fail.
     */
    static void free(final MediaDriver.Context context)
    {
        if (!OperatingSystem.CURRENT.shrinksMappedFiles())
        {
            return;
        }
        final long labels = context.countersMetaDataBuffer().wrapAdjustment();
        final long values = labels + context.countersMetaDataBuffer().capacity();
        final long errors = values + context.countersValuesBuffer().capacity();
        final byte[] keptValues = new byte[KEPT_LENGTH];
        final byte[] keptErrors = new byte[KEPT_LENGTH];
        try (RandomAccessFile file = new RandomAccessFile(
            Path.of(context.aeronDirectoryName(), CncFileDescriptor.CNC_FILE).toFile(), "rw"))
        {
            final long length = file.length();
            file.seek(values);
            file.readFully(keptValues);
            file.seek(errors);
            file.readFully(keptErrors);
            file.setLength(labels + KEPT_LABELS_LENGTH);
            file.setLength(length);
            file.seek(values);
            file.write(keptValues);
            file.seek(errors);
            file.write(keptErrors);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException("cannot resize the media driver's file in " +
                context.aeronDirectoryName() + ": set transport.driverDirectory to another directory", ex);
        }
    }
}
