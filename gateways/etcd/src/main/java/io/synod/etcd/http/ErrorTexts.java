// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd.http;

import io.grpc.Status;

/**
 * Recognizes errors in responses of the etcd API. Many errors share a gRPC status code, so only their text identifies
 * them. This class is the only place that compares the text.
 */
public final class ErrorTexts
{
    private ErrorTexts()
    {
    }

    /** Whether a call failed because authentication is enabled and it named no user. */
    public static boolean lacksUser(final Throwable error)
    {
        return String.valueOf(Status.fromThrowable(error).getDescription()).endsWith("user name is empty");
    }
}
