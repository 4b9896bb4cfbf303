// SPDX-License-Identifier: Apache-2.0
package io.synod.client.catalog;

/** The outcome of a request to the catalog. The ordinal is the wire encoding. */
public enum Status
{
    OK,
    EXISTS,
    MISSING,
    TOO_MANY,
    /** The creation of the log has failed. */
    FAILED,
    NOT_PERMITTED,
    /** The request is invalid, or from a later release. */
    MALFORMED,
    /** The entry has changed since the client read it. */
    CONFLICT
}
