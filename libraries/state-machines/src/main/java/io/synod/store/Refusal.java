// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

/** Why the store refused a request. Nothing was changed, except with {@link #ANSWER_TOO_LONG}. */
public enum Refusal
{
    /**
     * The request could not be decoded. It comes from a later release or not from a store client, or the members do not
     * run a store.
     */
    MALFORMED,
    /** The store no longer has this revision. {@link StoreException#revision} is the oldest one available. */
    COMPACTED,
    /** The revision does not exist yet. */
    FUTURE_REVISION,
    /** The lease does not exist, or has ended. */
    NO_LEASE,
    /** Another lease has this id. */
    LEASE_EXISTS,
    /** A key that must exist does not. */
    NO_KEY,
    /** A key or value is too long, or a time to live is out of range. */
    LIMIT,
    /**
     * All steps were done, at {@link StoreException#revision}, but their results are too long for a response. Read them
     * at that revision.
     */
    ANSWER_TOO_LONG,
    /** The members are out of memory for the store. Reads and deletes still work. */
    NO_SPACE,
    /**
     * The client's credentials do not allow the request. Either it reveals stored data and the client lacks the right
     * {@code read}, or the client is restricted to a key prefix and uses other keys or another client's lease.
     */
    NO_RIGHT;

    private static final Refusal[] ALL = values();

    /** The wire code; 0 means no refusal. */
    int code()
    {
        return ordinal() + 1;
    }

    static Refusal of(final int code)
    {
        if (code < 1 || code > ALL.length)
        {
            throw new MalformedMessageException("an answer of kind " + code + " is not known to this release");
        }
        return ALL[code - 1];
    }
}
