// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

import io.synod.ReplicatedStateMachine;
import io.synod.StateLimit;
import io.synod.StateTable;
import io.synod.annotation.Internal;
import io.synod.store.engine.Keyspace;
import io.synod.store.engine.KeyspaceView;
import io.synod.store.engine.Lease;
import io.synod.support.FieldWriter;

/**
 * The state machine that implements {@link Store}. Each member of the cluster runs one:
 * <pre>{@code
 * SynodNode.builder(memberId, members, directory).stateMachine(new StoreMachine()).start();
 * }</pre>
 */
public final class StoreMachine implements ReplicatedStateMachine
{
    static final long MIN_TTL_NS = 1_000_000_000L;
    static final long MAX_TTL_NS = 9_000_000_000L * 1_000_000_000L;
    private static final long TIMER = 1;
    /** After deleting this many leases and keys, a timer call leaves further expired leases to the next call. */
    private static final int MAX_ENDED = 1 << 10;

    private final Keyspace keyspace = new Keyspace();
    private final TxnRunner runner = new TxnRunner(keyspace);
    private final Reader reader = new Reader(keyspace);
    private final FieldWriter answer = new FieldWriter(Reply.MAX_LENGTH);
    private final StoreLimit limit;
    private Timers timers;
    private boolean isLimitTaken;

    /** Creates an empty store, which takes as much of the heap as the member can spare. */
    public StoreMachine()
    {
        this(Long.MAX_VALUE, null);
    }

    private StoreMachine(final long wantedHistory, final KeyFolders folders)
    {
        limit = new StoreLimit(keyspace, wantedHistory, folders);
    }

    /** Creates a store that limits its history to this many bytes, as {@link Store#keepHistory} does. */
    @Internal
    public static StoreMachine withHistory(final long bytes)
    {
        return new StoreMachine(bytes, null);
    }

    /** Like {@link #withHistory(long)}, for a store whose keys are divided into {@linkplain KeyFolders folders}. */
    @Internal
    public static StoreMachine withHistory(final long bytes, final KeyFolders folders)
    {
        return new StoreMachine(bytes, folders);
    }

    /**
     * Creates a store with a limit on its memory. By default the store takes as much of the heap as the member can
     * spare.
     *
     * @param mostBytes approximate heap that the store may take on this member, with its history. Once the store
     *     exceeds the lowest of the members' limits, puts are refused with {@link Refusal#NO_SPACE}.
     */
    public static StoreMachine withLimit(final long mostBytes)
    {
        final StoreMachine machine = new StoreMachine();
        machine.limit.share().set(mostBytes);
        return machine;
    }

    @Override
    public void onStart(final Timers newTimers)
    {
        timers = newTimers;
        if (!isLimitTaken)
        {
            timers.onLimitHidden();
        }
    }

    @Override
    public void onCommand(final Command command, final Reply reply)
    {
        keyspace.leases().advance(command.timeNs());
        begin();
        try
        {
            run(new MessageReader(command.buffer(), command.offset(), command.length()), command);
        }
        catch (final Refused ex)
        {
            refuse(ex.refusal, ex.revision, ex.getMessage());
        }
        catch (final MalformedMessageException ex)
        {
            refuse(Refusal.MALFORMED, keyspace.revision(), ex.getMessage());
        }
        keyspace.commit();
        limit.onApplied(command.timeNs());
        if (answer.isTooLong())
        {
            refuse(Refusal.ANSWER_TOO_LONG, keyspace.revision(), "all steps were applied, but the result is longer " +
                "than " + Reply.MAX_LENGTH + " bytes: read it at revision " + keyspace.revision());
        }
        else if (answer.buffer().getByte(0) == 0)
        {
            answer.setLong(1, keyspace.revision());
        }
        reply.reply(answer.buffer(), 0, answer.length());
    }

    @Override
    public boolean isShort(final Command command)
    {
        return !keyspace.hasTooMuchHistory() &&
            CommandCost.isShort(new MessageReader(command.buffer(), command.offset(), command.length()));
    }

    @Override
    public StateLimit limit()
    {
        // The replica thread may call this for each command, and must then only read.
        if (!isLimitTaken)
        {
            isLimitTaken = true;
        }
        return limit;
    }

    private void begin()
    {
        answer.clear();
        answer.writeByte(0);
        answer.writeLong(keyspace.revision());
    }

    private void refuse(final Refusal refusal, final long revision, final String why)
    {
        answer.clear();
        answer.writeByte(refusal.code());
        answer.writeLong(revision);
        answer.writeText(why);
    }

    private void run(final MessageReader in, final Command command)
    {
        final int kind = in.readByte();
        switch (kind)
        {
            case Op.TXN -> runner.run(lastTxn(in), answer);
            case Request.COMPACT -> compact(lastLong(in));
            case Request.KEEP_HISTORY -> keyspace.keepHistory(Math.max(0, lastLong(in)));
            case Request.ALLOW_VALUES ->
                keyspace.allowValues((int)Math.max(0, Math.min(lastLong(in), Store.MAX_LONG_VALUE_LENGTH)));
            case Request.GRANT -> grant(in.readLong(), lastLong(in), command.sequence());
            case Request.REVOKE -> end(leaseOf(lastLong(in)));
            case Request.RENEW -> renew(in, lease -> true);
            case Request.NO_SPACE ->
                throw new Refused(Refusal.NO_SPACE, keyspace.revision(), StoreLimit.text(in.readLong(), lastLong(in)) +
                    ": delete what is not needed, or start the members with a larger -Xmx");
            case Request.REPLACE_USERS -> replaceUsers(in.readBytes());
            case Request.BELOW -> end(leaseBelow(in, Request.REVOKE));
            case Request.OF_TENANT -> run(Tenant.read(in), in, command);
            case Request.NO_RIGHT -> throw new Refused(Refusal.NO_RIGHT, keyspace.revision(), in.readText());
            case Request.LIMIT -> limit.share().onReport(in.readInt(), lastLong(in), command.timeNs());
            default -> throw unknown("command", kind);
        }
    }

    private void run(final Tenant tenant, final MessageReader in, final Command command)
    {
        keyspace.leases().recordOwners();
        final int kind = in.readByte();
        switch (kind)
        {
            case Op.TXN ->
            {
                final Txn txn = lastTxn(in);
                txn.leases().mapToObj(keyspace.leases()::get).filter(Objects::nonNull)
                    .forEach(lease -> checked(lease, tenant::claim));
                runner.run(txn, answer);
            }
            case Request.GRANT -> grant(in.readLong(), lastLong(in), command.sequence()).owner(tenant.name());
            case Request.REVOKE -> end(below(tenant.prefix(), checked(leaseOf(lastLong(in)), tenant::claim)));
            case Request.RENEW -> renew(in, tenant::claim);
            default -> throw unknown("command of a client with a prefix", kind);
        }
    }

    private Lease checked(final Lease lease, final Predicate<Lease> isOwn)
    {
        if (!isOwn.test(lease))
        {
            throw foreign(lease.id());
        }
        return lease;
    }

    private Refused foreign(final long lease)
    {
        return new Refused(Refusal.NO_RIGHT, keyspace.revision(), "lease " + lease + " belongs to another client: " +
            "a client with a prefix can use only the leases that it has created");
    }

    private static Txn lastTxn(final MessageReader in)
    {
        final Txn txn = Txn.read(in, 1);
        checkEnd(in);
        return txn;
    }

    private static MalformedMessageException unknown(final String what, final int kind)
    {
        return new MalformedMessageException(kind > ' ' ?
            "the " + what + " begins with a name, and the members host this store alone: use the log without " +
                "MachineLog" :
            "a " + what + " of kind " + kind + " is not known to this release");
    }

    /** Refuses trailing bytes: they may be fields of a later release, whose meaning must not be ignored. */
    private static void checkEnd(final MessageReader in)
    {
        if (!in.isAtEnd())
        {
            throw new MalformedMessageException("the command has unexpected trailing bytes");
        }
    }

    private static long lastLong(final MessageReader in)
    {
        final long number = in.readLong();
        checkEnd(in);
        return number;
    }

    /**
     * Replaces the user data that the store keeps for a gateway. The data must fit into one response, or no gateway
     * could read it to check permissions.
     */
    private void replaceUsers(final byte[] next)
    {
        if (next.length > Store.MAX_VALUE_LENGTH)
        {
            throw new Refused(Refusal.LIMIT, keyspace.revision(), "users and roles of " + next.length +
                " bytes must have at most " + Store.MAX_VALUE_LENGTH + ": remove some, or choose shorter names");
        }
        answer.writeBoolean(keyspace.replaceUsers(next));
    }

    private void compact(final long revision)
    {
        reader.check(Math.max(1, revision));
        keyspace.compact(Math.max(1, revision));
    }

    private Lease leaseOf(final long id)
    {
        final Lease lease = keyspace.leases().get(id);
        if (lease == null)
        {
            throw new Refused(Refusal.NO_LEASE, keyspace.revision(), "lease " + id + " does not exist, or has ended");
        }
        return lease;
    }

    /**
     * Looks up the lease named by a {@link Request#BELOW} request. Refuses the request unless all keys of the lease
     * begin with the client's prefix.
     */
    private Lease leaseBelow(final MessageReader in, final int wantedKind)
    {
        final String prefix = in.readText();
        final int kind = in.readByte();
        if (kind != wantedKind)
        {
            throw unknown("request about a lease", kind);
        }
        return below(prefix, leaseOf(in.readLong()));
    }

    private Lease below(final String prefix, final Lease lease)
    {
        final KeyRange allowed = KeyRange.prefix(prefix);
        if (!lease.keys().stream().allMatch(allowed::has))
        {
            throw new Refused(Refusal.NO_RIGHT, keyspace.revision(),
                PrefixRule.text(prefix, "a key of lease " + lease.id()));
        }
        return lease;
    }

    private Lease grant(final long wantedId, final long ttlNs, final long sequence)
    {
        if (ttlNs < MIN_TTL_NS || ttlNs > MAX_TTL_NS)
        {
            throw new Refused(Refusal.LIMIT, keyspace.revision(), "a lease of " + ttlNs + " ns must last from " +
                MIN_TTL_NS + " to " + MAX_TTL_NS);
        }
        long id = wantedId == 0 ? keyspace.leaseBase() + sequence : wantedId;
        if (wantedId != 0 && keyspace.leases().get(id) != null)
        {
            throw new Refused(Refusal.LEASE_EXISTS, keyspace.revision(), "lease " + id + " already exists");
        }
        while (keyspace.leases().get(id) != null)
        {
            id++;
        }
        final boolean isFirst = keyspace.leases().all().isEmpty();
        final Lease lease = keyspace.leases().grant(id, ttlNs);
        if (isFirst)
        {
            timers.schedule(TIMER, keyspace.leases().nextStepNs());
        }
        answer.writeLong(id);
        return lease;
    }

    /**
     * Renews leases. Other clients' leases are reported as ended. If all the leases belong to other clients, the
     * command is refused.
     */
    private void renew(final MessageReader in, final Predicate<Lease> isOwn)
    {
        final long[] ids = new long[in.readCount(Long.BYTES)];
        Arrays.setAll(ids, i -> in.readLong());
        checkEnd(in);
        answer.writeInt(ids.length);
        int foreign = 0;
        for (final long id : ids)
        {
            final Lease lease = keyspace.leases().get(id);
            final boolean isForeign = lease != null && !isOwn.test(lease);
            foreign += isForeign ? 1 : 0;
            final boolean isAlive = lease != null && !isForeign && lease.isRenewable();
            if (isAlive)
            {
                keyspace.leases().renew(lease);
            }
            answer.writeLong(isAlive ? lease.ttlNs() : 0);
        }
        if (foreign > 0 && foreign == ids.length)
        {
            throw foreign(ids[0]);
        }
    }

    /** Deletes a lease and its keys, all at one revision. Returns the number of keys. */
    private int end(final Lease lease)
    {
        final List<byte[]> keys = new ArrayList<>(lease.keys());
        keys.forEach(keyspace::delete);
        keyspace.leases().remove(lease);
        return keys.size();
    }

    @Override
    public void onTimer(final long timerId, final long timeNs)
    {
        keyspace.leases().advance(timeNs);
        int ended = 0;
        for (Lease next = keyspace.leases().ended(); next != null && ended < MAX_ENDED;
            next = keyspace.leases().ended())
        {
            ended += 1 + end(next);
            keyspace.commit();
        }
        limit.onApplied(timeNs);
        if (!keyspace.leases().all().isEmpty())
        {
            timers.schedule(TIMER, ended < MAX_ENDED ? keyspace.leases().nextStepNs() : timeNs + 1);
        }
    }

    @Override
    public void onRestored(final long timeNs)
    {
        keyspace.advanceAfterRestore(timeNs);
    }

    @Override
    public void onQuery(final Query query, final Reply reply)
    {
        begin();
        answer.writeLong(query.sequence());
        try
        {
            if (!answer(new MessageReader(query.buffer(), query.offset(), query.length())) && query.waitForChange())
            {
                return;
            }
        }
        catch (final Refused ex)
        {
            refuse(ex.refusal, ex.revision, ex.getMessage());
        }
        catch (final MalformedMessageException ex)
        {
            refuse(Refusal.MALFORMED, keyspace.revision(), ex.getMessage());
        }
        reply.reply(answer.buffer(), 0, answer.length());
    }

    /** Writes the response to a query. Returns false if it is a watcher's query, and there are no new changes. */
    private boolean answer(final MessageReader in)
    {
        final int kind = in.readByte();
        switch (kind)
        {
            case Op.READ ->
            {
                final Read read = Read.read(in);
                reader.check(read.revision);
                answer.writeBytes(reader.read(read, Reader.MAX_SCANNED, answer));
            }
            case Request.CHANGES ->
            {
                return changes(in);
            }
            case Request.LEASE -> writeLease(leaseOf(in.readLong()), in.isAtEnd() ? null : in.readBytes());
            case Request.USERS -> answer.writeBytes(
                in.readLong() == Keyspace.numberOf(keyspace.users()) ? null : keyspace.users());
            case Request.BELOW -> writeLease(leaseBelow(in, Request.LEASE), in.isAtEnd() ? null : in.readBytes());
            case Request.NO_RIGHT -> throw new Refused(Refusal.NO_RIGHT, keyspace.revision(), in.readText());
            case Request.LEASES -> leases(in.readLong(), lease -> true);
            case Request.OF_TENANT -> answer(Tenant.read(in), in);
            case Request.STATUS ->
            {
                answer.writeLong(keyspace.oldest());
                answer.writeLong(keyspace.keys());
                answer.writeLong(keyspace.bytes());
                answer.writeLong(keyspace.leases().all().size());
                answer.writeLong(keyspace.digest());
                answer.writeLong(limit.share().used());
                answer.writeLong(limit.share().limit());
                answer.writeInt(keyspace.longestValue());
                answer.writeLong(keyspace.restoredAt());
            }
            case Request.VALUE -> reader.value(in.readBytes(), in.readLong(), in.readLong(), in.readInt(), answer);
            default -> throw unknown("query", kind);
        }
        return true;
    }

    private void answer(final Tenant tenant, final MessageReader in)
    {
        final int kind = in.readByte();
        switch (kind)
        {
            case Request.LEASE -> writeLease(below(tenant.prefix(), checked(leaseOf(in.readLong()), tenant::mayUse)),
                in.isAtEnd() ? null : in.readBytes());
            case Request.LEASES -> leases(in.readLong(), tenant::mayUse);
            default -> throw unknown("query of a client with a prefix", kind);
        }
    }

    private boolean changes(final MessageReader in)
    {
        final long fromRevision = in.readLong();
        final int fromPart = in.readInt();
        final boolean hasOld = in.readBoolean();
        return reader.changes(fromRevision, fromPart, Request.readRanges(in), hasOld, answer);
    }

    /** Writes a lease, and as many of its keys after {@code after} as fit. */
    private void writeLease(final Lease lease, final byte[] after)
    {
        answer.writeLong(lease.ttlNs());
        answer.writeLong(keyspace.leases().leftNs(lease));
        final int countAt = answer.length();
        answer.writeInt(0);
        int count = 0;
        boolean hasMore = false;
        for (final byte[] key : after == null ? lease.keys() : lease.keysAfter(after))
        {
            final int before = answer.length();
            answer.writeBytes(key);
            hasMore = answer.isTooLong() || answer.length() == Reply.MAX_LENGTH;
            if (hasMore)
            {
                answer.cut(before);
                break;
            }
            count++;
        }
        answer.setInt(countAt, count);
        answer.writeBoolean(hasMore);
    }

    /** Writes as many lease ids as fit, starting at {@code from}. */
    private void leases(final long from, final Predicate<Lease> isListed)
    {
        final int countAt = answer.length();
        answer.writeInt(0);
        int count = 0;
        for (final Lease lease : keyspace.leases().from(from))
        {
            if (isListed.test(lease))
            {
                answer.writeLong(lease.id());
                count++;
            }
            if (count == Reader.MAX_SCANNED || answer.length() > Reply.MAX_LENGTH - Long.BYTES)
            {
                break;
            }
        }
        answer.setInt(countAt, count);
    }

    @Override
    public List<StateTable> tables()
    {
        return StoreTables.of(keyspace);
    }

    @Override
    public long digest()
    {
        return keyspace.digest();
    }

    @Override
    public boolean needsTrialRestore()
    {
        return false;
    }

    @Override
    public Snapshot snapshot()
    {
        return keyspace.freeze();
    }

    @Override
    public void restore(final InputStream in) throws IOException
    {
        KeyspaceView.read(keyspace, in);
        limit.onRestored();
    }

    /** Replies to a command as the store does when it refuses one. For state machines that wrap a store. */
    @Internal
    public void refuse(final String why, final Reply reply)
    {
        refuse(Refusal.MALFORMED, keyspace.revision(), why);
        reply.reply(answer.buffer(), 0, answer.length());
    }

    /** Returns the command that runs a step, for tools that append to a stopped store's log. */
    @Internal
    public static byte[] commandOf(final Op step)
    {
        return Request.of(Txn.of(step));
    }

    /** Returns the state itself, for state machines that wrap a store and for tests. */
    @Internal
    public Keyspace keyspace()
    {
        return keyspace;
    }
}
