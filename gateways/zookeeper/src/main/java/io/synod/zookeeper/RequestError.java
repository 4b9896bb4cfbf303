// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

/** Signals that a request fails with one of ZooKeeper's error codes. */
final class RequestError extends RuntimeException
{
    static final int MARSHALLING_ERROR = -5;
    static final int NO_WATCHER = -121;
    static final int AUTH_FAILED = -115;
    static final int RECONFIG_DISABLED = -123;

    final int error;

    RequestError(final int error)
    {
        super(null, null, false, false);
        this.error = error;
    }
}
