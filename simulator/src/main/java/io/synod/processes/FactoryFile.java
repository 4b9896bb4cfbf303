// SPDX-License-Identifier: Apache-2.0
package io.synod.processes;

import java.io.IOException;
import java.io.InvalidClassException;
import java.io.NotSerializableException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Hands a {@link MachineFactory} to a process with the same classes. */
final class FactoryFile
{
    private FactoryFile()
    {
    }

    static void write(final Path file, final MachineFactory factory) throws IOException
    {
        try (ObjectOutputStream out = new ObjectOutputStream(Files.newOutputStream(file)))
        {
            out.writeObject(factory);
        }
        catch (final NotSerializableException | InvalidClassException ex)
        {
            throw new IllegalArgumentException("the lambda that creates the state machine captures an object that " +
                "cannot be sent to other processes: " + ex.getMessage() +
                " is not serializable. This is often the test itself: use only static methods and variables", ex);
        }
    }

    static MachineFactory read(final Path file) throws IOException, ClassNotFoundException
    {
        try (ObjectInputStream in = new ObjectInputStream(Files.newInputStream(file)))
        {
            return (MachineFactory)in.readObject();
        }
    }
}
