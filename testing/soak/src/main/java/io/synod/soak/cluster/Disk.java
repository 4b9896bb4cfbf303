// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import io.synod.testkit.JavaProcess;

/** A member's disk. It is a plain directory if it must be real, or if this process may not mount a tmpfs. */
public final class Disk
{
    /** Large enough that {@code synod doctor} does not warn of a filling disk. A tmpfs allocates only what is used. */
    private static final String SIZE = "size=256g";

    private final Path path;
    private final Shell shell;
    private final boolean isMounted;

    Disk(final Path path, final Shell shell, final boolean isReal) throws IOException
    {
        this.path = Files.createDirectories(path);
        this.shell = shell;
        if (isReal && Files.getFileStore(path).type().equals("tmpfs"))
        {
            throw new IllegalStateException(path + " is in memory: set synod.soak.directory to a directory on a disk");
        }
        isMounted = !isReal && JavaProcess.isDone("mount", "-t", "tmpfs", "-o", SIZE, "tmpfs", path.toString());
    }

    /** Whether {@link #fill} works. It needs root. */
    public boolean canFill()
    {
        return isMounted;
    }

    /** Leaves no free space: shrinks the file system, and fills the remainder with a ballast file. */
    public void fill() throws IOException
    {
        final long used = Files.getFileStore(path).getTotalSpace() - Files.getFileStore(path).getUnallocatedSpace();
        shell.require("mount", "-o", "remount,size=" + (used + (16 << 20)), path.toString());
        shell.run(new ProcessBuilder("dd", "if=/dev/zero", "bs=4k", "of=" + path.resolve("ballast")), "dd");
    }

    /** Undoes {@link #fill}. */
    public void free() throws IOException
    {
        shell.require("mount", "-o", "remount," + SIZE, path.toString());
        Files.delete(path.resolve("ballast"));
    }

    /** The directory of a named log's replica, which need not exist. */
    public Path replica(final int logId)
    {
        return data().resolve("logs").resolve(Integer.toString(logId));
    }

    public long freeBytes()
    {
        return path.toFile().getUsableSpace();
    }

    /** The member's files that contain the text. */
    public List<String> filesWith(final String text) throws IOException
    {
        final ProcessBuilder grep = new ProcessBuilder("grep", "-rlsF", text, data().toString());
        return shell.run(grep, "grep").output().lines().toList();
    }

    public Path data()
    {
        return path.resolve("data");
    }

    public void erase() throws IOException
    {
        shell.require("rm", "-rf", data().toString());
    }

    /** Unmounts the disk. With {@code isKept}, its files stay at the same path. */
    void release(final boolean isKept) throws IOException
    {
        if (isMounted)
        {
            final Path copy = Path.of(path + ".copy");
            final boolean isCopied = isKept && JavaProcess.isDone("cp", "-a", data().toString(), copy.toString());
            shell.require("umount", "-l", path.toString());
            if (isCopied)
            {
                Files.move(copy, data());
            }
        }
    }
}
