// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.xa;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import io.synod.Consistency;
import io.synod.OrderedLog;
import io.synod.branches.BranchKeys;
import io.synod.branches.BranchTable;
import io.synod.failure.Reason;
import io.synod.machines.MachineLog;
import io.synod.node.ClientConfig;
import io.synod.store.KeyRange;
import io.synod.store.KeyValue;
import io.synod.store.Op;
import io.synod.store.ReadResult;
import io.synod.store.Store;
import io.synod.support.Causes;
import io.synod.tools.cli.ClientCommand;
import io.synod.tools.cli.CommandClient;
import io.synod.tools.cli.CommandText;
import io.synod.tools.cli.Exit;
import io.synod.tools.cli.LogChoice;
import io.synod.tools.cli.TimeOption;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The base of the {@code xa} commands. It reads each application's table of XA transaction branches from a store. */
abstract class XaStoreCommand extends ClientCommand
{
    @Mixin
    private LogChoice log = new LogChoice();

    @Option(
        names = "--application",
        paramLabel = "NAME",
        description = "Only this application. Credentials with a key prefix need this option.")
    private String application;

    @Option(
        names = "--machine",
        paramLabel = "NAME",
        description = "The store's name, if the members host several state machines on the log.")
    private String machine;

    @Option(
        names = "--timeout",
        paramLabel = "TIME",
        converter = TimeOption.class,
        description = "How long to wait for the leader, for example 500ms. Default: 10s.")
    private long timeoutNs = TimeUnit.SECONDS.toNanos(10);

    abstract int run(Store store, List<BranchTable> tables)
        throws InterruptedException, ExecutionException, TimeoutException;

    @Override
    public final Integer call() throws InterruptedException
    {
        if (application != null && !BranchKeys.isName(application))
        {
            throw mistake("--application '" + application + "' must be a name as given to SynodXa.builder");
        }
        final ClientConfig config = config();
        try (CommandClient connection = CommandClient.connect(config);
            Store store = storeOn(log.of(connection.client(), config, timeoutNs)))
        {
            final List<BranchTable> tables = new ArrayList<>();
            final KeyRange range =
                application == null ? KeyRange.prefix(BranchKeys.ROOT) : KeyRange.of(new BranchKeys(application).id());
            for (final String name : applications(store, range))
            {
                tables.add(await(BranchTable.read(store, new BranchKeys(name))));
            }
            return application != null && tables.isEmpty() ?
                printError("the store has no application '" + application + "'") : run(store, tables);
        }
        catch (final TimeoutException ex)
        {
            return unreachable("no leader of " + config.members() + " responds within " + TimeOption.text(timeoutNs) +
                "; raise --timeout, or run 'synod doctor'");
        }
        catch (final ExecutionException ex)
        {
            final Reason reason = Causes.reasonOf(ex);
            if (reason == Reason.NO_STATE_MACHINE)
            {
                return printError("this log has no store, so it holds no XA transactions. Select the application's " +
                    "store with --log or --machine; 'synod log list' shows the logs (" + ex.getCause().getMessage() +
                    ")");
            }
            return printError(ex.getCause().getMessage(), reason == Reason.NOT_PERMITTED ? Exit.USAGE : Exit.FINDING);
        }
    }

    private Store storeOn(final OrderedLog chosen)
    {
        return Store.on(machine == null ? chosen : MachineLog.of(chosen, machine));
    }

    final List<String> applications(final Store store, final KeyRange range)
        throws InterruptedException, ExecutionException, TimeoutException
    {
        final List<String> names = new ArrayList<>();
        final ReadResult all = await(store.read(Op.list(range).withoutValues(), Consistency.LINEARIZABLE));
        for (final KeyValue found : all.keys())
        {
            final String name = found.key().split("/", -1)[1];
            if (BranchKeys.isName(name) && new BranchKeys(name).id().equals(found.key()))
            {
                names.add(name);
            }
        }
        return names;
    }

    final <T> T await(final CompletableFuture<T> future)
        throws InterruptedException, ExecutionException, TimeoutException
    {
        return future.get(timeoutNs, TimeUnit.NANOSECONDS);
    }

    /** Escapes line breaks and control characters in text from the store. */
    static String printable(final String text)
    {
        return CommandText.escaped(text.getBytes(UTF_8));
    }
}
