// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.ByteOrder;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.Append;
import io.synod.client.TaggedCommands;
import io.synod.client.loop.RawClient;
import io.synod.client.loop.RawClient.Line;
import io.synod.protocol.AppendRequest;
import io.synod.protocol.CommandList;
import io.synod.session.ProducerClaim;
import io.synod.support.SubjectFilter;
import io.synod.transport.MachineStep;
import io.synod.transport.client.AckMode;
import io.synod.transport.client.BackupKind;
import io.synod.transport.client.MemberChange;
import io.synod.transport.client.MemberOrder;
import io.synod.transport.client.RequestInbox;
import io.synod.transport.client.RequestOutbox;
import io.synod.transport.client.SkipRequest;
import io.synod.transport.keys.Party;
import io.synod.transport.keys.Party.Right;

import static java.nio.charset.StandardCharsets.US_ASCII;

/**
 * The requests of {@link RightsTable}, as one client sends them to member 0. Each method returns how to tell whether
 * its request has taken effect. A client that cannot have a session, subscription or name of its own uses the other
 * client's instead.
 */
final class Attempts
{
    private static final AtomicLong NUMBERS = new AtomicLong();

    /** A session, and the connection that opened it. */
    record Session(Line line, long id)
    {
    }

    private final Party party;
    private final RawClient client;
    private final RawClient other;
    private final GuardedMachine machine;
    private final Line line;

    Attempts(final Party party, final RawClient client, final RawClient other, final GuardedMachine machine)
    {
        this.party = party;
        this.client = client;
        this.other = other;
        this.machine = machine;
        line = ownLine();
    }

    Line ownLine()
    {
        return client.connect(0);
    }

    Line othersLine()
    {
        return other.connect(0);
    }

    Line ownReader()
    {
        return party.mayReadLog() ? ownLine() : othersLine();
    }

    Session ownSession()
    {
        return sessionOn(party.may(Right.APPEND) ? ownLine() : othersLine());
    }

    Session othersSession()
    {
        return sessionOn(othersLine());
    }

    private static Session sessionOn(final Line opener)
    {
        return new Session(opener, opener.openSession());
    }

    String newName()
    {
        return "name" + NUMBERS.incrementAndGet();
    }

    String ownName()
    {
        return nameOf(ownReader());
    }

    String othersName()
    {
        return nameOf(othersLine());
    }

    private String nameOf(final Line creator)
    {
        final String name = newName();
        creator.send(to -> to.sendSavePosition(1, name, 1));
        creator.expect("onSavedPosition", 1L);
        return name;
    }

    /** Returns when the member has done all that either client has asked for so far, and both have the replies. */
    void settle()
    {
        // Disconnects share a stream with the requests of sessions; all other requests use a second one.
        client.await("the commands are taken", disconnect(ownLine()));
        final Session session = othersSession();
        session.line.send(to -> to.sendAskAnswers(session.id, 1));
        submit(session, "app/last");
        session.line.expect("onResult");
        session.line.send(to -> to.sendAskMachine(1, -1, text("app/last"), 0, 8));
        session.line.expect("onMachineAnswer", 1L);
        session.line.send(to -> to.sendSubscribe(1, 1));
        session.line.expect("onCommands");
        line.status();
    }

    private static UnsafeBuffer text(final String text)
    {
        return new UnsafeBuffer(text.getBytes(US_ASCII));
    }

    /** The owner appends the first command of its session. */
    private static void submit(final Session session, final String command)
    {
        session.line.send(to -> to.sendAppend(AppendRequest.of(session.id, 1, command.getBytes(US_ASCII))));
        session.line.expect("onAcks");
    }

    /** Looks after receiving what has come for that connection. */
    private static BooleanSupplier gets(final Line receiver, final Object... message)
    {
        return () ->
        {
            receiver.client().poll();
            return receiver.has(message);
        };
    }

    BooleanSupplier connect()
    {
        return gets(ownLine(), "onMemberState");
    }

    BooleanSupplier connectToOthersStream()
    {
        othersLine();
        final int before = line.status().connections;
        line.connectToStreamOf(other);
        final boolean isConnected = line.status().connections > before;
        return () -> isConnected;
    }

    BooleanSupplier disconnect(final Line target)
    {
        // A Connect is sent in both streams, and must not arrive after the Disconnect.
        target.status();
        line.sendOn(target, RequestOutbox::sendDisconnect);
        return () ->
        {
            final long nonce = NUMBERS.incrementAndGet();
            target.send(to -> to.sendAskStatus(nonce));
            (target.client() == client ? line : othersLine()).status();
            return !target.has("onStatus", nonce);
        };
    }

    BooleanSupplier askStatus(final Line target)
    {
        line.sendOn(target, to -> to.sendAskStatus(1));
        return gets(target, "onStatus", 1L);
    }

    BooleanSupplier askErrors()
    {
        final Line own = ownLine();
        own.status();
        own.expect("onAlarm");
        return () -> own.all("onAlarm").toString().contains(GuardedMachine.POISON);
    }

    BooleanSupplier openSession(final Line target)
    {
        line.sendOn(target, to -> to.sendOpenSession(1));
        return gets(target, "onSessionOpened", 1L);
    }

    BooleanSupplier append(final Session session, final String start)
    {
        final String command = start + NUMBERS.incrementAndGet();
        ownLine().send(to -> to.sendAppend(AppendRequest.of(session.id, 1, command.getBytes(US_ASCII))));
        return () -> machine.applied.contains(command);
    }

    BooleanSupplier appendBatch(final Session session, final String start)
    {
        final String command = start + NUMBERS.incrementAndGet();
        final UnsafeBuffer batch = text("...." + command);
        batch.putInt(0, command.length(), ByteOrder.LITTLE_ENDIAN);
        ownLine().send(to -> to.sendAppend(AppendRequest.of(session.id, 1, AppendRequest.PLAIN, batch)));
        return () -> machine.applied.contains(command);
    }

    BooleanSupplier appendWide(final Session session, final String start)
    {
        final String command = start + NUMBERS.incrementAndGet();
        final DirectBuffer list = CommandList.of(command.getBytes(US_ASCII));
        ownLine().send(to -> to.sendAppend(AppendRequest.of(session.id, 1, AppendRequest.PLAIN, list).wideAfter(1)));
        return () -> machine.applied.contains(command);
    }

    BooleanSupplier appendTagged(final Session session, final String start)
    {
        final String command = start + NUMBERS.incrementAndGet();
        final DirectBuffer list = TaggedCommands.of(Append.to("app/subject", command.getBytes(US_ASCII)));
        ownLine().send(to -> to.sendAppend(AppendRequest.of(session.id, 1, AppendRequest.TAGGED, list)));
        return () -> machine.applied.contains(command);
    }

    BooleanSupplier subscribeFiltered()
    {
        final Line own = ownLine();
        own.send(to -> to.sendSubscribeFiltered(1, 1, SubjectFilter.of("*")));
        return gets(own, "onCommands", 1L);
    }

    /** The first command is allowed to everyone who may append. */
    BooleanSupplier appendAtomic(final Session session, final String start)
    {
        final String command = start + NUMBERS.incrementAndGet();
        final DirectBuffer list = CommandList.of("app/put".getBytes(US_ASCII), command.getBytes(US_ASCII));
        ownLine().send(to -> to.sendAppend(AppendRequest.of(session.id, 1, AppendRequest.ATOMIC, list)));
        return () -> machine.applied.contains(command);
    }

    BooleanSupplier openProducer(final Line target)
    {
        final ProducerClaim claim =
            new ProducerClaim("p" + NUMBERS.incrementAndGet(), ProducerClaim.Mode.NEXT, 1, 1, 0, 1L << 40);
        line.sendOn(target, to -> to.sendOpenProducer(1, claim));
        return gets(target, "onProducerOpened", 1L);
    }

    /** A keep-alive that is accepted also redirects the session's replies to its connection. */
    BooleanSupplier keepAlive(final Session session)
    {
        session.line.send(to -> to.sendAskAnswers(session.id, 1));
        submit(session, "app/put");
        final Line own = ownLine();
        own.send(to -> to.sendKeepAlive(session.id, 0, AckMode.DIRECT));
        own.status();
        session.line.send(to -> to.sendAppend(AppendRequest.of(session.id, 2, "app/put".getBytes(US_ASCII))));
        session.line.client().await("acknowledged", () -> session.line.all("onAcks").size() > 1);
        return gets(own, "onResult", session.id, 2L);
    }

    BooleanSupplier askAnswers(final Session session)
    {
        submit(session, "app/put");
        final Line own = ownLine();
        own.send(to -> to.sendAskAnswers(session.id, 1));
        return gets(own, "onResult", session.id);
    }

    BooleanSupplier closeSession(final Session session)
    {
        final Line own = ownLine();
        own.send(to -> to.sendCloseSession(session.id));
        return gets(own, "onSessionClosed", session.id);
    }

    BooleanSupplier query(final Line target, final String query)
    {
        line.sendOn(target, to -> to.sendAskMachine(1, 0, text(query), 0, query.length()));
        return gets(target, "onMachineAnswer", 1L);
    }

    BooleanSupplier subscribe(final Line target)
    {
        if (target.client() == other)
        {
            // The stream is encrypted for the client whose request opens it.
            target.send(to -> to.sendSubscribe(2, 1));
            target.expect("onCommands", 2L);
        }
        line.sendOn(target, to -> to.sendSubscribe(1, 1));
        return gets(target, "onCommands", 1L);
    }

    BooleanSupplier credit()
    {
        final Line own = ownLine();
        own.send(to -> to.sendCredit(1, Long.MAX_VALUE));
        return gets(own, "onCommands", 1L);
    }

    /** The reader has a second subscription, which shows when the first one would have received more commands. */
    BooleanSupplier unsubscribe(final Line reader)
    {
        reader.send(to -> to.sendSubscribe(1, line.status().decidedSequence + 1));
        reader.status();
        line.sendOn(reader, to -> to.sendUnsubscribe(1));
        final long next = line.status().decidedSequence + 1;
        reader.send(to -> to.sendSubscribe(2, next));
        reader.status();
        // The feeder takes its orders in turn: it has seen the request above when it serves this one.
        submit(othersSession(), "app/put");
        reader.expect("onCommands", 2L);
        final int before = reader.all("onCommands", 1L).size();
        for (int i = 2; i <= 3; i++)
        {
            final int count = i;
            submit(othersSession(), "app/put");
            reader.client().await("the next command", () -> reader.all("onCommands", 2L).size() >= count);
        }
        return () -> reader.all("onCommands", 1L).size() == before;
    }

    BooleanSupplier askStart(final Line target, final long timeNs)
    {
        line.sendOn(target, to -> to.sendAskStart(1, timeNs, ""));
        return gets(target, "onStartFound", 1L);
    }

    BooleanSupplier askPosition()
    {
        final Line own = ownLine();
        own.send(to -> to.sendAskPosition(1, ""));
        return gets(own, "onSavedPosition", 1L);
    }

    BooleanSupplier savePosition(final String name, final long nextSequence)
    {
        final Line own = ownLine();
        own.send(to -> to.sendSavePosition(1, name, nextSequence));
        return isConfirmed(own);
    }

    BooleanSupplier saveStart(final String name)
    {
        final Line own = ownLine();
        own.send(to -> to.sendSaveStart(1, name, 1_000_000, 0));
        return isConfirmed(own);
    }

    BooleanSupplier assign(final String name)
    {
        final Line own = ownLine();
        own.send(to -> to.sendAssignSubscription(1, name, "heir"));
        return isConfirmed(own);
    }

    private static BooleanSupplier isConfirmed(final Line own)
    {
        return () -> own.all("onSavedPosition", 1L).stream().anyMatch(reply -> reply.get(3).equals(0L));
    }

    BooleanSupplier takeSnapshot()
    {
        final Line own = ownLine();
        own.send(to -> to.sendTakeSnapshot(1));
        return gets(own, "onSnapshotTaken", 1L);
    }

    BooleanSupplier skip()
    {
        final Line own = ownLine();
        own.send(to -> to.sendSkip(1, new SkipRequest(0, new MachineStep(false, 1, 1, 1), true)));
        return gets(own, "onSkipStatus", 1L);
    }

    BooleanSupplier activateVersions()
    {
        final Line own = ownLine();
        own.send(to -> to.sendActivateVersions(1));
        return gets(own, "onStatus", 1L);
    }

    BooleanSupplier askBackup()
    {
        final Line own = ownLine();
        own.send(to -> to.sendAskBackup(BackupKind.COPY, 1, 0, RequestInbox.MIN_BACKUP_RATE << 10));
        return gets(own, "onBackupPart", 1L);
    }

    BooleanSupplier changeMember()
    {
        final Line own = ownLine();
        own.send(to -> to.sendChangeMember(1, new MemberOrder(MemberChange.REMOVE, 7)));
        return gets(own, "onMemberChanged", 1L);
    }
}
