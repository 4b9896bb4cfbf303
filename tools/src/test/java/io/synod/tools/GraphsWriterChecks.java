// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import io.synod.NamedLogs;
import io.synod.OrderedLog;
import io.synod.services.ChecksCaller;
import io.synod.services.Command;
import io.synod.services.Query;
import io.synod.services.ServiceClient;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Adds one more number to each log of {@code released/GraphsWriter.java}, and checks all that the log has. */
final class GraphsWriterChecks
{
    private static final int NEXT = 21;

    interface Shop
    {
        @Command
        @ChecksCaller
        long order(int number);

        @Command
        void confirm(long id);

        @Command
        void rename(String customer, String name);

        @Query
        List<String> orders();
    }

    private GraphsWriterChecks()
    {
    }

    static void checkAll(final NamedLogs logs) throws Exception
    {
        checkShop(ServiceClient.of(Shop.class, logs.log("shop")).blocking());
        checkSkip(logs.log("sum"));
    }

    /**
     * An order has the new name only if it still shares its customer, and is confirmed only if a replay gives it the
     * writer's id. The writer's idempotency keys expire, so they only have to load.
     */
    private static void checkShop(final Shop shop)
    {
        shop.confirm(shop.order(NEXT));
        shop.rename("odd", "Ada");
        shop.rename("even", "Bob");
        final List<String> expected = new ArrayList<>();
        for (int i = NEXT; i >= 1; i--)
        {
            expected.add(i + " true " + (i % 5 == 0 ? Optional.empty() : Optional.of(LocalDate.ofEpochDay(i))) +
                (i % 2 == 0 ? " Bob " : " Ada ") + (i - 1) / 2);
        }
        assertEquals(expected, shop.orders());
    }

    /** The log has 1, the skipped command and 2. Without the skip, its replica would stop at the second command. */
    private static void checkSkip(final OrderedLog sum) throws Exception
    {
        final byte[] answer = sum.submit("4".getBytes(StandardCharsets.UTF_8)).get();
        assertEquals("7", new String(answer, StandardCharsets.UTF_8));
        assertEquals(5, sum.endSequence().get(), "the sequence after four commands");
    }
}
