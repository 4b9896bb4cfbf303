// SPDX-License-Identifier: Apache-2.0
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** Downloads, verifies and unpacks Maven for {@code mvnw.cmd}. Its arguments: a version, a SHA-512, a directory. */
final class FetchMaven
{
    private FetchMaven()
    {
    }

    public static void main(final String[] args) throws NoSuchAlgorithmException
    {
        final String name = "apache-maven-" + args[0];
        final String url = System.getenv("MVNW_REPOURL").replaceAll("/$", "") +
            "/org/apache/maven/apache-maven/" + args[0] + "/" + name + "-bin.zip";
        System.err.println("mvnw: fetching Maven " + args[0] + " from MVNW_REPOURL");
        try (InputStream in = URI.create(url).toURL().openStream())
        {
            final byte[] zip = in.readAllBytes();
            if (!HexFormat.of().formatHex(MessageDigest.getInstance("SHA-512").digest(zip)).equals(args[1]))
            {
                throw new IOException("its SHA-512 differs from the one in mvnw.cmd");
            }
            unpack(zip, Files.createDirectories(Path.of(args[2])), name);
        }
        catch (final IOException | IllegalArgumentException ex)
        {
            System.err.println(
                "mvnw: cannot install " + name + ": " + ex + ". Is MVNW_REPOURL the root of a Maven repository?");
            System.exit(1);
        }
    }

    /** Unpacks under another name first, so that a later run never finds an incomplete Maven. */
    private static void unpack(final byte[] zip, final Path parent, final String name) throws IOException
    {
        final Path temporary = Files.createTempDirectory(parent, "fetch.");
        try (ZipInputStream in = new ZipInputStream(new ByteArrayInputStream(zip)))
        {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry())
            {
                if (!entry.isDirectory())
                {
                    final Path file = temporary.resolve(entry.getName());
                    Files.createDirectories(file.getParent());
                    Files.copy(in, file);
                }
            }
        }
        Files.move(temporary.resolve(name), parent.resolve(name));
        Files.delete(temporary);
    }
}
