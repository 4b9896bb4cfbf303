// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Enforces the key prefix in a client's credentials: the client may use only keys that begin with it. */
final class PrefixRule
{
    /** The most characters of a client's request that are quoted in a refusal and in the member's log output. */
    private static final int MAX_SHOWN = 200;

    private PrefixRule()
    {
    }

    /**
     * Restricts a request to a key prefix; see {@link io.synod.StateLimit#authorize}. The store refuses malformed
     * requests in any case.
     */
    static DirectBuffer confined(
        final String prefix,
        final DirectBuffer request,
        final int offset,
        final int length,
        final Consumer<String> refusals)
    {
        if (length > 0 && (request.getByte(offset) == Request.REVOKE || request.getByte(offset) == Request.LEASE))
        {
            // Wrap the request so that the state machine checks it. Only the state machine knows the lease's keys.
            return new UnsafeBuffer(Request.below(prefix, request, offset, length));
        }
        final String objection = objectionTo(new MessageReader(request, offset, length),
            List.of(KeyRange.prefix(prefix)), range -> text(prefix, range.toString()));
        return objection == null ? request : refused(objection, refusals);
    }

    /** Returns why a request must be refused; null if each key range that it names is within an allowed range. */
    static String objectionTo(
        final MessageReader in, final List<KeyRange> allowed, final Function<KeyRange, String> explanation)
    {
        final List<KeyRange> used = new ArrayList<>();
        try
        {
            final int kind = in.readByte();
            switch (kind)
            {
                case Op.TXN -> add(Txn.read(in, 1), used);
                case Op.READ -> used.add(Read.read(in).range);
                case Request.VALUE -> used.add(KeyRange.of(in.readBytes()));
                case Request.CHANGES ->
                {
                    in.readLong();
                    in.readInt();
                    in.readBoolean();
                    used.addAll(Request.readRanges(in));
                }
                case Request.GRANT, Request.RENEW, Request.LEASES, Request.STATUS, Request.REVOKE, Request.LEASE ->
                {
                    // These requests name no keys.
                }
                default -> used.add(KeyRange.all());
            }
        }
        catch (final MalformedMessageException ex)
        {
            return ex.getMessage();
        }
        return used.stream().filter(range -> allowed.stream().noneMatch(each -> each.contains(range))).findFirst()
            .map(explanation).orElse(null);
    }

    static String text(final String prefix, final String wanted)
    {
        return "'" + printable(wanted) + "' is outside the prefix '" + prefix +
            "' of this client: create credentials with another --prefix";
    }

    /** Shortens a text and replaces control characters, so that a client cannot forge lines in the log output. */
    static String printable(final String wanted)
    {
        final String shown = wanted.length() <= MAX_SHOWN ? wanted : wanted.substring(0, MAX_SHOWN) + "...";
        return shown.replaceAll("[\\p{C}\\p{Zl}\\p{Zp}]", "?");
    }

    static DirectBuffer refused(final String why, final Consumer<String> refusals)
    {
        refusals.accept(why);
        return new UnsafeBuffer(Request.noRight(why));
    }

    private static void add(final Op step, final List<KeyRange> used)
    {
        if (step instanceof Txn inside)
        {
            inside.conditions.forEach(condition -> used.add(condition.range));
            inside.steps(true).forEach(each -> add(each, used));
            inside.steps(false).forEach(each -> add(each, used));
        }
        else
        {
            used.add(step instanceof Put put ? KeyRange.of(put.key) :
                step instanceof Add add ? KeyRange.of(add.key) :
                step instanceof Delete delete ? delete.range : ((Read)step).range);
        }
    }
}
