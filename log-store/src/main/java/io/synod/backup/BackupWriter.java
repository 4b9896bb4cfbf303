// SPDX-License-Identifier: Apache-2.0
package io.synod.backup;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;

import org.agrona.DirectBuffer;

/**
 * Writes a backup, and checks every byte on its way. A file has its name only when it is whole and on the disk. For one
 * thread.
 */
public final class BackupWriter implements AutoCloseable
{
    private static final String SUFFIX = ".new";

    private final String name;
    private final BackupOutput output;
    private BackupCheck check;

    /** Begins a backup. The name is for messages. The output is closed with this writer. */
    public BackupWriter(final String name, final BackupOutput output)
    {
        this.name = name;
        this.output = output;
        check = new BackupCheck(name, BackupCheck.DISCARD);
    }

    /**
     * Begins a file. Until it is whole it is {@code FILE.new}, which is deleted if anything fails.
     *
     * @throws FileAlreadyExistsException if there is one and it may not be replaced.
     * @throws IOException if the file cannot be written, or another process is writing it.
     */
    public static BackupWriter create(final Path file, final boolean isReplacing) throws IOException
    {
        return create(file, file.resolveSibling(file.getFileName() + SUFFIX), isReplacing);
    }

    /** As {@link #create(Path, boolean)}, with another name in the same directory until the file is whole. */
    public static BackupWriter create(final Path file, final Path temporary, final boolean isReplacing)
        throws IOException
    {
        return new BackupWriter(file.toString(), BackupFile.create(file, temporary, isReplacing));
    }

    /**
     * Forgets what was written: another member gives the backup, from its start.
     *
     * @throws IOException if the output cannot forget it.
     */
    public void startAgain() throws IOException
    {
        output.startAgain();
        check = new BackupCheck(name, BackupCheck.DISCARD);
    }

    /** Number of bytes that were written since the start. */
    public long length()
    {
        return check.length();
    }

    /** Whether all bytes are here. */
    public boolean isComplete()
    {
        return check.isComplete();
    }

    /**
     * Whether the output takes more bytes now.
     *
     * @throws IOException if it takes no more at all.
     */
    public boolean pollRoom() throws IOException
    {
        return output.pollRoom();
    }

    /**
     * Writes the next bytes.
     *
     * @throws BackupDamage if they are damaged: start again with those of another member.
     * @throws IOException if they cannot be written.
     */
    public void write(final DirectBuffer buffer, final int index, final int length) throws IOException
    {
        check.accept(buffer, index, length);
        output.write(buffer, index, length);
    }

    /**
     * Describes the bytes that were written.
     *
     * @throws BackupDamage if not all bytes are here.
     */
    public BackupSummary summary() throws BackupDamage
    {
        return check.finish();
    }

    /**
     * Makes the backup durable, and gives a file its name.
     *
     * @throws IOException if that fails, or not all bytes are here.
     */
    public BackupSummary finish() throws IOException
    {
        final BackupSummary summary = check.finish();
        output.finish();
        return summary;
    }

    /** Deletes what was written, unless it was finished. */
    @Override
    public void close() throws IOException
    {
        output.close();
    }

    /** The name of the output. */
    @Override
    public String toString()
    {
        return name;
    }
}
