// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cli;

/** The exit codes of the commands. */
public final class Exit
{
    public static final int OK = 0;

    /** The command ran, but found a problem, such as an unhealthy member or an append with an unknown outcome. */
    public static final int FINDING = 1;

    /** Wrong options or configuration. */
    public static final int USAGE = 2;

    /** No member answers. */
    public static final int UNREACHABLE = 3;

    /** The member was removed from its cluster, and must not be restarted. */
    public static final int REMOVED = 4;

    /** A backup is missing some logs, or has no consistent cut. */
    public static final int INCOMPLETE = 5;

    /**
     * The member cannot start, but a later attempt may succeed: its address or directory is in use, or a host name does
     * not resolve yet. Used only with {@code --service}. systemd and sendmail call this code {@code TEMPFAIL}.
     */
    public static final int LATER = 75;

    /** A disk, or Synod itself, has failed. */
    public static final int FAULT = 127;

    private Exit()
    {
    }
}
