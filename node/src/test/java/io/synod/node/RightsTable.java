// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;

import io.synod.transport.keys.Party;
import io.synod.transport.keys.Party.Right;

/**
 * Who may make which request. {@link RightsTableTest} tries every row with every combination of rights, and fails if a
 * request has no row.
 */
final class RightsTable
{
    private static final Predicate<Party> EVERYONE = with();
    private static final Predicate<Party> NOBODY = EVERYONE.negate();
    private static final Predicate<Party> APPEND = with(Right.APPEND);
    private static final Predicate<Party> READ = with(Right.READ);
    private static final Predicate<Party> ADMINISTER = with(Right.ADMINISTER);
    private static final Predicate<Party> NO_PREFIX = EVERYONE.and(party -> party.prefix().isEmpty());
    private static final Predicate<Party> READ_LOG = READ.and(NO_PREFIX);

    /**
     * One use of a request.
     *
     * @param message the request's name in the client schema.
     * @param attempt sends it, and returns how to tell whether it has taken effect.
     */
    record Row(String message, String what, Predicate<Party> allowed, Function<Attempts, BooleanSupplier> attempt)
    {
        @Override
        public String toString()
        {
            return message + ", " + what;
        }
    }

    static final List<Row> ROWS = List.of(
        new Row("Connect", "a new connection", EVERYONE, Attempts::connect),
        new Row("Connect", "to another client's stream of replies", NOBODY, Attempts::connectToOthersStream),
        new Row("Disconnect", "its own connection", EVERYONE, a -> a.disconnect(a.ownLine())),
        new Row("Disconnect", "another client's connection", NOBODY, a -> a.disconnect(a.othersLine())),
        new Row("AskStatus", "the status", EVERYONE, a -> a.askStatus(a.ownLine())),
        new Row("AskStatus", "the text of logged errors", READ_LOG, Attempts::askErrors),
        new Row("AskStatus", "on another client's connection", NOBODY, a -> a.askStatus(a.othersLine())),

        new Row("OpenSession", "a session", APPEND, a -> a.openSession(a.ownLine())),
        new Row("OpenSession", "on another client's connection", NOBODY, a -> a.openSession(a.othersLine())),
        new Row("Append", "in its own session", APPEND, a -> a.append(a.ownSession(), "app/put")),
        new Row("Append", "outside the prefix", APPEND.and(NO_PREFIX), a -> a.append(a.ownSession(), "put")),
        new Row("Append", "a command that reads", APPEND.and(READ), a -> a.append(a.ownSession(), "app/get")),
        new Row("Append", "in another client's session", NOBODY, a -> a.append(a.othersSession(), "app/put")),
        new Row("AppendBatch", "in its own session", APPEND, a -> a.appendBatch(a.ownSession(), "app/put")),
        new Row("AppendBatch", "outside the prefix", APPEND.and(NO_PREFIX), a -> a.appendBatch(a.ownSession(), "put")),
        new Row("AppendBatch", "in another client's session", NOBODY, a -> a.appendBatch(a.othersSession(), "app/put")),
        new Row("AppendWide", "in its own session", APPEND, a -> a.appendWide(a.ownSession(), "app/put")),
        new Row("AppendWide", "outside the prefix", APPEND.and(NO_PREFIX), a -> a.appendWide(a.ownSession(), "put")),
        new Row("AppendWide", "in another client's session", NOBODY, a -> a.appendWide(a.othersSession(), "app/put")),
        new Row("AppendAtomic", "in its own session", APPEND, a -> a.appendAtomic(a.ownSession(), "app/put")),
        new Row("AppendAtomic", "partly outside the prefix", APPEND.and(NO_PREFIX),
            a -> a.appendAtomic(a.ownSession(), "put")),
        new Row("AppendAtomic", "in another client's session", NOBODY,
            a -> a.appendAtomic(a.othersSession(), "app/put")),
        new Row("AppendTagged", "in its own session", APPEND, a -> a.appendTagged(a.ownSession(), "app/put")),
        new Row("AppendTagged", "outside the prefix", APPEND.and(NO_PREFIX),
            a -> a.appendTagged(a.ownSession(), "put")),
        new Row("AppendTagged", "in another client's session", NOBODY,
            a -> a.appendTagged(a.othersSession(), "app/put")),
        new Row("OpenProducer", "a new name", APPEND, a -> a.openProducer(a.ownLine())),
        new Row("OpenProducer", "on another client's connection", NOBODY, a -> a.openProducer(a.othersLine())),
        new Row("KeepAlive", "its own session", APPEND, a -> a.keepAlive(a.ownSession())),
        new Row("KeepAlive", "another client's session", NOBODY, a -> a.keepAlive(a.othersSession())),
        new Row("AskAnswers", "of its own session", APPEND, a -> a.askAnswers(a.ownSession())),
        new Row("AskAnswers", "of another client's session", NOBODY, a -> a.askAnswers(a.othersSession())),
        new Row("CloseSession", "its own session", APPEND, a -> a.closeSession(a.ownSession())),
        new Row("CloseSession", "another client's session", NOBODY, a -> a.closeSession(a.othersSession())),

        new Row("AskMachine", "a query", READ, a -> a.query(a.ownLine(), "app/get")),
        new Row("AskMachine", "outside the prefix", READ_LOG, a -> a.query(a.ownLine(), "get")),
        new Row("AskMachine", "on another client's connection", NOBODY, a -> a.query(a.othersLine(), "app/get")),
        new Row("Subscribe", "the log", READ_LOG, a -> a.subscribe(a.ownLine())),
        new Row("Subscribe", "on another client's connection", NOBODY, a -> a.subscribe(a.othersLine())),
        new Row("SubscribeFiltered", "the log", READ_LOG, Attempts::subscribeFiltered),
        new Row("Credit", "which log 0 does not count", NOBODY, Attempts::credit),
        new Row("Unsubscribe", "its own subscription", READ_LOG, a -> a.unsubscribe(a.ownReader())),
        new Row("Unsubscribe", "another client's subscription", NOBODY, a -> a.unsubscribe(a.othersLine())),

        new Row("AskStart", "a time", READ_LOG, a -> a.askStart(a.ownLine(), 0)),
        new Row("AskStart", "the end of the log", READ_LOG, a -> a.askStart(a.ownLine(), -1)),
        new Row("AskStart", "on another client's connection", NOBODY, a -> a.askStart(a.othersLine(), 0)),
        new Row("AskPosition", "the list of names", READ_LOG, Attempts::askPosition),
        new Row("SavePosition", "a new name", READ_LOG, a -> a.savePosition(a.newName(), 2)),
        new Row("SavePosition", "moves its own name", READ_LOG, a -> a.savePosition(a.ownName(), 2)),
        new Row("SavePosition", "moves another client's name", READ_LOG.and(ADMINISTER),
            a -> a.savePosition(a.othersName(), 2)),
        new Row("SavePosition", "removes its own name", READ_LOG.or(ADMINISTER), a -> a.savePosition(a.ownName(), 0)),
        new Row("SavePosition", "removes another client's name", ADMINISTER, a -> a.savePosition(a.othersName(), 0)),
        new Row("SaveStart", "a new name", READ_LOG, a -> a.saveStart(a.newName())),
        new Row("SaveStart", "another client's name", READ_LOG.and(ADMINISTER), a -> a.saveStart(a.othersName())),
        new Row("AssignSubscription", "its own name", ADMINISTER, a -> a.assign(a.ownName())),
        new Row("AssignSubscription", "another client's name", ADMINISTER, a -> a.assign(a.othersName())),

        new Row("TakeSnapshot", "a snapshot", ADMINISTER, Attempts::takeSnapshot),
        new Row("ActivateVersions", "an activation", ADMINISTER, Attempts::activateVersions),
        new Row("Skip", "the skipping of a command", ADMINISTER, Attempts::skip),
        new Row("AskBackup", "a backup", READ_LOG.and(ADMINISTER), Attempts::askBackup),
        new Row("ChangeMember", "a change of members", ADMINISTER, Attempts::changeMember));

    private RightsTable()
    {
    }

    private static Predicate<Party> with(final Right... rights)
    {
        return party -> party.rights().containsAll(List.of(rights));
    }
}
