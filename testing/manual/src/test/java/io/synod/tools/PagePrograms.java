// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.StringWriter;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

import javax.tools.ToolProvider;

import org.agrona.CloseHelper;

import io.synod.MachineKind;
import io.synod.store.StoreMachine;
import io.synod.testing.LocalCluster;
import io.synod.testkit.MariaDb;
import io.synod.testkit.Postgres;
import io.synod.testkit.TestDatabase;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Compiles the sources of pages in one run of the compiler, and runs their programs in this JVM. */
final class PagePrograms implements AutoCloseable
{
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private final List<PageSource> sources;
    private final URLClassLoader loader;
    /** Each is null until a program needs it. */
    private TestDatabase postgres;
    private TestDatabase mariaDb;

    /** Fails on errors and warnings, so that the manual shows no deprecated API. */
    PagePrograms(final List<ManualPage> pages, final Path classes) throws IOException
    {
        sources = pages.stream().flatMap(page -> PageSource.of(page).stream()).toList();
        final StringWriter errors = new StringWriter();
        final List<String> options = List.of("-d", classes.toString(), "-proc:none", "-Xlint:deprecation,unchecked",
            "-Werror", "--release", "17");
        assertTrue(sources.isEmpty() || ToolProvider.getSystemJavaCompiler()
            .getTask(errors, null, null, options, null, sources.stream().map(PageSource::file).toList()).call(),
            errors::toString);
        loader = new URLClassLoader(new URL[] {classes.toUri().toURL()}, getClass().getClassLoader());
    }

    /** The pages that have a program. */
    List<ManualPage> pages()
    {
        return sources.stream().filter(PageSource::isProgram).map(PageSource::page).distinct().toList();
    }

    /** Runs the programs of a page in order. Each page gets a new cluster, so pages may use the same names. */
    void run(final ManualPage page) throws Exception
    {
        final List<PageSource> own = sources.stream().filter(source -> source.page().equals(page)).toList();
        if (mention(own, "args[1]") && postgres == null)
        {
            assumeTrue(Postgres.isInstalled(), Postgres.NEEDS);
            postgres = Postgres.launch();
        }
        if (mention(own, "args[2]") && mariaDb == null)
        {
            assumeTrue(MariaDb.isInstalled(), MariaDb.NEEDS);
            mariaDb = MariaDb.launch();
        }
        try (LocalCluster cluster = mention(own, "args[0]") ? startCluster(own) : null)
        {
            final String[] args = {cluster == null ? "" : cluster.members(),
                postgres == null ? "" : postgres.url(), mariaDb == null ? "" : mariaDb.url()};
            for (final PageSource program : own.stream().filter(PageSource::isProgram).toList())
            {
                final String printed = outputOf(program, args);
                assertTrue(program.shows(printed), () -> program + " printed:\n" + printed + program.output()
                    .map(shown -> "but the page shows:\n" + shown).orElse("but no text block follows it"));
            }
        }
    }

    private static boolean mention(final List<PageSource> sources, final String text)
    {
        return sources.stream().anyMatch(source -> source.code().contains(text));
    }

    private LocalCluster startCluster(final List<PageSource> own) throws ReflectiveOperationException
    {
        final LocalCluster.Builder builder = LocalCluster.builder(1).namedLogs();
        if (mention(own, "Store.on(client)"))
        {
            builder.stateMachine(StoreMachine::new);
        }
        for (final PageSource source : own)
        {
            for (final Class<?> type : Stream.of(loader.loadClass(source.className()).getNestMembers())
                .filter(MachineKind.class::isAssignableFrom).toList())
            {
                builder.machineKind((MachineKind)type.getConstructor().newInstance());
            }
        }
        return builder.start();
    }

    private String outputOf(final PageSource program, final String[] args) throws ReflectiveOperationException
    {
        final Method main = loader.loadClass(program.className()).getMethod("main", String[].class);
        main.setAccessible(true);
        final ByteArrayOutputStream printed = new ByteArrayOutputStream();
        final PrintStream out = System.out;
        System.setOut(new PrintStream(printed, true, UTF_8));
        try
        {
            assertTimeoutPreemptively(PATIENCE, () ->
            {
                Thread.currentThread().setContextClassLoader(loader);
                try
                {
                    main.invoke(null, (Object)args);
                }
                catch (final InvocationTargetException ex)
                {
                    throw new AssertionError(
                        program + " failed after printing:\n" + printed.toString(UTF_8), ex.getCause());
                }
            }, () -> program + " did not return, after printing:\n" + printed.toString(UTF_8));
        }
        finally
        {
            System.setOut(out);
        }
        return printed.toString(UTF_8);
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(postgres, mariaDb, loader);
    }
}
