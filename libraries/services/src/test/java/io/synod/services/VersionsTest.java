// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.support.Causes;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Old and new code side by side, without a cluster. */
class VersionsTest
{
    private static final String BOOK = "{'book':[{'account':'ann','amount':5,'kind':'CASH'}]}";

    private final Host<Ledgers.V1.State> old = Host.active(Ledgers.V1.create());

    @Test
    void newCodeIsIndistinguishableUntilItsVersionIsActive() throws IOException
    {
        final Host<?> upgraded = new Host<>(Ledgers.V2.create()).activate(old.service);
        for (final String request : List.of(BOOK, "{'turnover':[]}", "{'book':[{'account':'a','memo':'x'}]}",
            "{'book':[{'account':'a','kind':'CARD'}]}", "{'book':[{'memo':'x','amount':'x'}]}"))
        {
            final String response = old.command(request);
            assertEquals(response, upgraded.command(request));
            assertEquals(!request.equals(BOOK), response.contains("@inactive"), response);
            assertEquals(old.service.digest(), upgraded.service.digest());
        }
        assertArrayEquals(old.snapshot(), upgraded.snapshot());
        assertEquals("'result':1", upgraded.restoredAs(Ledgers.V1.create()).query("{'count':[]}"));
    }

    @Test
    void newFieldsStartEqualHoweverLongEachMemberHasRunTheNewCode() throws IOException
    {
        final Host<?> early = new Host<>(Ledgers.V2.create()).activate(old.service);
        early.command(BOOK);
        old.command(BOOK);
        final Host<?> late = old.restoredAs(Ledgers.V2.create());
        for (final Host<?> host : List.of(early, late))
        {
            host.activate(Ledgers.V2.create()).command(BOOK);
            assertEquals("'result':1005", host.command("{'turnover':[]}"));
        }
        assertArrayEquals(early.snapshot(), late.snapshot());
    }

    @Test
    void format2StartsAtAnActivation() throws IOException
    {
        final Host<?> released = new Host<>(Ledgers.V1.create()).activateInFormat1(old.service);
        final Host<?> upgraded = released.restoredAs(Ledgers.V2.create());
        assertEquals(1, upgraded.snapshot()[Long.BYTES - 1]);
        assertEquals(2, upgraded.activate(upgraded.service).snapshot()[Long.BYTES - 1]);
    }

    @Test
    void clientsCanBeOlderOrNewerThanTheMembers() throws Exception
    {
        final Ledgers.V2.Entry plain = new Ledgers.V2.Entry(null, "ann", 5, Ledgers.V2.Kind.CASH);
        assertEquals(plain, old.call(Ledgers.V2.class, ledger -> ledger.book(plain)));
        final Ledgers.V1.Entry entry = new Ledgers.V1.Entry("ann", 5, null);
        assertEquals(entry, Host.active(Ledgers.V2.create()).call(Ledgers.V1.class, ledger -> ledger.book(entry)));
        assertEquals(Reason.UNSUPPORTED, Causes.reasonOf(
            assertThrows(ExecutionException.class, () -> old.call(Ledgers.V2.class, Ledgers.V2::turnover))));
    }

    @Test
    void anAdditionWithoutANewVersionFailsAtStartup()
    {
        assertRefused(() -> Service.of(Ledgers.V2.class, Ledgers.V2.State::new),
            "@state.turnover", "Entry.memo", "Kind.CARD", "turnover()", "withVersion(2)");
    }

    @Test
    void anIncompatibleChangeFailsAtStartup()
    {
        assertRefused(() -> Service.of(Ledgers.Broken.class, Ledgers.Broken.State::new).withVersion(2),
            "book() was removed", "@state.count was removed", "count() was changed from query long () to query int ()");
    }

    private void assertRefused(final Supplier<Service<?>> code, final String... parts)
    {
        final String replayed =
            assertThrows(SynodException.class, () -> new Host<>(code.get()).activate(old.service)).getMessage();
        assertEquals(replayed, assertThrows(SynodException.class, () -> old.restoredAs(code.get())).getMessage());
        Stream.of(parts).forEach(part -> assertTrue(replayed.contains(part), replayed));
    }

    @Test
    void aServiceThatIsNotActiveYetRejectsCommandsAndHasTheSameSnapshotInAnyVersion() throws IOException
    {
        final Host<?> first = new Host<>(Ledgers.V1.create());
        final Host<?> second = new Host<>(Ledgers.V2.create());
        assertTrue(first.command(BOOK).contains("not active yet"));
        second.command(BOOK);
        assertArrayEquals(first.snapshot(), second.snapshot());
        assertEquals("'result':0", first.restoredAs(Ledgers.V2.create()).query("{'count':[]}"));
    }
}
