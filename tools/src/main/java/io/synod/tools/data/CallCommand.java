// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.data;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import io.synod.Consistency;
import io.synod.OrderedLog;
import io.synod.ReplicatedStateMachine;
import io.synod.failure.Reason;
import io.synod.machines.MachineLog;
import io.synod.machines.MachineName;
import io.synod.node.ClientConfig;
import io.synod.protocol.ConfigException;
import io.synod.support.Causes;
import io.synod.tools.cli.ClientCommand;
import io.synod.tools.cli.CommandClient;
import io.synod.tools.cli.Exit;
import io.synod.tools.cli.LogChoice;
import io.synod.tools.cli.TimeOption;

/** Calls a method of a service. It needs none of the service's classes, because requests and responses are JSON. */
@Command(
    name = "call",
    description = {
        "Calls a method of a service, and prints the response as JSON.",
        "Each argument is a JSON value. Any other text is sent as a string, so ann means \"ann\"."
    },
    footer = {
        "",
        "Example:",
        "  M=0=127.0.0.1:20110,1=127.0.0.1:20120,2=127.0.0.1:20130",
        "  synod call transfer ann bob 30 --members $M",
        "  synod call place '{\"side\":\"BUY\",\"price\":5}' --log orders --members $M",
        "",
        "Exit codes: 0 the method has returned; 1 the response is an error, or the outcome is unknown; 2 usage " +
            "error, or a missing right; 3 no response, so a command may still be executed."
    })
public final class CallCommand extends ClientCommand
{
    private static final JsonFactory JSON = new JsonFactory();
    private static final long DEFAULT_RETENTION_MS = TimeUnit.HOURS.toMillis(1);

    /** Leaves space for the name of a state machine, and for the caller that a member may add. */
    private static final int SAFE_QUERY_LENGTH =
        ReplicatedStateMachine.Query.MAX_LENGTH - MachineName.PREFIX_LENGTH - 200;
    private static final Pattern RESPONSE =
        Pattern.compile("\\{\"sequence\":\\d+(?:,\"error\":\"([^\"]*)\")?.*", Pattern.DOTALL);
    private static final Pattern BLAMED_ARGUMENT = Pattern.compile("\"@malformed\",\"message\":\"argument (\\d{1,3}) ");

    @Mixin
    private final LogChoice log = new LogChoice();

    @Option(
        names = "--machine",
        paramLabel = "NAME",
        description = "The service's name, if the members run it in a StateMachines.")
    private String machine;

    @Option(
        names = "--timeout",
        paramLabel = "TIME",
        converter = TimeOption.class,
        description = "Gives up after this long, for example 500ms. Default: 30s.")
    private long timeoutNs = TimeUnit.SECONDS.toNanos(30);

    @Option(
        names = "--idempotency-key",
        paramLabel = "KEY",
        description = "Executes a command only once, however often it is sent with this key.")
    private String idempotencyKey;

    @Option(
        names = "--key-retention",
        paramLabel = "TIME",
        converter = TimeOption.class,
        description = "How long the service remembers the idempotency key: from 1 second to 7 days. Default: 1h.")
    private Long retentionNs;

    @Parameters(index = "0", paramLabel = "METHOD", description = "The name of a command or a query.")
    private String method;

    @Parameters(index = "1..*", paramLabel = "ARGUMENT", description = "Its arguments, in order.")
    private List<String> arguments = List.of();

    @Override
    public Integer call() throws InterruptedException, IOException
    {
        final byte[] request = withKey(encode(method, arguments));
        final ClientConfig config = config();
        try (CommandClient connection = CommandClient.connect(config))
        {
            final OrderedLog whole = log.of(connection.client(), config, timeoutNs);
            return print(send(machine == null ? whole : viewOf(whole), request));
        }
        catch (final TimeoutException ex)
        {
            return unreachable("no response within " + TimeOption.text(timeoutNs) + "; a command may still be " +
                "executed. Run 'synod doctor' to find the cause");
        }
        catch (final ExecutionException ex)
        {
            return printError(
                ex.getCause().getMessage(), Causes.hasReason(ex, Reason.NOT_PERMITTED) ? Exit.USAGE : Exit.FINDING);
        }
    }

    private OrderedLog viewOf(final OrderedLog whole)
    {
        try
        {
            return MachineLog.of(whole, machine);
        }
        catch (final IllegalArgumentException ex)
        {
            throw mistake("--machine: " + ex.getMessage());
        }
    }

    static byte[] encode(final String method, final List<String> arguments) throws IOException
    {
        final ByteArrayOutputStream request = new ByteArrayOutputStream();
        try (JsonGenerator out = JSON.createGenerator(request))
        {
            out.writeStartObject();
            out.writeArrayFieldStart(method);
            for (final String argument : arguments)
            {
                if (mistakeIn(argument) == null)
                {
                    out.writeRawValue(argument);
                }
                else
                {
                    out.writeString(argument);
                }
            }
            out.writeEndArray();
            out.writeEndObject();
        }
        return request.toByteArray();
    }

    private byte[] withKey(final byte[] call) throws IOException
    {
        if (idempotencyKey == null)
        {
            if (retentionNs != null)
            {
                throw mistake("--key-retention needs --idempotency-key");
            }
            return call;
        }
        final ByteArrayOutputStream request = new ByteArrayOutputStream();
        try (JsonGenerator out = JSON.createGenerator(request))
        {
            out.writeStartObject();
            out.writeArrayFieldStart("@once");
            out.writeString(idempotencyKey);
            out.writeNumber(retentionNs == null ? DEFAULT_RETENTION_MS : TimeUnit.NANOSECONDS.toMillis(retentionNs));
            out.writeRawValue(new String(call, StandardCharsets.UTF_8));
            out.writeEndArray();
            out.writeEndObject();
        }
        return request.toByteArray();
    }

    /** Returns null if a text is one JSON value, and otherwise where it stops being that. */
    private static JsonLocation mistakeIn(final String text) throws IOException
    {
        try (JsonParser in = JSON.createParser(text))
        {
            return in.nextToken() != null && in.getText() != null && in.skipChildren().nextToken() == null ?
                null : in.currentTokenLocation();
        }
        catch (final JsonProcessingException notJson)
        {
            return Objects.requireNonNullElse(notJson.getLocation(), JsonLocation.NA);
        }
    }

    /** The service does not know what was typed, so it cannot explain why an argument has the wrong type. */
    private void explainArguments(final String response) throws IOException
    {
        final Matcher blamed = BLAMED_ARGUMENT.matcher(response);
        final int number = blamed.find() ? Integer.parseInt(blamed.group(1)) : 0;
        if (number < 1 || number > arguments.size())
        {
            return;
        }
        final String argument = arguments.get(number - 1).strip();
        final JsonLocation mistake = mistakeIn(argument);
        final boolean isStructured = argument.startsWith("{") || argument.startsWith("[");
        if (mistake != null && isStructured)
        {
            printError("argument " + number + " was sent as a string, because it is not valid JSON near line " +
                mistake.getLineNr() + ", column " + mistake.getColumnNr() + ": use double quotes, and no comma " +
                "after the last item");
        }
        else if (mistake == null && !isStructured && response.contains("double quotes"))
        {
            printError("to send argument " + number + " as a string, write '\"" + argument + "\"'");
        }
    }

    /** Only the service knows whether a method is a command. A query asks that without writing to the log. */
    private String send(final OrderedLog service, final byte[] request)
        throws InterruptedException, ExecutionException, TimeoutException
    {
        try
        {
            if (request.length <= ReplicatedStateMachine.Query.MAX_LENGTH - MachineName.PREFIX_LENGTH)
            {
                final String response = await(service.query(request, Consistency.LINEARIZABLE));
                final Matcher parts = RESPONSE.matcher(response);
                if (!parts.matches() || !"@is-command".equals(parts.group(1)))
                {
                    return response;
                }
            }
        }
        catch (final ExecutionException | ConfigException ex)
        {
            final boolean isTooLong = request.length > SAFE_QUERY_LENGTH && Causes.hasReason(ex, Reason.QUERY_FAILED);
            if (!isTooLong && !Causes.hasReason(ex, Reason.NOT_PERMITTED))
            {
                throw ex;
            }
        }
        return await(service.submit(request));
    }

    private String await(final CompletableFuture<byte[]> response)
        throws InterruptedException, ExecutionException, TimeoutException
    {
        return new String(response.get(timeoutNs, TimeUnit.NANOSECONDS), StandardCharsets.UTF_8);
    }

    private int print(final String response) throws IOException
    {
        final Matcher parts = RESPONSE.matcher(response);
        if (!parts.matches())
        {
            return printError("the log's state machine is not a service: check --log and --machine");
        }
        out().println(response);
        if (parts.group(1) == null)
        {
            return Exit.OK;
        }
        explainArguments(response);
        return parts.group(1).equals("@denied") ? Exit.USAGE : Exit.FINDING;
    }
}
