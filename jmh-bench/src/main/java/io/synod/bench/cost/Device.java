// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.cost;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The block device below a directory. Its counts include the file system's own writes, and those of other programs. */
public record Device(Path statistics)
{
    static final int SECTOR_LENGTH = 512;
    private static final int WRITTEN_SECTORS_FIELD = 6;
    private static final int KERNEL_MINOR_BITS = 20;

    public static Device of(final Path directory) throws IOException
    {
        final long number = (Long)Files.getAttribute(directory, "unix:dev");
        final long major = (number >> 8) & 0xFFF;
        final long minor = (number & 0xFF) | ((number >> 12) & 0xFFF00);
        return new Device(Path.of("/sys/dev/block/" + major + ":" + minor + "/stat"));
    }

    /** A tracepoint's filter for the whole disk. Without it, a write to a logical volume would count on each layer. */
    String filter() throws IOException
    {
        if (Files.notExists(statistics))
        {
            return "dev != 0";
        }
        final Path own = statistics.toRealPath().getParent();
        final Path disk = Files.exists(own.resolve("partition")) ? own.getParent() : own;
        final String[] number = Files.readString(disk.resolve("dev")).strip().split(":", 2);
        return "dev == " + ((Long.parseLong(number[0]) << KERNEL_MINOR_BITS) | Long.parseLong(number[1]));
    }

    /** NaN for a file system that names no device, such as an overlay. */
    public double writtenBytes() throws IOException
    {
        return Files.notExists(statistics) ? Double.NaN : SECTOR_LENGTH *
            Double.parseDouble(Files.readString(statistics).strip().split(" +", -1)[WRITTEN_SECTORS_FIELD]);
    }
}
