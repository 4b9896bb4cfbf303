// SPDX-License-Identifier: Apache-2.0
package io.synod.server;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import io.synod.Append;
import io.synod.client.TaggedCommands;
import io.synod.protocol.AppendRequest;
import io.synod.protocol.CommandList;
import io.synod.session.NameReader;
import io.synod.session.ProducerClaim;
import io.synod.support.SubjectFilter;
import io.synod.transport.MachineStep;
import io.synod.transport.client.AckMode;
import io.synod.transport.client.BackupKind;
import io.synod.transport.client.LogNote;
import io.synod.transport.client.MemberChange;
import io.synod.transport.client.MemberOrder;
import io.synod.transport.client.RequestInbox;
import io.synod.transport.client.RunInbox;
import io.synod.transport.client.SkipRequest;
import io.synod.transport.keys.Grants;
import io.synod.transport.keys.Party;
import io.synod.transport.keys.Party.Right;
import io.synod.transport.keys.Sessions;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class RightsCheckTest
{
    /** What a client needs for each request; a new one has to be added here. Null: every client may do it. */
    private static final Map<String, Right> NEEDED = new TreeMap<>();

    static
    {
        Stream.of("onConnect", "onDisconnect", "onKeepAlive", "onUnsubscribe", "onAskStatus")
            .forEach(name -> NEEDED.put(name, null));
        Stream.of("onOpenSession", "onOpenProducer", "onAppend", "onAppendWide", "onCloseSession", "onAskAnswers")
            .forEach(name -> NEEDED.put(name, Right.APPEND));
        Stream.of("onSubscribe", "onCredit", "onAskMachine", "onAskPosition", "onAskStart", "onSavePosition")
            .forEach(name -> NEEDED.put(name, Right.READ));
        Stream.of("onTakeSnapshot", "onAskBackup", "onChangeMember", "onAssignSubscription", "onActivateVersions")
            .forEach(name -> NEEDED.put(name, Right.ADMINISTER));
        NEEDED.put("onSubscribeFiltered", Right.READ);
        NEEDED.put("onSaveStart", Right.READ);
        NEEDED.put("onSkip", Right.ADMINISTER);
    }

    private static final String ALL = "append,read,administer";
    private static final long BILLING_BY_NAME_ONLY = 0x40055703L;

    private final List<String> passed = new ArrayList<>();
    private final List<String> audit = new ArrayList<>();
    private Party party = Party.MEMBER;
    private DirectBuffer instead;
    /** Of each session. */
    private long owner;
    private long connectionOwner;
    private Object[] passedWith;
    private final List<String> prefixes = new ArrayList<>();
    private RequestInbox checked = checkOf(LogScope.DEFAULT);

    private RequestInbox checkOf(final LogScope scope)
    {
        final RequestInbox next = (RequestInbox)Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[]{RunInbox.class}, (proxy, method, arguments) ->
            {
                passedWith = arguments;
                final boolean isReplaced = instead != null && Stream.of(arguments).anyMatch(instead::equals);
                passed.add(method.getName() + (isReplaced ? " of " + arguments[arguments.length - 1] : ""));
                return method.getReturnType() == int.class ? (Object)1 :
                    method.getReturnType() == boolean.class ? true : null;
            });
        return new RightsCheck(next, scope,
            () -> Sender.of(party), new RightsCheck.Owners(connection -> connectionOwner, session -> owner),
            (caller, request, offset, length, refusals) ->
            {
                prefixes.add(caller.prefix());
                if (caller.prefix().isEmpty() || scope == LogScope.CATALOG)
                {
                    return request;
                }
                refusals.accept("not below " + caller.prefix());
                return instead;
            },
            audit::add, audit::add);
    }

    /** Tries every request, and returns those that are passed on. */
    private Set<String> allowed(final LogScope scope, final String rights, final String logs) throws Exception
    {
        party = Party.client("billing", Right.parse(rights));
        party = logs.isEmpty() ? party : party.withLogs(logs);
        return allowed(scope);
    }

    private Set<String> allowed(final LogScope scope, final String grants) throws Exception
    {
        party = Party.client("billing", Grants.parse(grants));
        return allowed(scope);
    }

    private Set<String> allowed(final LogScope scope) throws Exception
    {
        checked = checkOf(scope);
        passed.clear();
        prefixes.clear();
        for (final Method method : RequestInbox.class.getMethods())
        {
            call(method);
        }
        return new TreeSet<>(passed);
    }

    private static Set<String> needing(final Right right, final String... more)
    {
        final Set<String> names = new TreeSet<>(List.of(more));
        NEEDED.keySet().stream().filter(name -> NEEDED.get(name) == null || NEEDED.get(name) == right)
            .forEach(names::add);
        return names;
    }

    @Test
    void aNamedLogIgnoresCredentialsThatDoNotReachIt() throws Exception
    {
        final LogScope log = LogScope.named("billing/eu");

        assertEquals(Set.of(), allowed(log, ALL, ""));
        assertEquals(Set.of(), allowed(log, ALL, "orders/"));
        assertEquals(Set.of(), allowed(log, ALL, "billing/eu/"));
        assertEquals(Set.of(), allowed(LogScope.CATALOG, ALL, ""));
        assertTrue(audit.contains("refused to billing append,read,administer,logs=orders/ on log 'billing/eu': its " +
            "credentials do not reach this log"), audit::toString);
    }

    @Test
    void aNamedLogChecksTheRightsOfCredentialsThatReachIt() throws Exception
    {
        final LogScope log = LogScope.named("billing/eu");

        assertEquals(needing(Right.APPEND), allowed(log, "append", "billing/"));
        assertEquals(List.of(""), prefixes);
        assertEquals(needing(Right.READ), allowed(log, "read", "billing/"));
        assertEquals(needing(null, "onTakeSnapshot", "onAssignSubscription", "onActivateVersions", "onSkip"),
            allowed(log, "administer", "billing/"));
        assertTrue(allowed(log, ALL, "billing/").contains("onAskBackup"));
    }

    @Test
    void aPrefixOfLogNamesLeavesOnlyTheStatusOfLogZero() throws Exception
    {
        assertEquals(needing(null), allowed(LogScope.DEFAULT, ALL, "billing/"));
    }

    @Test
    void credentialsForAllLogsReachEveryLog() throws Exception
    {
        for (final LogScope scope : List.of(LogScope.DEFAULT, LogScope.CATALOG, LogScope.named("any")))
        {
            assertEquals(NEEDED.keySet(), allowed(scope, ALL, Party.ALL_LOGS), scope::toString);
            assertEquals(List.of("", ""), prefixes);
        }
    }

    @Test
    void theCatalogServesAPrefixOnlyThroughItsStateMachine() throws Exception
    {
        assertEquals(needing(Right.APPEND, "onAskMachine"), allowed(LogScope.CATALOG, ALL, "billing/"));
        assertEquals(List.of("billing/", "billing/"), prefixes);
        assertEquals(needing(Right.APPEND, "onAskMachine"), allowed(LogScope.CATALOG, "read", "billing/"));
    }

    @Test
    void eachLogHasTheRightsOfTheGrantsThatApplyToIt() throws Exception
    {
        final String grants = "append=invoices/ read=orders/ administer=tmp/ read=@default";

        assertEquals(needing(Right.APPEND), allowed(LogScope.named("invoices/eu"), grants));
        assertEquals(needing(Right.READ), allowed(LogScope.named("orders/eu"), grants));
        assertEquals(needing(null, "onTakeSnapshot", "onAssignSubscription", "onActivateVersions", "onSkip"),
            allowed(LogScope.named("tmp/a"), grants));
        assertEquals(needing(Right.READ), allowed(LogScope.DEFAULT, grants));
        assertEquals(needing(Right.APPEND, "onAskMachine"), allowed(LogScope.CATALOG, grants));
        assertEquals(Set.of(), allowed(LogScope.named("other"), grants));
        assertTrue(audit.contains("refused to billing administer=tmp/ append=invoices/ read=@default read=orders/ on " +
            "log 'orders/eu': it has no right to append"), audit::toString);
    }

    @Test
    void rightsOnTheDefaultLogApplyNowhereElse() throws Exception
    {
        final String grants = ALL + "=@default append=a";
        final LogScope log = LogScope.named("a");

        assertEquals(NEEDED.keySet(), allowed(LogScope.DEFAULT, grants));
        assertEquals(needing(Right.APPEND, "onAskMachine"), allowed(LogScope.CATALOG, grants));
        assertEquals(needing(Right.APPEND), allowed(log, grants));
        assertFalse(log.mayReadLog(party));
        assertFalse(Sender.of(party).claimant(log).isAdministrator());
        passed.clear();
        checked.onSavePosition(1, 1, "other", 0, NameReader.NONE);
        assertEquals(List.of(), passed);
    }

    @Test
    void aPrefixOfKeysConfinesOnlyTheDefaultLog() throws Exception
    {
        assertEquals(needing(Right.READ), allowed(LogScope.named("a"), "read=@default:k/ read=a"));
        assertEquals(List.of(""), prefixes);
        assertEquals(needing(null), allowed(LogScope.DEFAULT, "read=@default:k/ read=a"));
        assertEquals(List.of("k/"), prefixes);
    }

    @Test
    void aConsumerReachesTheGroupsOnlyThroughTheirStateMachine() throws Exception
    {
        final LogScope groups = LogScope.named("orders/groups");

        assertEquals(needing(Right.READ), allowed(LogScope.named("orders/0"), "consume=orders:a"));
        assertEquals(needing(null, "onOpenSession", "onOpenProducer", "onCloseSession", "onAskAnswers",
            "onAppendWide"), allowed(groups, "consume=orders:a consume=orders:b consume=other:c"));
        assertEquals(List.of("a/ b/", "a/ b/"), prefixes);
        assertFalse(groups.mayReadLog(party));
        assertEquals(Set.of(), allowed(groups, "produce=orders consume=orders"));

        final Set<String> withRead = allowed(groups, "consume=orders:a read=orders/");
        assertTrue(withRead.contains("onAskMachine") && !withRead.contains("onAppend"), withRead::toString);
        assertTrue(allowed(groups, "consume=orders:a append,read=orders/").contains("onAppend"));
    }

    @Test
    void theStatusShowsAConsumerOnlyTheLagOfItsGroup()
    {
        final List<LogNote> notes = List.of(new LogNote(LogNote.Kind.LAG, "orders/groups", "group bill", 1),
            new LogNote(LogNote.Kind.ALARM, "orders/groups", "full", 0),
            new LogNote(LogNote.Kind.LAG, "orders/groups", "group billing", 1),
            new LogNote(LogNote.Kind.LAG, "other/groups", "group bill", 1));
        final Sender consumer = Sender.of(Party.client("app", Grants.parse("consume=orders:bill")));
        final Sender reader = Sender.of(Party.client("app", Grants.parse("consume=orders:bill read=orders/")));

        assertEquals(notes.subList(0, 2), notes.stream().filter(consumer::maySee).toList());
        assertEquals(notes.subList(0, 3), notes.stream().filter(reader::maySee).toList());
        assertEquals(notes, notes.stream().filter(Sender.of(Party.MEMBER)::maySee).toList());
    }

    private void call(final Method method) throws ReflectiveOperationException
    {
        final Object[] arguments = Stream.of(method.getParameterTypes()).map(type ->
            type == long.class ? 1L :
            type == int.class ? 0 :
            type == String.class ? "billing" :
            type == BackupKind.class ? BackupKind.COPY :
            type == AckMode.class ? AckMode.DIRECT :
            type == NameReader.class ? NameReader.NONE :
            type == AppendRequest.class ? AppendRequest.of(1, 1, new byte[8]) :
            type == SubjectFilter.class ? SubjectFilter.of("*") :
            type == SkipRequest.class ? new SkipRequest(0, new MachineStep(false, 1, 1, 1), true) :
            type == ProducerClaim.class ? new ProducerClaim("billing", ProducerClaim.Mode.NEXT, 1, 1, 0, 1) :
            type == MemberOrder.class ? new MemberOrder(MemberChange.REMOVE, 1) : (Object)new UnsafeBuffer(new byte[8]))
            .toArray();
        final Object result = method.invoke(checked, arguments);
        // The result of onAppendWide only says whether its commands follow.
        assertTrue(result == null || (Boolean)result || "onAppendWide".equals(method.getName()),
            "a frame that is refused must not come again");
    }

    @Test
    void eachRequestNeedsItsRight() throws Exception
    {
        for (final Right right : Right.values())
        {
            party = Party.client("billing", EnumSet.of(right));
            for (final Method method : RequestInbox.class.getMethods())
            {
                passed.clear();
                assertTrue(NEEDED.containsKey(method.getName()), "say which right " + method.getName() + " needs");
                final Right needed = NEEDED.get(method.getName());
                call(method);
                // A backup needs read as well.
                final boolean isAllowed = needed == null || needed == right && !"onAskBackup".equals(method.getName());
                assertEquals(isAllowed ? List.of(method.getName()) : List.of(), passed,
                    method.getName() + " with " + right);
            }
        }
        assertTrue(audit.contains("refused to billing append: it has no right to administer"), audit::toString);
    }

    @Test
    void aMemberMayDoEverything() throws Exception
    {
        for (final Method method : RequestInbox.class.getMethods())
        {
            call(method);
        }
        assertEquals(Set.copyOf(NEEDED.keySet()), Set.copyOf(passed));
    }

    /** The log has the keys of all, so whoever has a prefix gets at it only through the state machine. */
    @Test
    void aPrefixLeavesOnlyWhatTheStateMachineAllows() throws Exception
    {
        party = Party.client("billing", EnumSet.of(Right.APPEND, Right.READ), "billing/");
        final Set<String> unchecked = Set.of("onConnect", "onDisconnect", "onKeepAlive", "onUnsubscribe", "onAskStatus",
            "onOpenSession", "onOpenProducer", "onCloseSession", "onAskAnswers", "onAppendWide");
        for (final Method method : RequestInbox.class.getMethods())
        {
            call(method);
        }
        assertEquals(unchecked, Set.copyOf(passed));
        assertTrue(audit.contains("refused to billing append,read billing/: not below billing/"), audit::toString);

        passed.clear();
        instead = new UnsafeBuffer(new byte[1]);
        checked.onAppend(1, AppendRequest.of(1, 1, new byte[8]));
        assertEquals(CommandList.of(new byte[1]), ((AppendRequest)passedWith[1]).buffer());
        checked.onAskMachine(1, 1, 0, new UnsafeBuffer(new byte[8]), 0, 8);
        assertEquals(List.of("onAppend", "onAskMachine of 1"), passed);
    }

    @Test
    void onlyAMemberCanAppendARunWithoutACheckOfEachCommand()
    {
        final AppendRequest run = AppendRequest.of(1, 1, AppendRequest.PLAIN, new UnsafeBuffer(new byte[8]));
        assertEquals(1, ((RunInbox)checked).onAppendRun(1, run));

        party = Party.client("billing", Right.parse(ALL));

        assertEquals(0, ((RunInbox)checked).onAppendRun(1, run));
    }

    @Test
    void eachCommandOfAnAtomicAppendIsAuthorized()
    {
        party = Party.client("billing", EnumSet.of(Right.APPEND), "billing/");
        instead = new UnsafeBuffer(new byte[]{7});

        checked.onAppend(1, AppendRequest.of(1, 1, AppendRequest.ATOMIC, CommandList.of(new byte[2], new byte[3])));

        assertEquals(CommandList.of(new byte[]{7}, new byte[]{7}), ((AppendRequest)passedWith[1]).buffer());
    }

    @Test
    void aSubstituteKeepsTheSubjectAndTheCondition()
    {
        party = Party.client("billing", EnumSet.of(Right.APPEND), "billing/");
        instead = new UnsafeBuffer(new byte[]{7});
        final DirectBuffer list = TaggedCommands.of(Append.to("a", new byte[9]).unlessSubjectAfter(3));

        checked.onAppend(1, AppendRequest.of(1, 1, AppendRequest.TAGGED, list));

        assertEquals(TaggedCommands.of(Append.to("a", new byte[]{7}).unlessSubjectAfter(3)),
            ((AppendRequest)passedWith[1]).buffer());
    }

    /** Its number can be guessed, and the answers to its commands would go to whoever asks. */
    @Test
    void nobodyUsesTheSessionOfAnother()
    {
        owner = Sender.of(Party.client("billing", EnumSet.of(Right.APPEND))).owner();
        party = Party.client("crow", EnumSet.of(Right.APPEND));
        checked.onKeepAlive(2, 1, 5, AckMode.DIRECT);
        assertArrayEquals(new Object[]{2L, 0L, 0L, AckMode.DIRECT}, passedWith, "only the connection is kept");
        passed.clear();
        checked.onAskAnswers(2, 1, 1);
        checked.onCloseSession(2, 1);
        assertTrue(checked.onAppend(2, AppendRequest.of(1, 1, new byte[8])));

        assertEquals(List.of(), passed);
        assertEquals(List.of("refused to crow append: session 1 is not its own"), List.copyOf(Set.copyOf(audit)));
        party = Party.client("billing", EnumSet.of(Right.APPEND), "other/");
        checked.onAskAnswers(3, 1, 1);
        assertEquals(List.of(), passed, "other credentials with the same name");
        party = Party.client("billing", EnumSet.of(Right.APPEND));
        checked.onAskAnswers(3, 1, 1);
        assertEquals(List.of("onAskAnswers"), passed);
    }

    /** Some stored sessions have only 32 bits of a hash of the name. */
    @Test
    void aSessionWithoutAHashOfRightsBelongsToItsName()
    {
        party = Party.client("billing", EnumSet.of(Right.APPEND));
        owner = BILLING_BY_NAME_ONLY;
        checked.onAskAnswers(1, 1, 1);
        party = Party.client("crow", EnumSet.of(Right.APPEND));
        checked.onAskAnswers(1, 1, 1);
        assertEquals(List.of("onAskAnswers"), passed);
    }

    @Test
    void namesWithTheSameHashDoNotShareSessions()
    {
        final Sender first = Sender.of(Party.client("team-ajippl", EnumSet.of(Right.APPEND)));
        party = Party.client("team-lzvcvs", EnumSet.of(Right.APPEND));
        assertEquals((int)first.owner(), (int)Sender.of(party).owner());
        owner = first.owner();
        checked.onAskAnswers(1, 1, 1);
        assertEquals(List.of(), passed);
    }

    @Test
    void aSessionWithoutAnOwnerStillNeedsTheRightToAppend()
    {
        party = Party.client("reader", EnumSet.of(Right.READ));
        checked.onKeepAlive(2, 1, 5, AckMode.DIRECT);
        assertArrayEquals(new Object[]{2L, 0L, 0L, AckMode.DIRECT}, passedWith);
    }

    @Test
    void noRequestPassesOnTheConnectionOfAnotherOrWithoutAnyRight() throws Exception
    {
        connectionOwner = Sender.of(Party.client("billing", EnumSet.allOf(Right.class))).owner();
        party = Party.client("crow", EnumSet.allOf(Right.class));
        for (final Method method : RequestInbox.class.getMethods())
        {
            call(method);
        }
        connectionOwner = 0;
        party = Sessions.NOBODY.party();
        for (final Method method : RequestInbox.class.getMethods())
        {
            call(method);
        }
        assertEquals(List.of(), passed);
    }

    /** Whoever guesses the next number would have it before its owner. */
    @Test
    void nobodyUsesASessionThatIsNotDecidedYet()
    {
        owner = RightsCheck.UNDECIDED;
        party = Party.client("billing", EnumSet.of(Right.APPEND));
        checked.onAskAnswers(1, 1, 1);
        assertTrue(checked.onAppend(1, AppendRequest.of(1, 1, new byte[8])));
        assertEquals(List.of(), passed);
        assertEquals(List.of(), audit);
    }

    @Test
    void removingASubscriptionIsAdministrationUnlessTheClientMayOwnIt()
    {
        party = Party.client("writer", EnumSet.of(Right.APPEND));
        checked.onSavePosition(1, 1, "billing", 0, NameReader.NONE);
        assertEquals(List.of(), passed);

        party = Party.client("admin", EnumSet.of(Right.ADMINISTER));
        checked.onSavePosition(1, 1, "billing", 0, NameReader.NONE);
        assertEquals(List.of("onSavePosition"), passed);
        assertEquals("subscription 'billing' removed, asked for by admin administer", audit.get(audit.size() - 1));
    }
}
