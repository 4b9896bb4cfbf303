// SPDX-License-Identifier: Apache-2.0
package bank;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.processes.FreePorts;
import io.synod.simulation.ProgramHost;
import io.synod.simulation.Seeds;
import io.synod.simulation.Simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Runs the member and the client of the page, in this process. */
@Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class BankProgramsTest
{
    @TempDir
    private Path directory;

    /** Asks once a second until the seat is free. */
    private static CompletableFuture<?> reserve(final ProgramHost host)
    {
        return host.log().submit(new byte[0]).handle((answer, unknown) -> unknown == null && answer[0] == 1)
            .thenCompose(isMine -> isMine ? CompletableFuture.completedFuture(null) : reserveLater(host));
    }

    private static CompletableFuture<?> reserveLater(final ProgramHost host)
    {
        final CompletableFuture<Void> second = new CompletableFuture<>();
        final Future<?> unused = host.executor().schedule(() -> second.complete(null), 1, TimeUnit.SECONDS);
        return second.thenCompose(nothing -> reserve(host));
    }

    @Test
    void aSeatIsFreeAgainWhenItsTimeIsOver()
    {
        Simulation.of(Seat::new).programs(2, () -> BankProgramsTest::reserve).run(Seeds.first(3));
    }

    @Test
    void theClientMovesMoneyAndLooks() throws Exception
    {
        final String members = FreePorts.members(1);
        final ByteArrayOutputStream printed = new ByteArrayOutputStream();
        final InputStream in = System.in;
        final PrintStream out = System.out;
        final ExecutorService thread = Executors.newSingleThreadExecutor();
        try (PipedOutputStream keyboard = new PipedOutputStream(); InputStream pipe = new PipedInputStream(keyboard))
        {
            System.setIn(pipe);
            System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
            final Future<Boolean> member = thread.submit(() ->
            {
                BankMember.main(new String[] {"0", members, directory.resolve("data").toString()});
                return true;
            });
            BankClient.main(new String[] {members});
            keyboard.write('\n');
            keyboard.flush();
            assertEquals(true, member.get());
        }
        finally
        {
            System.setIn(in);
            System.setOut(out);
            thread.shutdownNow();
        }
        assertEquals(
            List.of("account 0 has 70", "account 1 has 130", "member 0 runs until Enter is pressed"),
            printed.toString(StandardCharsets.UTF_8).lines().sorted().toList());
    }
}
