// SPDX-License-Identifier: Apache-2.0
package io.synod.catalog;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.function.Predicate;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.ReplicatedStateMachine;
import io.synod.StateLimit;
import io.synod.client.catalog.Answer;
import io.synod.client.catalog.CatalogCodec;
import io.synod.client.catalog.CatalogEntry;
import io.synod.client.catalog.Recovery;
import io.synod.client.catalog.Request;
import io.synod.client.catalog.Status;
import io.synod.upgrade.UpgradeQueries;

/** The state machine of log 1: decodes requests for the {@link Catalog}, and encodes its answers. */
public final class CatalogMachine implements ReplicatedStateMachine
{
    /** The most entries in one page of a listing. With the longest names and options, a page takes 300 KiB. */
    static final int PAGE_LENGTH = 128;

    private final Catalog catalog;
    private final Runnable onChange;
    private final StateLimit rights = new CatalogRights();
    private final Predicate<String> hasReader;

    /** Creates a machine that knows no machine kinds. */
    public CatalogMachine(final Catalog catalog, final Runnable onChange)
    {
        this(catalog, onChange, kind -> false);
    }

    /**
     * {@code onChange} is called on the applier's thread after each change of the catalog, and must not block. {@code
     * hasReader} tests the name of a machine kind. Only queries use it, so members may differ.
     */
    CatalogMachine(final Catalog catalog, final Runnable onChange, final Predicate<String> hasReader)
    {
        this.hasReader = hasReader;
        this.catalog = catalog;
        this.onChange = onChange;
    }

    @Override
    public void onCommand(final Command command, final Reply reply)
    {
        final Request request = decode(command.buffer(), command.offset(), command.length());
        send(apply(command.sequence(), request), reply);
    }

    Answer apply(final long sequence, final Request request)
    {
        final Status status = catalog.apply(sequence, request);
        onChange.run();
        return answer(status, request instanceof Request.Refused refused ? refused.cause() : "", List.of());
    }

    @Override
    public void onQuery(final Query query, final Reply reply)
    {
        if (UpgradeQueries.isOne(query.buffer(), query.offset(), query.length()))
        {
            send(answer(Status.OK, "", List.of()), reply);
            return;
        }
        final Request request = decode(query.buffer(), query.offset(), query.length());
        final Answer answer = ask(request);
        if (request == null || !request.isEarly(answer) || !query.waitForChange())
        {
            send(answer, reply);
        }
    }

    Answer ask(final Request request)
    {
        if (request instanceof Request.Find find)
        {
            final CatalogEntry entry = catalog.find(find.name());
            final String failure = catalog.failureOf(find.name());
            final boolean needsReader = entry != null && entry.options().machine().filter(hasReader).isPresent();
            return entry != null ? answer(Status.OK, needsReader ? Answer.NEEDS_READER : "", List.of(entry)) :
                failure != null ? answer(Status.FAILED, failure, List.of()) : answer(Status.MISSING, "", List.of());
        }
        if (request instanceof Request.Await await)
        {
            final CatalogEntry entry = catalog.find(await.name());
            return entry == null ? answer(Status.MISSING, "", List.of()) :
                new Answer(Status.OK, catalog.revision(), "", List.of(entry), List.of(), catalog.recovery(entry.id()));
        }
        if (request instanceof Request.Page page)
        {
            return pageOf(catalog.page(page.prefix(), page.after(), PAGE_LENGTH));
        }
        if (request instanceof Request.VisiblePage visible)
        {
            return pageOf(catalog.page(visible.page().prefix(), visible.page().after(), Integer.MAX_VALUE).stream()
                .filter(entry -> visible.grants().show(entry.name())).limit(PAGE_LENGTH).toList());
        }
        if (request instanceof Request.Dropped dropped)
        {
            return new Answer(Status.OK, catalog.revision(), "", List.of(),
                dropped.ids().stream().filter(catalog::isDropped).toList(), Recovery.NONE);
        }
        return request instanceof Request.Refused refused ?
            answer(Status.NOT_PERMITTED, refused.cause(), List.of()) : answer(Status.MALFORMED, "", List.of());
    }

    private Answer pageOf(final List<CatalogEntry> entries)
    {
        return answer(Status.OK, entries.size() < PAGE_LENGTH ? "" : entries.get(PAGE_LENGTH - 1).name(), entries);
    }

    private Answer answer(final Status status, final String text, final List<CatalogEntry> entries)
    {
        return new Answer(status, catalog.revision(), text, entries, List.of(), Recovery.NONE);
    }

    /** Returns null if the bytes are not a request. */
    static Request decode(final DirectBuffer buffer, final int offset, final int length)
    {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return CatalogCodec.decodeRequest(bytes);
    }

    private static void send(final Answer answer, final Reply reply)
    {
        final byte[] bytes = CatalogCodec.encode(answer);
        reply.reply(new UnsafeBuffer(bytes), 0, bytes.length);
    }

    @Override
    public StateLimit limit()
    {
        return rights;
    }

    @Override
    public long digest()
    {
        return catalog.digest();
    }

    @Override
    public boolean needsTrialRestore()
    {
        return false;
    }

    @Override
    public Snapshot snapshot()
    {
        final byte[] copy = CatalogCodec.bytesOf(catalog, (out, state) -> state.writeTo(out));
        return out -> out.write(copy);
    }

    @Override
    public void restore(final InputStream in) throws IOException
    {
        catalog.readFrom(new DataInputStream(in));
        onChange.run();
    }
}
