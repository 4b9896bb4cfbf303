// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import java.util.function.LongToIntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import io.synod.Consistency;
import io.synod.ReplicatedStateMachine;
import io.synod.machine.VersionedPart;
import io.synod.protocol.MemberSet;
import io.synod.simulator.application.Application;
import io.synod.simulator.application.SimProcess;
import io.synod.simulator.check.Violation;
import io.synod.simulator.plan.Fault;

/** Checks one run of a {@link Simulation}: the members' state machines, and the results that clients receive. */
final class Judge<M extends ReplicatedStateMachine> implements Application
{
    private final Code<M> code;
    /** This field and the next are null in a run without an upgrade. */
    private final Upgrade<M> upgrade;
    private Compatibility<M> compatibility;
    /** The members that start with the new code of an upgrade. */
    private long upgraded = MemberSet.EMPTY;
    private boolean isDeployed;
    private final Workload workload;
    private final Consumer<String> lines;
    private final IntConsumer faults;
    private final Consumer<Name> names;
    private Reference<M> reference;
    final Clients clients;
    /** The objects that all programs of this run share, by type. */
    private final Map<Class<?>, Object> shared = new HashMap<>();
    private final int longest;
    private LongSupplier clock = () -> 0;
    private Failure failure;
    private int tooLong;

    /**
     * Creates a judge for one run.
     *
     * @param longest the maximum command length that members accept.
     * @param lines   receives the trace, line by line; may be null.
     * @param faults receives the {@link Fault#number} that identifies each injected fault.
     * @param names receives the {@link Name} (client and request number) of each command and query that is sent.
     */
    Judge(
        final Code<M> code,
        final Upgrade<M> upgrade,
        final Workload workload,
        final int longest,
        final Consumer<String> lines,
        final IntConsumer faults,
        final Consumer<Name> names)
    {
        this.faults = faults;
        this.names = names;
        this.code = code;
        this.upgrade = upgrade;
        this.workload = workload;
        this.lines = lines;
        reference = new Reference<>(code.machines());
        compatibility = newCompatibility();
        clients = new Clients(workload);
        this.longest = longest;
        final int activation =
            Math.max(reference.versions().longestActivation(), reference(true).versions().longestActivation());
        tooLong = activation > longest ? activation : 0;
    }

    private Compatibility<M> newCompatibility()
    {
        return upgrade == null ? null : new Compatibility<>(upgrade.old().machines(), code.machines());
    }

    void clock(final LongSupplier newClock)
    {
        clock = newClock;
    }

    /** The expected behavior of the old or the new code. Without an upgrade, they are the same. */
    Reference<M> reference(final boolean isOld)
    {
        return isOld && upgrade != null ? compatibility.old : reference;
    }

    @Override
    public ReplicatedStateMachine newMachine(final int memberId)
    {
        final boolean isOld = upgrade != null && !MemberSet.contains(upgraded, memberId);
        tell(() -> "member " + memberId + " starts" +
            (upgrade == null ? "" : isOld ? " with the old code" : " with the new code"));
        return new CheckedMachine<>(memberId, (isOld ? upgrade.old() : code).machines().get(), isOld, this);
    }

    @Override
    public void deploy(final long membersWithNewCode, final boolean isLastStep)
    {
        upgraded = membersWithNewCode;
        isDeployed = isLastStep;
    }

    @Override
    public boolean hasCommands()
    {
        return reference.sequenceAt(reference.size()) > 0;
    }

    @Override
    public boolean isUpgraded()
    {
        return upgrade == null ||
            isDeployed && reference.versions().versioned().stream().noneMatch(VersionedPart::isPending);
    }

    @Override
    public boolean maySend(final int client, final int number, final int count)
    {
        // Each client saves a quarter of its requests, so that the new version always gets some.
        return isUpgraded() || !upgrade.lateClients().contains(client) && number <= count - count / 4;
    }

    /** The expected outcome of the next event at a member that has already applied {@code index} events. */
    Outcome expected(final int index, final Event event, final boolean isOld)
    {
        if (event.isRestored() && (index == reference.size() || !event.isSame(reference.event(index))))
        {
            reference = reference.through(index);
            clients.restore(reference.sequenceAt(index));
            compatibility = newCompatibility();
            IntStream.range(0, upgrade == null ? 0 : index)
                .forEach(kept -> compatibility.add(reference.event(kept), () -> reference.outcome(kept)));
        }
        if (index < reference.size())
        {
            if (!event.isSame(reference.event(index)))
            {
                throw new Failure("bug in Synod: members apply different commands", "", null);
            }
            return reference(isOld).outcome(index);
        }
        final Name name = event.isCommand() ? clients.place(event) : null;
        if (upgrade == null)
        {
            add(event);
        }
        else
        {
            compatibility.add(event, () -> add(event));
        }
        if (name != null)
        {
            clients.onApplied(reference.outcome(index).answer());
        }
        return reference(isOld).outcome(index);
    }

    private Outcome add(final Event event)
    {
        reference.add(event);
        return reference.outcome(reference.size() - 1);
    }

    /** Compares a member's reaction to a query with that of the other code, if that is in the same state. */
    void checkOtherCode(
        final int index, final ReplicatedStateMachine.Query query, final QueryOutcome reaction, final boolean isOld)
    {
        if (upgrade != null && index == reference(!isOld).size())
        {
            final QueryOutcome other = reference(!isOld).ask(query);
            Compatibility.compare(isOld ? reaction : other, isOld ? other : reaction);
        }
    }

    void checkInvariants(final M machine, final boolean isOld)
    {
        check(isOld ? upgrade.old().invariants() : code.invariants(), machine);
    }

    private void check(final List<Invariant<M>> invariants, final M machine)
    {
        for (final Invariant<M> invariant : invariants)
        {
            if (!invariant.holds().test(machine))
            {
                throw new Failure("invariant violated: " + invariant.name(), "", null);
            }
        }
    }

    String describe(final Event event, final int index)
    {
        if (event.isRestored())
        {
            return "the restore, " + reference.describePosition(index);
        }
        if (event.activation() != null)
        {
            return "the activation of version " + event.activation().version() + ", " +
                reference.describePosition(index);
        }
        if (!event.isCommand())
        {
            return "timer " + event.timerId() + ", " + reference.describePosition(index);
        }
        final Name name = clients.at(event.sequence());
        return (name == null ? "a command" : clients.describe(name)) + ", sequence " + event.sequence();
    }

    /**
     * Records a failure, and returns the first failure of the run. Throwing alone is not enough, because the code under
     * test might catch the error.
     */
    Failure fail(final int memberId, final String where, final Throwable thrown)
    {
        final Failure found = thrown instanceof Failure known ? known :
            new Failure("the state machine throws " + thrown.getClass().getName(),
                thrown.getMessage() == null ? "" : ": " + thrown.getMessage(), thrown);
        recordFailure("at " + where + "\n  on member " + memberId, found);
        return failure;
    }

    Failure failureOf(final Throwable thrown)
    {
        if (failure != null || thrown instanceof Failure)
        {
            return failure != null ? failure : (Failure)thrown;
        }
        final String rule =
            thrown instanceof Violation found ? "rule " + found.invariant() : thrown.getClass().getName();
        return new Failure("bug in Synod: " + rule, ", " + thrown.getMessage() + "\n  at " +
            Texts.ofTime(clock.getAsLong()) + " of virtual time", thrown);
    }

    void tell(final Supplier<String> line)
    {
        if (lines != null)
        {
            lines.accept(String.format("%9s  %s", Texts.ofTime(clock.getAsLong()), line.get()));
        }
    }

    @Override
    public void check()
    {
        if (tooLong > 0)
        {
            throw new LongCommand(tooLong);
        }
        if (failure != null)
        {
            throw failure;
        }
    }

    @Override
    public void onCrash(final int memberId)
    {
        tell(() -> "member " + memberId + " dies");
    }

    @Override
    public void onLeader(final int memberId)
    {
        tell(() -> "member " + memberId + " leads");
    }

    @Override
    public void onFault(final Fault fault)
    {
        faults.accept(fault.number());
        tell(() -> Texts.ofFault(fault));
    }

    @Override
    public void onSession(final int client, final long sessionId, final LongToIntFunction numbers)
    {
        clients.onSession(client, sessionId, numbers);
    }

    @Override
    public void onCommand(final int client, final int number, final byte[] command)
    {
        final Name name = new Name(client, number);
        clients.onCommand(name, command);
        onAsked(name, command, " sends command ");
    }

    @Override
    public void onLength(final int length)
    {
        tooLong = length > longest ? Math.max(tooLong, length) : tooLong;
    }

    @Override
    public void onQuery(
        final int client, final int number, final byte[] query, final Consistency consistency)
    {
        final Name name = new Name(client, number);
        clients.onQuery(name, query, consistency);
        onAsked(name, query, " sends query ");
    }

    private void onAsked(final Name name, final byte[] asked, final String what)
    {
        tell(() -> workload.who(name.client()) + what + name.number() + " (" + clients.textOf(name) + ")");
        if (asked.length > longest)
        {
            tooLong = asked.length;
        }
        names.accept(name);
    }

    @Override
    public void onAcknowledged(final int client, final int number, final long sequence)
    {
        clients.onAcknowledged(new Name(client, number), sequence);
    }

    @Override
    public void onAnswer(final int client, final int number, final long sequence, final byte[] answer)
    {
        tell(() -> workload.who(client) + " receives the result of " + number + ": " + Texts.ofBytes(answer));
        clients.onAnswer(new Name(client, number), sequence, answer);
    }

    @Override
    public void onResult(final int client, final int number, final byte[] answer)
    {
        onAnswer(client, number, clients.sequenceOf(new Name(client, number)), answer);
    }

    @Override
    public void onNoAnswer(final int client, final int number)
    {
        tell(() -> workload.who(client) + " will receive no result for " + number);
    }

    @Override
    public long lastKnown()
    {
        return clients.lastKnown();
    }

    @Override
    public CompletableFuture<?> startProgram(final int client, final SimProcess process) throws Exception
    {
        final int number = workload.programOf(client);
        return Objects.requireNonNull(workload.programs().get(number - 1).get(), "a program must not be null").start(
            new ProgramContext(number, process, what -> tell(() -> workload.who(client) + ": " + what), shared));
    }

    @Override
    public void onProcess(final int client, final String event)
    {
        tell(() -> workload.who(client) + " " + event);
    }

    @Override
    public void onProgramFailed(final int client, final Throwable thrown)
    {
        recordFailure("in " + workload.who(client), Failure.ofProgram(thrown));
    }

    @Override
    public void onProgramEndless(final int client, final String state)
    {
        recordFailure("in " + workload.who(client),
            new Failure("a program does not finish, although all faults have stopped", ": " + state, null));
    }

    private void recordFailure(final String where, final Failure found)
    {
        if (failure == null)
        {
            failure = found.at("\n  " + where + ", at " + Texts.ofTime(clock.getAsLong()) + " of virtual time");
        }
    }
}
