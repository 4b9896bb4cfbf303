// SPDX-License-Identifier: Apache-2.0
package io.synod.connections;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;

import io.synod.annotation.Internal;
import io.synod.protocol.ConfigException;
import io.synod.support.BackgroundLog;

/** Supplies the TLS context for new connections, and reloads it when its files change, as on certificate renewal. */
@Internal
public final class CurrentTls implements Supplier<SslContext>
{
    /** How long the files must stay unchanged before a reload, so that a new certificate never gets the old key. */
    private static final long SETTLE_SECONDS = 1;

    private static final FileTime NEVER = FileTime.fromMillis(0);

    private final PemFiles pem;
    private final UnaryOperator<SslContextBuilder> customizer;
    private List<FileTime> times = List.of();
    private SslContext context;

    /** Loads the files. See {@link PemFiles#read} for parameters and exceptions. */
    public CurrentTls(final PemFiles pem, final UnaryOperator<SslContextBuilder> customizer)
    {
        this.pem = pem;
        this.customizer = customizer;
        context = pem.read(customizer);
    }

    @Override
    public synchronized SslContext get()
    {
        final List<FileTime> now = pem.all().stream().map(CurrentTls::timeOf).toList();
        final FileTime written = FileTime.from(Instant.now().minusSeconds(SETTLE_SECONDS));
        if (!now.equals(times) && now.stream().allMatch(time -> time.compareTo(written) < 0))
        {
            times = now;
            try
            {
                context = pem.read(customizer);
            }
            catch (final ConfigException ex)
            {
                BackgroundLog.warn(
                    "the TLS files cannot be reloaded, so the gateway keeps its certificate: " + ex.getMessage());
            }
        }
        return context;
    }

    private static FileTime timeOf(final Path file)
    {
        try
        {
            return Files.getLastModifiedTime(file);
        }
        catch (final IOException ex)
        {
            return NEVER;
        }
    }
}
