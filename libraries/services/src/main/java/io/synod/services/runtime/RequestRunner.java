// SPDX-License-Identifier: Apache-2.0
package io.synod.services.runtime;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.io.SerializedString;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.Caller;
import io.synod.ReplicatedStateMachine;
import io.synod.services.calls.CodecException;
import io.synod.services.contract.Envelope;
import io.synod.services.contract.Refusal;
import io.synod.services.contract.Responses;
import io.synod.services.contract.ServiceMethod;
import io.synod.services.events.EventQuery;
import io.synod.services.json.JsonOutput;
import io.synod.services.oldformats.FormatMarks;

/** Executes a service's requests, and writes their {@link Responses}. */
final class RequestRunner
{
    /** Even in UTF-8, and with a message, that fits a response. */
    private static final int MAX_FIELDS_LENGTH = 256 << 10;
    private static final String NOT_UNDONE =
        ". The state may have changed, because an exception does not undo what the command did before it";

    final CallCounts counts = new CallCounts();
    private final ReplicatedContext context;
    private final Failures failures;
    private final JsonOutput output = new JsonOutput();
    private final UnsafeBuffer response = new UnsafeBuffer(0, 0);
    private byte[] request = new byte[256];

    /** The error of the current response; null if it has none. */
    private String error;

    RequestRunner(final ReplicatedContext context, final Failures failures)
    {
        this.context = context;
        this.failures = failures;
    }

    void onCommand(
        final Object state, final ReplicatedStateMachine.Command command, final ReplicatedStateMachine.Reply reply)
        throws IOException
    {
        copy(command.buffer(), command.offset(), command.length());
        context.lastSequence = command.sequence();
        context.enter(ReplicatedContext.Phase.CHANGING, command.timeNs());
        final int length = run(state, command.length(), true, command.sequence(), command.timeNs());
        context.exit();
        if (error == null)
        {
            context.digest.add(output.array(), length);
        }
        else
        {
            // Messages may contain what differs between members, such as a number in the default locale.
            context.digest.add(error.hashCode());
        }
        send(length, reply);
    }

    void onQuery(final Object state, final ReplicatedStateMachine.Query query, final ReplicatedStateMachine.Reply reply)
        throws IOException
    {
        if (context.version == 0 && query.waitForChange())
        {
            // A new log is about to activate the service, and onUpgrade may create its first state.
            return;
        }
        copy(query.buffer(), query.offset(), query.length());
        if (!EventQuery.isOne(request, query.length()) || !context.events.answer(request, query.length(), query, reply))
        {
            context.enter(ReplicatedContext.Phase.READING, query.timeNs());
            try
            {
                send(run(state, query.length(), false, query.sequence(), query.timeNs()), reply);
            }
            finally
            {
                context.exit();
            }
        }
    }

    private void copy(final DirectBuffer buffer, final int offset, final int length)
    {
        if (request.length < length)
        {
            request = new byte[Math.max(length, 2 * request.length)];
        }
        buffer.getBytes(offset, request, 0, length);
    }

    private void send(final int length, final ReplicatedStateMachine.Reply reply)
    {
        response.wrap(output.array());
        reply.reply(response, 0, length);
    }

    /** Writes the response, and returns its length. */
    private int run(
        final Object state, final int length, final boolean isCommand, final long sequence, final long timeNs)
        throws IOException
    {
        try
        {
            if (isCommand && context.isFormat2() && context.quota.apply(request, length))
            {
                error = null;
                begin(sequence).writeEndObject();
                return output.end();
            }
            if (!Envelope.isOne(request, length) || !context.isFormat2())
            {
                return execute(state, decode(request, length, isCommand, null), sequence, timeNs);
            }
            final Envelope envelope = Envelope.open(request, length);
            return isCommand && envelope.key() != null ? executeOnce(state, envelope, sequence, timeNs) :
                execute(state, decode(envelope, isCommand), sequence, timeNs);
        }
        catch (final Refusal refusal)
        {
            return writeError(refusal, refusal.getMessage(), sequence);
        }
    }

    private int execute(final Object state, final RequestReader.Call call, final long sequence, final long timeNs)
        throws Refusal
    {
        final boolean isPresence = call.method().isOfPresence();
        final Object result = isPresence ? context.presences.execute(call, timeNs) : invoke(state, call);
        return writeResult(call.method(), result, sequence);
    }

    /** A call that is rejected before its method runs does not use up its key. */
    private int executeOnce(final Object state, final Envelope envelope, final long sequence, final long timeNs)
        throws Refusal, IOException
    {
        context.outcomes.expire(timeNs);
        final KeyedOutcomes.Attempt attempt = KeyedOutcomes.attemptOf(envelope, timeNs);
        final KeyedOutcomes.Outcome earlier = context.outcomes.find(attempt);
        if (earlier != null)
        {
            error = earlier.error();
            output.begin().writeRaw(new SerializedString(new String(earlier.response(), StandardCharsets.UTF_8)));
            return output.end();
        }
        final RequestReader.Call call = decode(envelope, true);
        int length;
        try
        {
            length = execute(state, call, sequence, timeNs);
        }
        catch (final Refusal refusal)
        {
            length = writeError(refusal, KeyedOutcomes.abridged(refusal.getMessage()), sequence);
        }
        context.outcomes.add(attempt, error, Arrays.copyOf(output.array(), length));
        return length;
    }

    private RequestReader.Call decode(final Envelope envelope, final boolean isCommand) throws Refusal
    {
        return decode(envelope.call(), envelope.call().length, isCommand, envelope.caller());
    }

    /** Returns a call that may run, and tells the context its caller. The caller is null if it has no name. */
    private RequestReader.Call decode(
        final byte[] bytes, final int length, final boolean isCommand, final Caller caller) throws Refusal
    {
        rejectSubstitutes(bytes, length);
        if (isCommand && context.version == 0)
        {
            throw new Refusal(Refusal.INACTIVE, "the service is not active yet: start it on all members with the " +
                "same version, and check its version with synod status");
        }
        final RequestReader.Call call =
            (isCommand ? context.encoding.requests : context.encoding.queries).read(bytes, length);
        if (isCommand)
        {
            context.quota.check(call.method());
        }
        if (call.checksCaller())
        {
            if (caller == null && FormatMarks.isCallerWithheld(bytes, length))
            {
                throw new Refusal(Refusal.INACTIVE, "a new version was activated while the call was sent: retry it");
            }
            context.revealCaller(caller);
        }
        else if (caller != null && !caller.prefix().isEmpty())
        {
            throw ServiceRights.denial();
        }
        if (call.method().isCommand != isCommand)
        {
            throw isCommand ? new Refusal(Refusal.MALFORMED, call.method().name + " is a query: send it as one") :
                new Refusal(Refusal.IS_COMMAND, call.method().name + " is a command: submit it");
        }
        return call;
    }

    private void rejectSubstitutes(final byte[] bytes, final int length) throws Refusal
    {
        if (ServiceRights.isDenied(bytes, length))
        {
            throw ServiceRights.denial();
        }
        if (CallerStamps.isTooLong(bytes, length) && context.isFormat2())
        {
            throw new Refusal(Refusal.TOO_LONG,
                "with its caller's name, the call is longer than limits.maxCommandLength: shorten it");
        }
    }

    private Object invoke(final Object state, final RequestReader.Call call) throws Refusal
    {
        counts.onCall(call.method().name);
        try
        {
            return call.method().invoke(state, call.arguments());
        }
        catch (final Exception ex)
        {
            CodecException.rethrowErrors(ex);
            counts.onException(call.method().name);
            final Class<?> declared = call.method().declaredClassOf(ex, context.encoding.schema);
            if (declared != null)
            {
                throw refusalFor(call.method(), declared, ex);
            }
            failures.add(call.method().name, ex);
            throw new Refusal(Refusal.FAILED, call.method().name + " threw " + Refusal.describe(ex) +
                (call.method().isCommand ? NOT_UNDONE : ""));
        }
    }

    private Refusal refusalFor(final ServiceMethod method, final Class<?> declared, final Exception thrown)
    {
        try
        {
            final String fields = context.encoding.mapping.fieldsOf(declared, thrown);
            if (fields != null && fields.length() > MAX_FIELDS_LENGTH)
            {
                throw new IOException("its fields have more than " + MAX_FIELDS_LENGTH + " characters in JSON");
            }
            return new Refusal(declared.getSimpleName(), Refusal.messageOf(thrown), fields);
        }
        catch (final IOException | RuntimeException ex)
        {
            failures.add("the exception of " + method.name, ex);
            return new Refusal(Refusal.FAILED, method.name + " threw " + declared.getSimpleName() +
                ", whose fields cannot be encoded: " + causeOf(ex));
        }
    }

    private int writeResult(final ServiceMethod method, final Object result, final long sequence) throws Refusal
    {
        final int length;
        try
        {
            final JsonGenerator out = begin(sequence);
            if (!method.isVoid())
            {
                out.writeFieldName(Responses.RESULT);
                context.encoding.writeResult(method, result, out);
            }
            out.writeEndObject();
            length = output.end();
        }
        catch (final IOException | RuntimeException ex)
        {
            failures.add("the result of " + method.name, ex);
            throw new Refusal(
                Refusal.FAILED, method.name + " has run, but its result cannot be encoded: " + causeOf(ex));
        }
        if (length > ReplicatedStateMachine.Reply.MAX_LENGTH)
        {
            throw new Refusal(Refusal.FAILED, method.name + " has run, but its response has " + length +
                " bytes, and may have only " + ReplicatedStateMachine.Reply.MAX_LENGTH + ": return it in pages");
        }
        error = null;
        return length;
    }

    /** Other messages may differ between members. */
    private static String causeOf(final Exception failure)
    {
        return failure instanceof CodecException ? failure.getMessage() : "see a member's log";
    }

    private int writeError(final Refusal refusal, final String message, final long sequence) throws IOException
    {
        error = refusal.code;
        final JsonGenerator out = begin(sequence);
        out.writeStringField(Responses.ERROR, error);
        out.writeStringField(Responses.MESSAGE, message);
        if (refusal.fields != null)
        {
            out.writeFieldName(Responses.FIELDS);
            out.writeRawValue(refusal.fields);
        }
        out.writeEndObject();
        return output.end();
    }

    private JsonGenerator begin(final long sequence) throws IOException
    {
        final JsonGenerator out = output.begin();
        out.writeStartObject();
        out.writeFieldName(Responses.SEQUENCE);
        out.writeNumber(sequence);
        return out;
    }
}
