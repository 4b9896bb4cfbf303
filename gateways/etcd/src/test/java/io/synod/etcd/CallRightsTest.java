// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Who may make each call of etcd's API, over gRPC and as JSON. The table is {@code rights.txt}. */
@Tag("slow")
@Tag("once")
class CallRightsTest
{
    private static final Pattern BYTES = Pattern.compile("<([^>]*)>");

    /** In the order of their privileges. */
    private enum Who
    {
        NOBODY, GUEST, OWNER, ROOT
    }

    private record Row(String method, String path, Who least, String request, String response)
    {
        static Row of(final String line)
        {
            final String[] cells = line.split(" \\| ", -1);
            final String request = BYTES.matcher(cells[3]).replaceAll(text ->
                '"' + Base64.getEncoder().encodeToString(text.group(1).getBytes(StandardCharsets.UTF_8)) + '"');
            return new Row(cells[0], "/v3/" + cells[1], Who.valueOf(cells[2]), request, cells[4]);
        }
    }

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Map<String, MethodDescriptor<?, ?>> served = new TreeMap<>();
    private final List<String> differences = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachCallNeedsWhatItNeedsInEtcd(final boolean isJson, @TempDir final Path directory) throws Exception
    {
        try (SynodServer synod = SynodServer.start(directory); Caller caller = new Caller(synod.port()))
        {
            synod.gateway().services.stream().flatMap(service -> service.getMethods().stream())
                .map(ServerMethodDefinition::getMethodDescriptor)
                .forEach(method -> served.put(method.getFullMethodName().replaceFirst(".*\\.", ""), method));
            // gRPC's health service is open to all probes. Progress exists only in jetcd's classes, and does nothing.
            served.keySet().removeIf(name -> name.startsWith("Health/") || name.equals("Watch/Progress"));
            final Map<Who, String> tokens = prepare(caller);
            final List<Row> rows = rows();
            for (final Row row : rows)
            {
                final Call call = token -> isJson ? json(synod.port(), row, token) : grpc(caller, row, token);
                if (row.least != Who.NOBODY)
                {
                    expect(row, "a wrong token", "invalid auth token", call.with("wrong"));
                }
                for (final Who who : List.of(Who.values()).subList(0, row.least.ordinal()))
                {
                    expect(row, who, who == Who.NOBODY ? "user name is empty" : "permission denied",
                        call.with(tokens.get(who)));
                }
                final String response = call.with(tokens.get(row.least));
                expect(row, row.least, response.contains("etcdserver:") ? "no error" : row.response, response);
            }
            assertEquals("", String.join("\n", differences));
            final Set<String> listed = rows.stream().map(Row::method).collect(Collectors.toSet());
            assertEquals(served.keySet(), listed, "each call that the gateway serves needs a row in rights.txt");
        }
    }

    private interface Call
    {
        String with(String token) throws Exception;
    }

    private void expect(final Row row, final Object who, final String expected, final String response)
    {
        if (!response.contains(expected) || response.contains("Exception"))
        {
            differences.add(row.method + " " + row.request + " by " + who + ": expected '" + expected + "' in " +
                response.substring(0, Math.min(response.length(), 200)));
        }
    }

    private static List<Row> rows() throws IOException
    {
        try (InputStream in = CallRightsTest.class.getResourceAsStream("/rights.txt"))
        {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#")).map(Row::of).toList();
        }
    }

    private static Map<Who, String> prepare(final Caller caller) throws Exception
    {
        caller.callAll("Lease/LeaseGrant ID: 1 TTL: 600", "Lease/LeaseGrant ID: 2 TTL: 600",
            "Lease/LeaseGrant ID: 3 TTL: 600", "KV/Put key: 'k/leased' lease: 1", "KV/Put key: 'secret' lease: 2",
            "Auth/UserAdd name: 'GUEST' password: 'GUEST'", "Auth/UserAdd name: 'OWNER' password: 'OWNER'",
            "Auth/RoleAdd name: 'k'", "Auth/UserGrantRole user: 'OWNER' role: 'k'",
            "Auth/RoleGrantPermission name: 'k' perm { permType: READWRITE key: 'k/' range_end: 'k0' }");
        caller.enableWithRoot();
        return new EnumMap<>(Map.of(Who.GUEST, caller.tokenOf("GUEST:GUEST"), Who.OWNER, caller.tokenOf("OWNER:OWNER"),
            Who.ROOT, caller.tokenOf("root:top")));
    }

    /** Returns the first response, or the error. */
    private String json(final int port, final Row row, final String token) throws Exception
    {
        final HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + row.path))
            .POST(HttpRequest.BodyPublishers.ofString(row.request));
        if (token != null)
        {
            request.header("Authorization", token);
        }
        try (Stream<String> lines = http.send(request.build(), HttpResponse.BodyHandlers.ofLines()).body())
        {
            return lines.findFirst().orElse("");
        }
    }

    /** Returns the first response, or the error. */
    @SuppressWarnings("unchecked")
    private String grpc(final Caller caller, final Row row, final String token) throws Exception
    {
        final MethodDescriptor<Message, Message> method = (MethodDescriptor<Message, Message>)served.get(row.method);
        if (method == null)
        {
            return "no such method";
        }
        final Message.Builder request =
            ((PrototypeMarshaller<Message>)method.getRequestMarshaller()).getMessagePrototype().newBuilderForType();
        JsonFormat.parser().merge(row.request, request);
        final Metadata headers = new Metadata();
        if (token != null)
        {
            headers.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), token);
        }
        final CompletableFuture<Object> first = new CompletableFuture<>();
        final ClientCall<Message, Message> call = caller.channel().newCall(method, CallOptions.DEFAULT);
        call.start(new ClientCall.Listener<>()
        {
            @Override
            public void onMessage(final Message message)
            {
                first.complete(message);
            }

            @Override
            public void onClose(final Status status, final Metadata trailers)
            {
                first.complete(status);
            }
        }, headers);
        call.request(1);
        call.sendMessage(request.build());
        call.halfClose();
        final Object response = first.get(1, TimeUnit.MINUTES);
        call.cancel("one response is enough", null);
        return response instanceof Message message ?
            JsonFormat.printer().omittingInsignificantWhitespace().print(message) : response.toString();
    }
}
