// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

/** Aborts a request before it has changed anything. */
final class Refused extends RuntimeException
{
    private static final long serialVersionUID = 1L;

    final Refusal refusal;
    final long revision;

    Refused(final Refusal refusal, final long revision, final String message)
    {
        super(message, null, false, false);
        this.refusal = refusal;
        this.revision = revision;
    }
}
