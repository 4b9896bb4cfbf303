// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.keys;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.synod.protocol.ConfigException;
import io.synod.support.PrivateFiles;
import io.synod.system.PortableFiles;

/**
 * Reads, writes and edits key files, which store {@link Keys} as text so that they can be copied between terminals.
 * Below are a cluster's file (left) and a client's file (right).
 *
 * <pre>
 *   synod-keys 1                      synod-client-keys 1
 *   secret BASE64                     client billing append,read billing/
 *   secret BASE64                     key 1f8a03c2 BASE64
 *   withdrawn billing
 *   restricted reports read
 *   open
 * </pre>
 * All secrets are valid, and the first is preferred. {@code withdrawn} revokes all credentials with a client's name.
 * {@code restricted} revokes only those that allow more than the line states. {@code open} makes the cluster admit
 * processes that have no credentials.
 * <p>
 * A {@code client} or {@code restricted} line may have the word {@value #SEE_GRANTS} in place of the rights. The grants
 * are then listed in separate lines of the form {@code grant NAME GRANT}.
 */
public final class KeyFile
{
    private static final String CLUSTER = "synod-keys 1";
    private static final String CLIENT = "synod-client-keys 1";
    /** Existing key files have this word, so it cannot change. */
    private static final String SEE_GRANTS = "grants-need-release-0.2.0";
    private static final String GRANT = "grant";
    private static final Pattern BLANKS = Pattern.compile("\\s+");
    private static final int MAX_LENGTH = 64 << 10;
    private static final Set<PosixFilePermission> UNSAFE_PERMISSIONS = EnumSet.of(
        PosixFilePermission.OTHERS_READ, PosixFilePermission.OTHERS_WRITE, PosixFilePermission.GROUP_WRITE);

    private KeyFile()
    {
    }

    /**
     * Reads a member's or a client's key file.
     *
     * @throws ConfigException if the file is missing, is accessible to other users, or is not a key file.
     */
    public static Keys read(final Path file)
    {
        try
        {
            checkPrivate(file, "keys=" + file);
            if (Files.size(file) > MAX_LENGTH)
            {
                throw invalid(file, "has " + Files.size(file) + " bytes, and is not a key file");
            }
            return parse(file, textOf(file));
        }
        catch (final NoSuchFileException ex)
        {
            throw invalid(file, "does not exist; 'synod keys new' creates a key file");
        }
        catch (final AccessDeniedException ex)
        {
            throw invalid(file, DeniedAccess.explain(file, System.getProperty("user.name")));
        }
        catch (final IOException ex)
        {
            throw invalid(file, "cannot be read: " + ex);
        }
    }

    /** Ignores a byte order mark. Bytes that are not UTF-8 are valid only in comments, so they can be replaced. */
    private static String textOf(final Path file) throws IOException
    {
        final String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        if (text.indexOf('\0') >= 0)
        {
            throw invalid(file, "has zero bytes, as text in UTF-16 does: save it as UTF-8");
        }
        return text.replace("\uFEFF", "");
    }

    /** Throws {@link ConfigException} if others can read or change a file with a secret. {@code name} describes it. */
    public static void checkPrivate(final Path file, final String name) throws IOException
    {
        if (!file.getFileSystem().supportedFileAttributeViews().contains("posix"))
        {
            return;
        }
        final Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(file);
        if (!Collections.disjoint(permissions, UNSAFE_PERMISSIONS))
        {
            throw new ConfigException(name + " can be read or changed by others (" +
                PosixFilePermissions.toString(permissions) + "): chmod 600 " + file);
        }
    }

    private static Keys parse(final Path file, final String text)
    {
        final List<String> lines = text.lines().map(KeyFile::content).filter(line -> !line.isEmpty()).toList();
        final boolean isClient = isOfClient(file, lines.isEmpty() ? "" : lines.get(0));
        Party party = Party.MEMBER;
        final Map<String, Limit> limits = new HashMap<>();
        boolean isOpen = false;
        final Map<Integer, byte[]> secrets = new LinkedHashMap<>();
        for (final String line : lines.subList(1, lines.size()))
        {
            final String[] words = line.split("\\s+");
            if (isClient && (words.length == 3 || words.length == 4) && "client".equals(words[0]))
            {
                party = words.length == 3 && SEE_GRANTS.equals(words[2]) ?
                    Party.client(words[1], grantsOf(file, words[1], lines)) :
                    Party.parse(Arrays.copyOfRange(words, 1, words.length));
            }
            else if (isClient && words.length == 3 && "key".equals(words[0]))
            {
                secrets.put(id(file, words[1]), key(file, words[2]));
            }
            else if (!isClient && words.length == 2 && "secret".equals(words[0]))
            {
                final byte[] secret = key(file, words[1]);
                secrets.put(Keys.idOf(secret), secret);
            }
            else if (!isClient && words.length == 2 && "withdrawn".equals(words[0]))
            {
                limits.put(clientName(file, words), Limit.WITHDRAWN);
            }
            else if (!isClient && words.length == 3 && "restricted".equals(words[0]))
            {
                final Limit limit = SEE_GRANTS.equals(words[2]) ?
                    Limit.of(grantsOf(file, words[1], lines)) : new Limit(Party.Right.parse(words[2]), null);
                limits.merge(clientName(file, words), limit, (before, now) -> before.isWithdrawn() ? before : now);
            }
            else if (!isClient && "open".equals(line))
            {
                isOpen = true;
            }
            else if (!isAnnouncedGrant(words, isClient ? "client" : "restricted", lines))
            {
                // Do not quote the line, which may contain a secret.
                throw invalid(file, "has an invalid line: line " +
                    (1 + text.lines().takeWhile(each -> !content(each).equals(line)).count()));
            }
        }
        if (secrets.isEmpty() || isClient && party.isMember())
        {
            throw invalid(file, "is incomplete: copy it again");
        }
        return new Keys(party, secrets, limits, isOpen);
    }

    /** A line whose name no client can have would revoke nothing. */
    private static String clientName(final Path file, final String[] words)
    {
        try
        {
            Party.checkName(words[1]);
            return words[1];
        }
        catch (final ConfigException ex)
        {
            throw invalid(file, "has a line '" + words[0] + "' that matches no client: " + ex.getMessage() +
                ". Write one line for each client");
        }
    }

    private static boolean isOfClient(final Path file, final String firstLine)
    {
        if (!CLIENT.equals(firstLine) && !CLUSTER.equals(firstLine))
        {
            throw invalid(file, "must begin with '" + CLUSTER + "' or '" + CLIENT + "', as synod keys writes it");
        }
        return CLIENT.equals(firstLine);
    }

    /**
     * Whether a line is a {@code grant} line that a {@code client} or {@code restricted} line refers to. Any other
     * {@code grant} line is an error, because it would have no effect.
     */
    private static boolean isAnnouncedGrant(final String[] words, final String head, final List<String> lines)
    {
        return words.length == 3 && GRANT.equals(words[0]) &&
            lines.stream().anyMatch(line -> wordsOf(line).equals(List.of(head, words[1], SEE_GRANTS)));
    }

    private static Grants grantsOf(final Path file, final String client, final List<String> lines)
    {
        final List<String> grants = lines.stream().map(KeyFile::wordsOf).filter(words -> isAbout(GRANT, client, words))
            .map(words -> words.get(2)).toList();
        if (grants.isEmpty())
        {
            throw invalid(file, "is incomplete: it has no grants for '" + client + "'. Copy it again");
        }
        return Grants.parse(grants);
    }

    private static List<String> wordsOf(final String line)
    {
        return List.of(BLANKS.split(line));
    }

    private static boolean isAbout(final String head, final String client, final List<String> words)
    {
        return words.size() == 3 && head.equals(words.get(0)) && client.equals(words.get(1));
    }

    private static List<String> linesOf(final String head, final String client, final Grants grants)
    {
        return Stream.concat(Stream.of(head + " " + client + " " + SEE_GRANTS),
            grants.list().stream().map(grant -> GRANT + " " + client + " " + grant)).toList();
    }

    private static String content(final String line)
    {
        return line.replaceFirst("#.*", "").strip();
    }

    private static int id(final Path file, final String hex)
    {
        try
        {
            return Integer.parseUnsignedInt(hex, 16);
        }
        catch (final NumberFormatException ex)
        {
            throw invalid(file, "has a key whose id is not 8 hexadecimal digits: copy the file again");
        }
    }

    private static byte[] key(final Path file, final String text)
    {
        final byte[] key = Keys.decodeBase64(text);
        if (key.length != Keys.LENGTH)
        {
            // Do not quote the text, which may be most of a secret.
            throw invalid(file, "has an incomplete key: copy the file again");
        }
        return key;
    }

    private static ConfigException invalid(final Path file, final String problem)
    {
        return new ConfigException("keys=" + file + " " + problem);
    }

    /**
     * Writes a new file that only its owner can read.
     *
     * @throws ConfigException if there is such a file already, or it cannot be written.
     */
    public static void write(final Path file, final Keys keys)
    {
        final StringBuilder text = new StringBuilder();
        final Base64.Encoder encoder = Base64.getUrlEncoder().withoutPadding();
        if (keys.party().isMember())
        {
            text.append(CLUSTER).append('\n');
            keys.secrets.values().forEach(secret ->
                text.append("secret ").append(encoder.encodeToString(secret)).append('\n'));
            text.append(keys.isOpen() ? "open\n" : "");
        }
        else
        {
            final Party party = keys.party();
            text.append(CLIENT).append('\n').append(party.hasGrantForm() ?
                String.join("\n", linesOf("client", party.name(), party.grants())) : "client " + party).append('\n');
            keys.secrets.forEach((id, key) -> text.append(String.format("key %08x ", id))
                .append(encoder.encodeToString(key)).append('\n'));
        }
        try
        {
            Files.writeString(PrivateFiles.createFile(file), text, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
        }
        catch (final FileAlreadyExistsException ex)
        {
            throw invalid(file, "already exists and is not replaced: choose another file, or move this one");
        }
        catch (final IOException ex)
        {
            throw invalid(file, "cannot be written: " + ex);
        }
    }

    /** Adds a new preferred secret. The older secrets remain valid. */
    public static Keys renew(final Path file)
    {
        return change(file, lines ->
        {
            final Keys added = Keys.create();
            final int firstLine = (int)lines.stream().takeWhile(line -> !content(line).equals(CLUSTER)).count();
            lines.add(1 + firstLine, "secret " + Base64.getUrlEncoder().withoutPadding()
                .encodeToString(added.secrets.values().iterator().next()));
        });
    }

    /** Removes all secrets but the first. */
    public static Keys retire(final Path file)
    {
        return change(file, lines ->
        {
            final Predicate<String> isSecret = line -> "secret".equals(wordsOf(content(line)).get(0));
            final int first = (int)lines.stream().takeWhile(isSecret.negate()).count();
            lines.subList(first + 1, lines.size()).removeIf(isSecret);
        });
    }

    /** Revokes all credentials with a client's name. */
    public static Keys withdraw(final Path file, final String client)
    {
        Party.client(client, EnumSet.allOf(Party.Right.class));
        return change(file, lines -> lines.add("withdrawn " + client));
    }

    /** Revokes the credentials with this client's name that have rights beyond the given party's. */
    public static Keys restrict(final Path file, final Party client)
    {
        return restrict(file, client.name(), List.of("restricted " + client.name() + " " +
            Party.Right.list(client.grants().anywhere())));
    }

    /** Revokes the credentials with this client's name that allow anything beyond these grants. */
    public static Keys restrict(final Path file, final String client, final Grants grants)
    {
        Party.checkName(client);
        return restrict(file, client, linesOf("restricted", client, grants));
    }

    private static Keys restrict(final Path file, final String client, final List<String> restriction)
    {
        return change(file, lines ->
        {
            lines.removeIf(line -> isAbout("restricted", client, wordsOf(content(line))) ||
                isAbout(GRANT, client, wordsOf(content(line))));
            lines.addAll(restriction);
        });
    }

    /** Edits the cluster's key file and replaces it atomically. Other lines, such as comments, are preserved. */
    private static Keys change(final Path file, final Consumer<List<String>> edit)
    {
        if (!read(file).party().isMember())
        {
            throw invalid(file, "holds a client's credentials: use the cluster's key file");
        }
        try
        {
            // Replace the target of a symbolic link, not the link.
            final Path real = file.toRealPath();
            final Path next = real.resolveSibling(real.getFileName() + ".new");
            final List<String> lines = new ArrayList<>(textOf(file).lines().toList());
            edit.accept(lines);
            PrivateFiles.recreateFile(next);
            Files.write(next, lines, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
            keepReaders(file, next);
            final Keys changed = read(next);
            PortableFiles.rename(next, real);
            PortableFiles.syncDirectory(real.getParent());
            return changed;
        }
        catch (final IOException ex)
        {
            throw invalid(file, "cannot be changed: " + ex);
        }
    }

    /** Copies owner, group and permissions, so that a member can still read its key file after root has edited it. */
    private static void keepReaders(final Path from, final Path to) throws IOException
    {
        final PosixFileAttributeView readers = Files.getFileAttributeView(to, PosixFileAttributeView.class);
        if (readers != null)
        {
            final PosixFileAttributes before = Files.readAttributes(from, PosixFileAttributes.class);
            readers.setOwner(before.owner());
            readers.setGroup(before.group());
            readers.setPermissions(before.permissions());
        }
    }
}
