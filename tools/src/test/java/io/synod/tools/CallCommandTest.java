// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Caller;
import io.synod.machines.StateMachines;
import io.synod.services.ChecksCaller;
import io.synod.services.Command;
import io.synod.services.Query;
import io.synod.services.Service;
import io.synod.services.ServiceContext;
import io.synod.testing.LocalCluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("once")
@Tag("slow")
class CallCommandTest
{
    record Note(String text, int stars)
    {
    }

    interface Notes
    {
        @Command
        int add(String author, Note note);

        @Query
        List<Note> all();

        @Command
        @ChecksCaller
        String sign(String text);

        @Query
        @ChecksCaller
        String whoAmI();
    }

    static final class State implements Notes
    {
        final List<Note> notes = new ArrayList<>();
        private final ServiceContext context;

        State(final ServiceContext context)
        {
            this.context = context;
        }

        @Override
        public String sign(final String text)
        {
            return whoAmI() + " " + add(whoAmI(), new Note(text, 0));
        }

        @Override
        public String whoAmI()
        {
            return context.caller().map(Caller::name).orElse("unnamed");
        }

        @Override
        public int add(final String author, final Note note)
        {
            notes.add(new Note(author + ": " + note.text(), note.stars()));
            return notes.size();
        }

        @Override
        public List<Note> all()
        {
            return notes;
        }
    }

    private static String synod(final LocalCluster cluster, final int exitCode, final String... arguments)
    {
        final Processes.Run run = Processes.synod(Stream.concat(Stream.of(arguments),
            Stream.of("--members", cluster.members(), "--timeout", "60s")).toArray(String[]::new));
        assertEquals(exitCode, run.exitCode(), run.out() + run.err());
        return (run.out() + run.err()).strip();
    }

    @Test
    void eachCallNeedsItsRight(@TempDir final Path directory)
    {
        final String keys = directory.resolve("cluster.keys").toString();
        assertEquals(0, Processes.synod("keys", "new", keys).exitCode());
        final BiFunction<String, String, String> client = (name, rights) ->
        {
            final String file = directory.resolve(name + ".keys").toString();
            final List<String> words = new ArrayList<>(List.of("keys", "client", name, file, "--from", keys));
            words.addAll(List.of(rights.split(" ")));
            assertEquals(0, Processes.synod(words.toArray(String[]::new)).exitCode());
            return "--keys=" + file;
        };
        final String writer = client.apply("writer", "--may append");
        final String reader = client.apply("reader", "--may read");
        final String confined = client.apply("ann", "--may append,read --prefix ann/");
        try (LocalCluster cluster = LocalCluster.builder(1).option("keys", keys)
            .option("limits.maxCommandLength", "20000").stateMachine(() -> Service.of(Notes.class, State::new)).start())
        {
            assertTrue(synod(cluster, 0, "call", writer, "add", "ann", "{}").contains("\"result\":1"));
            assertTrue(synod(cluster, 1, "call", writer, "all").contains("is a query"));
            assertTrue(synod(cluster, 0, "call", reader, "all").contains("ann: null"));
            synod(cluster, 2, "call", reader, "add", "ann", "{}");
            assertTrue(synod(cluster, 2, "call", confined, "all").contains("@denied"));
            assertTrue(synod(cluster, 2, "call", confined, "@hold", "bob/1", "1", "5000").contains("@denied"));
            synod(cluster, 0, "call", confined, "@hold", "ann/1", "1", "5000");

            assertTrue(synod(cluster, 0, "call", confined, "whoAmI").contains("ann"));
            assertTrue(synod(cluster, 0, "call", "--keys=" + keys, "whoAmI").contains("unnamed"));
            final String key = "--idempotency-key=17";
            assertTrue(synod(cluster, 0, "call", confined, key, "sign", "a").contains("ann 2"));
            assertTrue(synod(cluster, 0, "call", confined, key, "--key-retention=1h", "sign", "a").contains("ann 2"));
            assertTrue(synod(cluster, 1, "call", confined, key, "sign", "b").contains("@key-reused"));
            assertTrue(synod(cluster, 0, "call", writer, key, "sign", "a").contains("writer 3"));

            // Only without their caller do these fit into a query and into a command.
            assertTrue(synod(cluster, 0, "call", confined, "sign", "x".repeat(16_350)).contains("ann 4"));
            assertTrue(synod(cluster, 1, "call", confined, "sign", "x".repeat(19_980)).contains("@too-long"));
        }
    }

    @Test
    void callsCommandsAndQueriesAndTailShowsOnlyTheCommands()
    {
        try (LocalCluster cluster = LocalCluster.builder(1)
            .stateMachine(() -> new StateMachines().add("notes", Service.of(Notes.class, State::new))).start())
        {
            assertEquals("{\"sequence\":1,\"result\":1}",
                synod(cluster, 0, "call", "--machine=notes", "add", "1 \"ann", "{\"text\":\"é\",\"stars\":5}"));
            assertEquals("{\"sequence\":1,\"result\":[{\"stars\":5,\"text\":\"1 \\\"ann: é\"}]}",
                synod(cluster, 0, "call", "--machine=notes", "all"));
            assertTrue(synod(cluster, 1, "call", "--machine=notes", "add", "5", "{}").contains("write '\"5\"'"));
            assertTrue(synod(cluster, 1, "call", "--machine=notes", "add", "ann", "{\"stars\":5,}")
                .contains("argument 2 was sent as a string, because it is not valid JSON near line 1, column 12"));
            assertTrue(synod(cluster, 1, "call", "--machine=notes", "add", "ann", "{\"stars\":null}")
                .contains(".stars: it is null"));
            assertTrue(synod(cluster, 1, "call", "--machine=other", "all").contains("no state machine is named"));
            assertTrue(synod(cluster, 1, "call", "all").contains("not a service"));
            assertTrue(synod(cluster, 2, "call", "--machine=much-too-long", "all").contains("--machine"));

            final List<String> log = synod(cluster, 0, "tail").lines().toList();
            assertEquals(1, log.size(), log::toString);
            assertTrue(log.get(0).endsWith("ann\",{\"text\":\"é\",\"stars\":5}]}"), log::toString);
        }
    }
}
