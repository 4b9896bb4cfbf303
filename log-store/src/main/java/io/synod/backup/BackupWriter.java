// SPDX-License-Identifier: Apache-2.0
package io.synod.backup;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;

import org.agrona.DirectBuffer;

/**
 * Writes a backup, and verifies every byte as it passes. A file gets its final name only once it is complete and synced
 * to disk. Not thread-safe.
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
     * Begins a backup file. It is named {@code FILE.new} until it is complete, and is deleted if anything fails.
     *
     * @throws FileAlreadyExistsException if the file exists and may not be replaced.
     * @throws IOException if the file cannot be written, or another process is writing it.
     */
    public static BackupWriter create(final Path file, final boolean isReplacing) throws IOException
    {
        return create(file, file.resolveSibling(file.getFileName() + SUFFIX), isReplacing);
    }

    /** Like {@link #create(Path, boolean)}, with another temporary name in the same directory. */
    public static BackupWriter create(final Path file, final Path temporary, final boolean isReplacing)
        throws IOException
    {
        return new BackupWriter(file.toString(), new BackupFile(file, temporary, isReplacing));
    }

    /**
     * Discards what was written, so that another member can serve the backup from its start.
     *
     * @throws IOException if the output cannot discard it.
     */
    public void startAgain() throws IOException
    {
        output.startAgain();
        check = new BackupCheck(name, BackupCheck.DISCARD);
    }

    /** Changes the name that {@link #finish} gives to the file, within its directory. */
    public void rename(final Path file)
    {
        output.rename(file);
    }

    /** Number of bytes that were written since the start. */
    public long length()
    {
        return check.length();
    }

    /** Whether the whole backup has been written. */
    public boolean isComplete()
    {
        return check.isComplete();
    }

    /**
     * Returns whether the output can accept more bytes now.
     *
     * @throws IOException if it will never accept more.
     */
    public boolean pollCapacity() throws IOException
    {
        return output.pollCapacity();
    }

    /**
     * Writes the next bytes.
     *
     * @throws BackupDamage if they are damaged. The caller should start again with another member.
     * @throws IOException if they cannot be written.
     */
    public void write(final DirectBuffer buffer, final int index, final int length) throws IOException
    {
        check.accept(buffer, index, length);
        output.write(buffer, index, length);
    }

    /**
     * Describes the backup that was written.
     *
     * @throws BackupDamage if it is incomplete.
     */
    public BackupSummary summary() throws BackupDamage
    {
        return check.finish();
    }

    /**
     * Makes the backup durable. If it is a file, renames it from its temporary name to its final one.
     *
     * @throws IOException if that fails, or the backup is incomplete.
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

    @Override
    public String toString()
    {
        return name;
    }
}
