// SPDX-License-Identifier: Apache-2.0
package io.synod.client.catalog;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

import io.synod.Consistency;
import io.synod.LogOptions;
import io.synod.NamedLogs;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.spi.ReservedProperties;
import io.synod.support.Causes;
import io.synod.support.Names;

/** Sends applications' requests to the catalog. Every command can be repeated safely. Thread-safe; never blocks. */
public final class CatalogClient
{
    /** The maximum number of creations in flight. Others wait, so that their queries do not crowd out lookups. */
    private static final int MAX_CREATING = 32;

    private final CatalogLink link;
    private final LongSupplier tokens;
    private final Queue<CompletableFuture<Void>> waiting = new ArrayDeque<>();
    private int creating;
    private boolean isStarting;

    /** {@code tokens} returns random numbers. */
    public CatalogClient(final CatalogLink link, final LongSupplier tokens)
    {
        this.link = link;
        this.tokens = tokens;
    }

    /** Creates a log, and completes when it has a leader. */
    public CompletableFuture<CatalogEntry> create(final String name, final LogOptions options, final boolean mayExist)
    {
        final Request request = new Request.Create(
            LogNames.check(name), Objects.requireNonNull(options, "options must not be null"), tokens.getAsLong());
        final CompletableFuture<Void> turn = new CompletableFuture<>();
        final CompletableFuture<CatalogEntry> created = turn.thenCompose(started -> submit(request))
            .thenCompose(answer ->
            {
                if (answer.status() != Status.OK && !(mayExist && answer.status() == Status.EXISTS))
                {
                    throw failure(answer, name);
                }
                return awaitCreation(name);
            })
            .whenComplete((entry, failure) -> startCreations(null));
        startCreations(turn);
        // Return a copy, so that a caller's cancellation does not cancel the step that starts the next creation.
        return created.copy();
    }

    /**
     * Starts as many waiting creations as the limit allows. {@code turn} is a creation to queue, or null if a creation
     * has ended. A creation that fails immediately calls this method again. That nested call starts nothing, so that
     * the stack cannot overflow.
     */
    private void startCreations(final CompletableFuture<Void> turn)
    {
        synchronized (waiting)
        {
            if (turn == null)
            {
                creating--;
            }
            else
            {
                waiting.add(turn);
            }
            if (isStarting)
            {
                return;
            }
            isStarting = true;
        }
        for (CompletableFuture<Void> next = nextTurn(); next != null; next = nextTurn())
        {
            next.complete(null);
        }
    }

    private CompletableFuture<Void> nextTurn()
    {
        synchronized (waiting)
        {
            isStarting = creating < MAX_CREATING && !waiting.isEmpty();
            creating += isStarting ? 1 : 0;
            return isStarting ? waiting.remove() : null;
        }
    }

    /**
     * Looks up a log, and waits until its creation is complete. A log must not be used before that, because its
     * creation can still start over with a new id.
     */
    public CompletableFuture<CatalogEntry> awaitCreation(final String name)
    {
        return await(new Request.Find(LogNames.check(name), true), name, answer -> answer.entries().get(0));
    }

    /** A log, and whether a member has said that its subscribers need the reader of its machine kind. */
    public record Found(CatalogEntry entry, boolean needsReader)
    {
    }

    /** Like {@link #awaitCreation}, for a log that is to be opened. */
    public CompletableFuture<Found> lookUp(final String name)
    {
        return await(new Request.Find(LogNames.check(name), true), name,
            answer -> new Found(answer.entries().get(0), Answer.NEEDS_READER.equals(answer.text())));
    }

    /**
     * Repeats a query about a log while {@link Request#isEarly} is true of the answer. Stops if the caller completes
     * the returned future.
     */
    <T> CompletableFuture<T> await(final Request query, final String name, final Function<Answer, T> mapper)
    {
        final CompletableFuture<T> result = new CompletableFuture<>();
        repeat(query, name, mapper, result);
        return result;
    }

    private <T> void repeat(
        final Request query, final String name, final Function<Answer, T> mapper, final CompletableFuture<T> result)
    {
        final CompletableFuture<Answer> unused = ask(query).whenComplete((answer, failure) ->
        {
            if (failure != null || answer.status() != Status.OK)
            {
                result.completeExceptionally(failure != null ? failure : failure(answer, name));
            }
            else if (!query.isEarly(answer))
            {
                result.complete(mapper.apply(answer));
            }
            else if (!result.isDone())
            {
                repeat(query, name, mapper, result);
            }
        });
    }

    /** Looks up a log in any state. */
    public CompletableFuture<Optional<CatalogEntry>> find(final String name)
    {
        return ask(new Request.Find(LogNames.check(name), false)).thenApply(answer -> switch (answer.status())
        {
            case OK -> Optional.of(answer.entries().get(0));
            case MISSING, FAILED -> Optional.<CatalogEntry>empty();
            default -> throw failure(answer, name);
        });
    }

    /** Changes a log's options. It starts over if another client has changed them meanwhile. */
    public CompletableFuture<CatalogEntry> alter(final String name, final UnaryOperator<LogOptions> change)
    {
        Objects.requireNonNull(change, "change must not be null");
        return awaitCreation(name).thenCompose(entry ->
        {
            final LogOptions options =
                Objects.requireNonNull(change.apply(entry.options()), "the changed options must not be null");
            final String refusal = Alterations.refusalOf(entry.options(), options);
            if (refusal != null)
            {
                throw new IllegalArgumentException("the log '" + name + "' cannot be altered in this way: " + refusal);
            }
            return options.equals(entry.options()) ? CompletableFuture.completedFuture(entry) :
                submit(new Request.Alter(name, entry.token(), entry.revision(), options))
                    .thenCompose(answer -> afterAlter(answer, name, options, change));
        });
    }

    /**
     * Handles the answer to an alteration, and starts over after a conflict. A resent command also conflicts with its
     * own first attempt, so the change is not repeated if the log already has the wanted options.
     */
    private CompletableFuture<CatalogEntry> afterAlter(
        final Answer answer, final String name, final LogOptions options, final UnaryOperator<LogOptions> change)
    {
        if (answer.status() != Status.OK && answer.status() != Status.CONFLICT)
        {
            throw failure(answer, name);
        }
        return answer.status() == Status.OK ? awaitCreation(name) :
            alter(name, current -> current.equals(options) ? current : change.apply(current));
    }

    /** Returns the client for recovering logs that have lost their majority. */
    public RecoveryClient recoveries()
    {
        return new RecoveryClient(this, tokens);
    }

    /** Drops a log, and completes with its last entry. */
    public CompletableFuture<CatalogEntry> drop(final String name)
    {
        return find(name).thenCompose(found ->
        {
            final CatalogEntry entry = found.orElseThrow(() -> missing(name));
            if (ReservedProperties.hasDecisions(entry.options()))
            {
                throw new SynodException(Reason.UNSUPPORTED, RecoveryClient.keepsDecisions(name, "dropped"));
            }
            return submit(new Request.Drop(name, entry.token())).thenApply(answer ->
            {
                requireOk(answer, name);
                return entry;
            });
        });
    }

    /** Lists the logs whose names start with a prefix, in the order of the names. */
    public CompletableFuture<List<CatalogEntry>> list(final String prefix)
    {
        Objects.requireNonNull(prefix, "prefix must not be null");
        return Names.isPathPrefix(prefix, NamedLogs.MAX_NAME_LENGTH) ?
            listAfter(prefix, "", new ArrayList<>()) : CompletableFuture.completedFuture(List.of());
    }

    private CompletableFuture<List<CatalogEntry>> listAfter(
        final String prefix, final String after, final List<CatalogEntry> entries)
    {
        return ask(new Request.Page(prefix, after)).thenCompose(answer ->
        {
            requireOk(answer, prefix);
            entries.addAll(answer.entries());
            return answer.text().isEmpty() ?
                CompletableFuture.completedFuture(entries) : listAfter(prefix, answer.text(), entries);
        });
    }

    private CompletableFuture<Answer> ask(final Request query)
    {
        return link.query(CatalogCodec.encode(query), Consistency.LINEARIZABLE).thenApply(CatalogCodec::decodeAnswer);
    }

    /** Returns a revision that includes every change that completed before this call. */
    public CompletableFuture<Long> revision()
    {
        return ask(new Request.Dropped(List.of())).thenApply(Answer::revision);
    }

    CompletableFuture<Answer> submit(final Request command)
    {
        return link.submit(CatalogCodec.encode(command)).thenApply(CatalogCodec::decodeAnswer)
            .exceptionallyCompose(ex -> isLost(ex) ? submit(command) : CompletableFuture.failedFuture(ex));
    }

    private static boolean isLost(final Throwable thrown)
    {
        return Causes.hasReason(thrown, Reason.UNKNOWN_OUTCOME) || Causes.hasReason(thrown, Reason.RESULT_LOST);
    }

    private static void requireOk(final Answer answer, final String name)
    {
        if (answer.status() != Status.OK)
        {
            throw failure(answer, name);
        }
    }

    private static SynodException missing(final String name)
    {
        return new SynodException(Reason.NO_SUCH_LOG, "there is no log '" + name + "': check the name, or create it");
    }

    static SynodException failure(final Answer answer, final String name)
    {
        return switch (answer.status())
        {
            case EXISTS -> new SynodException(Reason.LOG_EXISTS,
                "the log '" + name + "' exists already: use it, or drop it first");
            case MISSING -> missing(name);
            case TOO_MANY -> new SynodException(Reason.LIMIT_REACHED, "the log '" + name + "' cannot be created, " +
                "because a cluster is limited to " + NamedLogs.MAX_LOGS + " named logs: drop logs that are not in use");
            case FAILED -> new SynodException(
                Update.Fail.isLimit(answer.text()) ? Reason.LIMIT_REACHED : Reason.NO_SUCH_LOG,
                "the log '" + name + "' could not be created on " + answer.text());
            case NOT_PERMITTED -> new SynodException(Reason.NOT_PERMITTED, answer.text());
            default -> new SynodException(Reason.UNSUPPORTED,
                "the catalog does not understand a request for '" + name + "': upgrade the members");
        };
    }
}
