// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.workloads;

/**
 * The credentials of one client.
 *
 * @param name   the client's name.
 * @param rights the client's rights before the upgrade, as options of {@code synod keys client}.
 * @param least  the options for the narrowest rights. They are used once no member or client runs the last release.
 */
public record Grant(String name, String rights, String least)
{
    /** The client that creates the objects that only the Java API can create. */
    public static final Grant CREATOR = new Grant("creator", "--may append,read,administer --logs *");

    /** The client that runs the audits. Even a transaction that only reads a partitioned store needs {@code append}. */
    public static final Grant AUDITOR = new Grant("auditor", "--may append,read --logs *");

    /** Credentials that are the same in every release. */
    public Grant(final String name, final String rights)
    {
        this(name, rights, rights);
    }

    /** The key file, relative to the directory of the run. */
    public String file()
    {
        return name + ".keys";
    }
}
