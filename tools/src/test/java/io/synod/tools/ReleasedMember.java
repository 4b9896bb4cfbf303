// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

import io.synod.MachineKind;
import io.synod.node.NodeBuilder;
import io.synod.node.SynodNode;
import io.synod.testkit.ReleasedData;

/** A member with the options and machine kinds of the one that wrote {@code logs-RELEASE.zip}. */
final class ReleasedMember
{
    static final List<String> RELEASES = List.of("0.1.0", "0.2.0", "0.3.0", "1.0.0", "1.1.0");
    /** Each release has added a writer. */
    static final List<String> WRITERS =
        List.of("LogsWriter", "ProducersWriter", "ServicesWriter", "GraphsWriter", "SubjectsWriter");

    private ReleasedMember()
    {
    }

    /** Takes the release, the members, the data directory and the writers' classes, and runs until it is killed. */
    public static void main(final String[] args) throws Exception
    {
        builder(args[0], load(Path.of(args[3])), args[1], Path.of(args[2])).start();
        Thread.currentThread().join();
    }

    static List<String> writersOf(final String release)
    {
        return WRITERS.subList(0, RELEASES.indexOf(release) + 1);
    }

    static URLClassLoader load(final Path classes) throws IOException
    {
        return new URLClassLoader(new URL[] {classes.toUri().toURL()}, ReleasedMember.class.getClassLoader());
    }

    @SuppressWarnings("unchecked")
    static NodeBuilder builder(final String release, final ClassLoader writers, final String members, final Path data)
        throws ReflectiveOperationException
    {
        final NodeBuilder builder = SynodNode.builder(0, members, data);
        ReleasedData.NAMED_LOGS_OPTIONS.forEach(builder::option);
        for (final String writer : writersOf(release))
        {
            if (writers.loadClass(writer).getConstructor().newInstance() instanceof Function<?, ?> kinds)
            {
                ((Function<Path, List<MachineKind>>)kinds).apply(data.getParent()).forEach(builder::machineKind);
            }
        }
        return builder;
    }
}
