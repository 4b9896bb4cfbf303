// SPDX-License-Identifier: Apache-2.0
package io.synod.testkit;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Starts, kills and restarts the member processes of a cluster on this machine, and owns their directories. The caller
 * supplies the command lines. If this JVM exits before {@link #close}, a shutdown hook cleans up.
 *
 * @param <P> the type of a member's process.
 */
public final class ClusterLauncher<P extends JavaProcess> implements AutoCloseable
{
    private static final Path MEMORY = Path.of("/dev/shm");
    private static final Path TEMPORARY_FILES = Path.of(System.getProperty("java.io.tmpdir"));
    /** The space that one member's Aeron media driver may need. */
    private static final long DRIVER_BYTES = 512L << 20;
    private static final long EXIT_SECONDS = 120;

    private final Path directory;
    private final List<P> members = new CopyOnWriteArrayList<>();
    private final IntFunction<ProcessBuilder> commands;
    private final List<Path> temporary = new CopyOnWriteArrayList<>();
    private final Thread atExit = new Thread(this::cleanUp, "synod-cluster-end");
    private Path drivers;
    private int driverCount;

    /**
     * Creates the directory, but starts no process.
     *
     * @param given     the directory for data and logs; null for a temporary one.
     * @param processes creates a member's process object from its id and the path of its log.
     * @param commands  returns a member's command line, for each start.
     */
    public ClusterLauncher(
        final int size, final Path given, final BiFunction<Integer, Path, P> processes,
        final IntFunction<ProcessBuilder> commands)
    {
        this.commands = commands;
        directory = given == null ? createTemporary(TEMPORARY_FILES) : given;
        if (!directory.toFile().mkdirs() && !Files.isDirectory(directory))
        {
            throw new UncheckedIOException(
                "cannot create a directory for the members: " + directory, new IOException(directory.toString()));
        }
        IntStream.range(0, size).forEach(id -> add(processes.apply(id, logOf(id))));
        Runtime.getRuntime().addShutdownHook(atExit);
    }

    /** Creates a launcher for a changing set of processes: the caller adds them, and passes a command to each start. */
    public ClusterLauncher(final Path given)
    {
        this(0, given, null, null);
    }

    /** Adds a member without starting it, and returns its id. */
    public int add(final P member)
    {
        members.add(member);
        return members.size() - 1;
    }

    private Path createTemporary(final Path parent)
    {
        try
        {
            final Path created = Files.createTempDirectory(parent, "synod-processes-");
            temporary.add(created);
            return created;
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException("cannot create a directory for the members: " + ex, ex);
        }
    }

    /**
     * Returns the shared memory directory if it has space for this many media drivers, and otherwise the temporary
     * directory. Containers often have only 64 MiB of shared memory.
     */
    public static Path driverBase(final int count)
    {
        final boolean fits = Files.isWritable(MEMORY) && MEMORY.toFile().getUsableSpace() >= count * DRIVER_BYTES;
        return fits ? MEMORY : TEMPORARY_FILES;
    }

    /**
     * Returns an unused path, in shared memory if possible, that {@link #close} deletes. Each start of a member needs a
     * new directory for its Aeron media driver, because a killed driver's directory counts as in use until its
     * heartbeat times out.
     */
    public Path newMemoryPath()
    {
        if (drivers == null)
        {
            drivers = createTemporary(driverBase(members.size()));
        }
        return drivers.resolve(Integer.toString(driverCount++));
    }

    public Path directory()
    {
        return directory;
    }

    public Path dataOf(final int memberId)
    {
        return directory.resolve("member-" + memberId);
    }

    /** The file that receives the member's output. */
    public Path logOf(final int memberId)
    {
        return directory.resolve("member-" + memberId + ".log");
    }

    /** Makes {@link #close} keep {@link #directory} even if it is temporary. Its files may explain a failure. */
    public void keepDirectory()
    {
        temporary.remove(directory);
    }

    /** The processes, by member id. Each object lasts across restarts. */
    public List<P> members()
    {
        return Collections.unmodifiableList(members);
    }

    public P member(final int memberId)
    {
        return members.get(Objects.checkIndex(memberId, members.size()));
    }

    /** Starts all members, and does not wait for them. */
    public void startAll()
    {
        IntStream.range(0, members.size()).forEach(this::start);
    }

    /**
     * Starts or restarts a member, and does not wait for it. If its previous process was killed or stopped, first waits
     * for that process to exit.
     */
    public P start(final int memberId)
    {
        return start(memberId, commands);
    }

    /** Like {@link #start(int)}, with a command line for only this start. */
    public P start(final int memberId, final ProcessBuilder command)
    {
        return start(memberId, id -> command);
    }

    private P start(final int memberId, final IntFunction<ProcessBuilder> command)
    {
        final P member = member(memberId);
        if (member.isEnded())
        {
            member.awaitEnd(EXIT_SECONDS);
        }
        member.start(command.apply(memberId));
        return member;
    }

    /** Sends SIGKILL, and waits for the exit. */
    public void kill(final int memberId)
    {
        member(memberId).kill();
        awaitExit(member(memberId));
    }

    /** Sends SIGKILL to all members at once, and waits for their exits. */
    public void killAll()
    {
        members.forEach(JavaProcess::kill);
        members.forEach(member -> member.awaitEnd(EXIT_SECONDS));
    }

    /** A member that has exited without being asked to. */
    public Optional<P> died()
    {
        return members.stream().filter(JavaProcess::hasDied).findFirst();
    }

    /** Closes the member's standard input, which makes it shut down cleanly, and waits for the exit. */
    public void stop(final int memberId)
    {
        member(memberId).stop();
        awaitExit(member(memberId));
    }

    /** Stops all members at once. If they stopped in turn, each leader would hand over to a member about to stop. */
    public void stopAll()
    {
        final List<P> running = members.stream().filter(JavaProcess::isRunning).toList();
        running.forEach(JavaProcess::stop);
        running.forEach(member -> member.awaitEnd(EXIT_SECONDS));
    }

    private static void awaitExit(final JavaProcess member)
    {
        if (!member.awaitEnd(EXIT_SECONDS))
        {
            throw new AssertionError("killed after it did not exit within " + EXIT_SECONDS + " s:" + member);
        }
    }

    /**
     * Returns the id of the running member that leads at the highest ballot, or -1 if none leads.
     *
     * @param ballots returns the ballot at which a member leads, or 0 if it does not.
     */
    public int leader(final IntToLongFunction ballots)
    {
        long highest = 0;
        int leader = -1;
        for (int id = 0; id < members.size(); id++)
        {
            final long ballot = members.get(id).isRunning() ? ballots.applyAsLong(id) : 0;
            if (ballot > highest)
            {
                highest = ballot;
                leader = id;
            }
        }
        return leader;
    }

    /** Kills the members that still run, and deletes the temporary directories. */
    @Override
    public void close()
    {
        cleanUp();
        Runtime.getRuntime().removeShutdownHook(atExit);
    }

    private void cleanUp()
    {
        killAll();
        temporary.forEach(path -> delete(path.toFile()));
    }

    /** Deletes as much of a directory tree as it can. Returns whether its root was deleted. */
    static boolean delete(final File file)
    {
        Stream.ofNullable(Files.isSymbolicLink(file.toPath()) ? null : file.listFiles()).flatMap(Stream::of)
            .forEach(ClusterLauncher::delete);
        return file.delete();
    }
}
