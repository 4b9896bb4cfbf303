// SPDX-License-Identifier: Apache-2.0
package io.synod.catalog;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.synod.LogInfo;
import io.synod.LogOptions;

/**
 * Makes a new log start from a backup instead of empty. A client appends the bytes of the backup to an <i>upload</i>,
 * which is a temporary named log, and then creates the log with this record as a property. The catalog removes the
 * property once the log is created, so no backup, repair or copy of the log's options ever sees it.
 * <p>
 * The upload's name is derived from the new log's name, so a client cannot make the members read any other log.
 *
 * @param uploadId distinguishes the upload from earlier and later ones with the same name.
 * @param length   the size of the backup in bytes.
 * @param through  the last command to restore; {@link Long#MAX_VALUE} for all.
 */
public record ImportSource(int uploadId, long length, long through)
{
    /** Appended to a log's name to form the name of its upload. */
    public static final String SUFFIX = ".restoring";

    private static final String SOURCE = "synod.restoreFrom";
    private static final String UPLOAD = "synod.upload";
    private static final Pattern TEXT = Pattern.compile("([0-9]{1,10})-([0-9]{1,18})-([0-9]{1,19})");

    /** Whether a log with these options must start from a backup. */
    public static boolean isIn(final LogOptions options)
    {
        return options.property(SOURCE).isPresent();
    }

    /** Throws {@link IllegalArgumentException} if the property is missing or malformed. */
    public static ImportSource of(final LogOptions options)
    {
        final Matcher parts = TEXT.matcher(options.property(SOURCE).orElse(""));
        if (!parts.matches())
        {
            throw new IllegalArgumentException("the property " + SOURCE + " is reserved for 'synod log restore'");
        }
        return new ImportSource(
            Integer.parseInt(parts.group(1)), Long.parseLong(parts.group(2)), Long.parseLong(parts.group(3)));
    }

    public static LogOptions removeFrom(final LogOptions options)
    {
        return isIn(options) ? options.withoutProperty(SOURCE) : options;
    }

    public LogOptions addTo(final LogOptions options)
    {
        return options.withProperty(SOURCE, uploadId + "-" + length + "-" + through);
    }

    public static String uploadName(final String log)
    {
        return log + SUFFIX;
    }

    public static LogOptions uploadOptions(final LogOptions options)
    {
        return LogOptions.defaults().withReplicas(Math.min(options.replicas(), LogOptions.DEFAULT_REPLICAS))
            .withProperty(UPLOAD, "true");
    }

    /** Whether a log is an upload, and not an application's log with such a name. */
    public static boolean isUpload(final LogInfo log)
    {
        return log.name().endsWith(SUFFIX) && log.options().property(UPLOAD).isPresent();
    }

    /** Whether the log that was found under the {@link #uploadName} is this source's upload. */
    public boolean is(final Optional<LogInfo> found)
    {
        return found.filter(log -> log.id() == uploadId && isUpload(log)).isPresent();
    }
}
