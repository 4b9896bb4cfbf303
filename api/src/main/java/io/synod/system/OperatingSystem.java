// SPDX-License-Identifier: Apache-2.0
package io.synod.system;

/** The abilities in which the systems differ. {@code docs/internals/systems.md} gives the source of each. */
public enum OperatingSystem
{
    LINUX,
    /** Also any other Unix, because it gets the most cautious choices. */
    MACOS,
    WINDOWS;

    public static final OperatingSystem CURRENT = named(System.getProperty("os.name", ""));

    static OperatingSystem named(final String name)
    {
        return name.startsWith("Linux") ? LINUX : name.startsWith("Windows") ? WINDOWS : MACOS;
    }

    /** Whether a mapped file can be shortened, and its mapping is valid again once the file has grown back. */
    public boolean shrinksMappedFiles()
    {
        return this == LINUX;
    }

    /** Whether syncing a mapping also flushes the drive's cache. If not, the file must be synced as well. */
    public boolean flushesDriveForMappings()
    {
        return this != MACOS;
    }

    /** Whether a file can be synced through a read-only channel. Windows refuses that, and the JDK hides the error. */
    public boolean syncsReadOnlyFiles()
    {
        return this != WINDOWS;
    }

    /** Whether the system offers ext4 and XFS, so that another file system is worth a warning. */
    public boolean hasExt4AndXfs()
    {
        return this == LINUX;
    }

    public boolean syncsDirectories()
    {
        return this != WINDOWS;
    }

    /** Whether a file can be deleted, renamed or replaced while it is in use, also through another hard link. */
    public boolean unlinksOpenFiles()
    {
        return this != WINDOWS;
    }

    /** Whether the JDK's direct I/O is usable. On Windows, it does not reliably find the alignment. */
    public boolean hasDirectIo()
    {
        return this != WINDOWS;
    }

    /** Whether one system call can carry many datagrams. */
    public boolean hasUdpOffload()
    {
        return this == LINUX;
    }

    /** The length of datagrams on the loopback interface. By default, macOS rejects more than 9,216 bytes. */
    public int loopbackDatagramLength()
    {
        return this == LINUX ? 32 << 10 : 8 << 10;
    }
}
