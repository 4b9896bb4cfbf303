// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.workloads;

/**
 * The credentials of one client.
 *
 * @param name   the client's name.
 * @param rights the narrowest rights that suffice, as options of {@code synod keys client}.
 */
public record Grant(String name, String rights)
{
    /** The client that creates the objects that only the Java API can create. */
    public static final Grant CREATOR = new Grant("creator", "--may append,read,administer --logs *");

    /** The client that runs the audits. Even a transaction that only reads a partitioned store needs {@code append}. */
    public static final Grant AUDITOR = new Grant("auditor", "--may append,read --logs *");

    /** The key file, relative to the directory of the run. */
    public String file()
    {
        return name + ".keys";
    }
}
