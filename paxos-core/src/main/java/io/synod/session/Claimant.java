// SPDX-License-Identifier: Apache-2.0
package io.synod.session;

/**
 * The client that saves or removes the position of a named subscription, or that claims a producer's name.
 *
 * @param name the client's name, or empty if it has no credentials. A subscription without an owner gets this name as
 *     its owner.
 * @param isAdministrator whether it may also move and remove the subscriptions of others.
 */
public record Claimant(String name, boolean isAdministrator)
{
    /** A client of a cluster without credentials: it may change any subscription, and owns none. */
    public static final Claimant ANONYMOUS = new Claimant("", true);

    /** The name of clients that use the cluster's own key file. No credentials can be issued under this name. */
    public static final String CLUSTER = "(cluster)";

    public boolean isAnonymous()
    {
        return name.isEmpty();
    }

    /** Whether this client may update or remove a subscription that has the given owner. */
    public boolean mayChange(final String owner)
    {
        return isAdministrator || name.equals(owner);
    }
}
