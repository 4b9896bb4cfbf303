// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

import io.synod.tree.Acl;
import io.synod.tree.Identity;
import io.synod.tree.RecordReader;
import io.synod.tree.RecordWriter;

/**
 * Makes calls that are written as text, such as {@code a create /x data 0} for a client "a", and writes down all fields
 * of all answers and events. What differs between any two servers is written so that it does not: zxids are counted
 * from the beginning, and of times only whether there is one.
 */
final class Transcript implements AutoCloseable
{
    private static final List<String> EVENTS = List.of("?", "created", "deleted", "changed", "children");

    private final int port;
    private final Map<String, WireClient> clients = new LinkedHashMap<>();
    private final List<String> lines = new ArrayList<>();
    private long firstZxid;

    Transcript(final int port)
    {
        this.port = port;
    }

    static List<String> of(final int port, final List<String> calls) throws IOException
    {
        try (Transcript transcript = new Transcript(port))
        {
            for (final String call : calls)
            {
                if (!call.isBlank() && !call.startsWith("#"))
                {
                    try
                    {
                        transcript.make(call);
                    }
                    catch (final IOException ex)
                    {
                        transcript.lines.add(call + " = no connection: " + ex);
                    }
                }
            }
            return transcript.lines;
        }
    }

    private void make(final String call) throws IOException
    {
        final String[] words = call.trim().split(" +");
        if (!clients.containsKey(words[0]))
        {
            final WireClient opened = new WireClient(port);
            clients.put(words[0], opened);
            final long zxid = opened.call(OpCode.EXISTS, path("/").writeBoolean(false)).zxid();
            firstZxid = firstZxid == 0 ? zxid : firstZxid;
        }
        final WireClient client = clients.get(words[0]);
        final List<String> arguments = List.of(Arrays.copyOfRange(words, 2, words.length));
        String answer = "closed";
        try
        {
            answer = call(client, words[1], arguments);
        }
        catch (final EOFException | SocketException ex)
        {
            // The server has closed the connection instead of an answer.
        }
        lines.add(call.trim() + " = " + answer);
        for (final Map.Entry<String, WireClient> other : clients.entrySet())
        {
            tellEvents(other.getKey(), other.getValue());
        }
    }

    private void tellEvents(final String name, final WireClient client)
    {
        try
        {
            client.ping();
        }
        catch (final IOException ex)
        {
            lines.add("  " + name + " is closed");
        }
        for (final WireClient.Frame event : client.events)
        {
            lines.add("  " + name + " " + EVENTS.get(event.body().readInt()) + " " + event.body().readInt() + " " +
                event.body().readText() + " at " + zxid(event.zxid()) + (event.error() == 0 ? "" : " error"));
        }
        client.events.clear();
    }

    private String zxid(final long zxid)
    {
        return zxid <= 0 ? Long.toString(zxid) : "+" + (zxid - firstZxid);
    }

    private static RecordWriter path(final String path)
    {
        return new RecordWriter().writeText(path);
    }

    private static byte[] data(final String text)
    {
        return text.equals("null") ? null : text.equals("-") ? new byte[0] :
            text.getBytes(StandardCharsets.UTF_8);
    }

    private static int number(final List<String> arguments, final int at, final int other)
    {
        return arguments.size() > at ? Integer.parseInt(arguments.get(at)) : other;
    }

    /** As in {@code 31:world:anyone,1:digest:a:hash}; "none" is an empty list. */
    private static List<Acl> acl(final List<String> arguments, final int at)
    {
        if (arguments.size() <= at)
        {
            return Acl.OPEN;
        }
        return arguments.get(at).equals("none") ? List.of() : Arrays.stream(arguments.get(at).split(",")).map(entry ->
        {
            final String[] parts = entry.split(":", 3);
            return new Acl(Integer.parseInt(parts[0]), new Identity(parts[1], parts[2]));
        }).toList();
    }

    private String call(final WireClient client, final String name, final List<String> arguments) throws IOException
    {
        final int type = typeOf(name);
        final RecordWriter body = new RecordWriter();
        if (type == OpCode.MULTI || type == OpCode.MULTI_READ)
        {
            for (final String part : String.join(" ", arguments).split(" *; *"))
            {
                final String[] words = part.split(" ");
                final int partType = typeOf(words[0]);
                body.writeInt(partType).writeBoolean(false).writeInt(-1);
                write(partType, List.of(Arrays.copyOfRange(words, 1, words.length)), body);
            }
            body.writeInt(-1).writeBoolean(true).writeInt(-1);
        }
        else
        {
            write(type, arguments, body);
        }
        final WireClient.Frame frame = client.call(type, body);
        return "error " + frame.error() + " at " + zxid(frame.zxid()) +
            (frame.body().isAtEnd() ? "" : " " + read(type, frame.body())) +
            (frame.body().isAtEnd() ? "" : " and more");
    }

    private static int typeOf(final String name)
    {
        return switch (name)
        {
            case "create" -> OpCode.CREATE;
            case "create2" -> OpCode.CREATE2;
            case "createContainer" -> OpCode.CREATE_CONTAINER;
            case "createTtl" -> OpCode.CREATE_TTL;
            case "delete" -> OpCode.DELETE;
            case "exists" -> OpCode.EXISTS;
            case "get" -> OpCode.GET_DATA;
            case "set" -> OpCode.SET_DATA;
            case "getAcl" -> OpCode.GET_ACL;
            case "setAcl" -> OpCode.SET_ACL;
            case "children" -> OpCode.GET_CHILDREN;
            case "children2" -> OpCode.GET_CHILDREN2;
            case "sync" -> OpCode.SYNC;
            case "check" -> OpCode.CHECK;
            case "multi" -> OpCode.MULTI;
            case "multiRead" -> OpCode.MULTI_READ;
            case "checkWatches" -> OpCode.CHECK_WATCHES;
            case "removeWatches" -> OpCode.REMOVE_WATCHES;
            case "auth" -> OpCode.AUTH;
            case "setWatches" -> OpCode.SET_WATCHES;
            case "setWatches2" -> OpCode.SET_WATCHES2;
            case "ephemerals" -> OpCode.GET_EPHEMERALS;
            case "countAll" -> OpCode.GET_ALL_CHILDREN_NUMBER;
            case "addWatch" -> OpCode.ADD_WATCH;
            case "whoAmI" -> OpCode.WHO_AM_I;
            case "close" -> OpCode.CLOSE_SESSION;
            default -> Integer.parseInt(name);
        };
    }

    private void write(final int type, final List<String> arguments, final RecordWriter out)
    {
        final String first = arguments.isEmpty() ? "" : arguments.get(0);
        switch (type)
        {
            case OpCode.CREATE, OpCode.CREATE2, OpCode.CREATE_CONTAINER, OpCode.CREATE_TTL ->
            {
                out.writeText(first).writeBytes(data(arguments.get(1))).writeAcl(acl(arguments, 3))
                    .writeInt(number(arguments, 2, 0));
                if (type == OpCode.CREATE_TTL)
                {
                    out.writeLong(number(arguments, 4, 100_000));
                }
            }
            case OpCode.DELETE, OpCode.CHECK -> out.writeText(first).writeInt(number(arguments, 1, -1));
            case OpCode.EXISTS, OpCode.GET_DATA, OpCode.GET_CHILDREN, OpCode.GET_CHILDREN2 ->
                out.writeText(first).writeBoolean(arguments.size() > 1);
            case OpCode.SET_DATA ->
                out.writeText(first).writeBytes(data(arguments.get(1))).writeInt(number(arguments, 2, -1));
            case OpCode.SET_ACL -> out.writeText(first).writeAcl(acl(arguments, 1)).writeInt(number(arguments, 2, -1));
            case OpCode.CHECK_WATCHES, OpCode.REMOVE_WATCHES, OpCode.ADD_WATCH ->
                out.writeText(first).writeInt(number(arguments, 1, 0));
            case OpCode.AUTH -> out.writeInt(0).writeText(first).writeBytes(data(arguments.get(1)));
            case OpCode.SET_WATCHES, OpCode.SET_WATCHES2 ->
            {
                out.writeLong(firstZxid + Long.parseLong(first));
                for (int i = 1; i <= (type == OpCode.SET_WATCHES ? 3 : 5); i++)
                {
                    out.writeList(arguments.get(i).equals("-") ? List.of() : List.of(arguments.get(i).split(",")),
                        RecordWriter::writeText);
                }
            }
            case OpCode.WHO_AM_I, OpCode.CLOSE_SESSION ->
            {
                // Those have no fields.
            }
            default -> out.writeText(first);
        }
    }

    private String read(final int type, final RecordReader in)
    {
        return switch (type)
        {
            case OpCode.CREATE, OpCode.SYNC -> in.readText();
            case OpCode.CREATE2, OpCode.CREATE_CONTAINER, OpCode.CREATE_TTL -> in.readText() + " " + stat(in);
            case OpCode.EXISTS, OpCode.SET_DATA, OpCode.SET_ACL, OpCode.CHECK -> stat(in);
            case OpCode.GET_DATA ->
            {
                final byte[] data = in.readBytesOrNull();
                yield (data == null ? "null" : "'" + new String(data, StandardCharsets.UTF_8) + "'") +
                    " " + stat(in);
            }
            case OpCode.GET_ACL -> in.readAcl() + " " + stat(in);
            case OpCode.GET_CHILDREN, OpCode.GET_EPHEMERALS -> sorted(in);
            case OpCode.GET_CHILDREN2 -> sorted(in) + " " + stat(in);
            case OpCode.GET_ALL_CHILDREN_NUMBER, OpCode.ADD_WATCH -> Integer.toString(in.readInt());
            case OpCode.WHO_AM_I -> in.readList(each -> each.readText() + ":" + each.readText())
                .stream().sorted().toList().toString();
            case OpCode.MULTI, OpCode.MULTI_READ -> readAll(in);
            default -> "?";
        };
    }

    private String readAll(final RecordReader in)
    {
        final StringJoiner all = new StringJoiner("; ", "[", "]");
        while (true)
        {
            final int type = in.readInt();
            final boolean isEnd = in.readBoolean();
            final int error = in.readInt();
            if (isEnd)
            {
                return all.add("end " + type + " " + error).toString();
            }
            all.add(type + " " + error + " " + (type == OpCode.ERROR ? Integer.toString(in.readInt()) :
                type == OpCode.DELETE || type == OpCode.CHECK ? "" : read(type, in)));
        }
    }

    private static String sorted(final RecordReader in)
    {
        return in.readList(RecordReader::readText).stream().sorted().toList().toString();
    }

    private String stat(final RecordReader in)
    {
        final String zxids = "c" + zxid(in.readLong()) + " m" + zxid(in.readLong());
        final String times = (in.readLong() > 0 ? " ctime" : "") + (in.readLong() > 0 ? " mtime" : "");
        final String versions = " v" + in.readInt() + " cv" + in.readInt() + " av" + in.readInt();
        final long owner = in.readLong();
        return "(" + zxids + times + versions + " owner " + ownerOf(owner) + " length " + in.readInt() +
            " children " + in.readInt() + " p" + zxid(in.readLong()) + ")";
    }

    private String ownerOf(final long owner)
    {
        return clients.entrySet().stream().filter(client -> client.getValue().session == owner)
            .map(Map.Entry::getKey).findFirst().orElse(Long.toHexString(owner));
    }

    @Override
    public void close() throws IOException
    {
        for (final WireClient client : clients.values())
        {
            client.close();
        }
    }
}
