// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.workloads;

/**
 * The credentials of one client.
 *
 * @param name   the client's name.
 * @param rights the options of {@code synod keys client}.
 */
public record Grant(String name, String rights)
{
    /** For what only Java can create. */
    public static final Grant CREATOR = new Grant("creator", "--may append,read,administer --logs *");

    /** For audits. Even a transaction that only reads a partitioned store needs {@code append}. */
    public static final Grant AUDITOR = new Grant("auditor", "--may append,read --logs *");

    /** The key file, relative to the directory of the run. */
    public String file()
    {
        return name + ".keys";
    }
}
