// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.protocol;

import java.lang.System.Logger.Level;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;

import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;

import io.synod.failure.Reason;
import io.synod.failure.SynodFailure;
import io.synod.support.BackgroundLog;
import io.synod.support.Causes;

/** Translates exceptions into Kafka's error codes. For a specific code, a handler throws an {@link ApiException}. */
public final class KafkaErrors
{
    private KafkaErrors()
    {
    }

    /** Returns the error code for a failure, or {@link Errors#NONE} for null. Logs unexpected types of exception. */
    public static Errors of(final Throwable failure)
    {
        if (failure == null)
        {
            return Errors.NONE;
        }
        final Throwable cause = Causes.unwrapAll(failure);
        if (cause instanceof ApiException)
        {
            return Errors.forException(cause);
        }
        if (cause instanceof SynodFailure synod)
        {
            return of(synod.reason());
        }
        if (cause instanceof TimeoutException || cause instanceof RejectedExecutionException)
        {
            return Errors.REQUEST_TIMED_OUT;
        }
        BackgroundLog.log(Level.WARNING, "the Kafka gateway could not serve a request", cause);
        return Errors.UNKNOWN_SERVER_ERROR;
    }

    private static Errors of(final Reason reason)
    {
        return switch (reason)
        {
            case NO_SUCH_LOG -> Errors.UNKNOWN_TOPIC_OR_PARTITION;
            case LOG_EXISTS -> Errors.TOPIC_ALREADY_EXISTS;
            case TOO_LONG -> Errors.MESSAGE_TOO_LARGE;
            case TRUNCATED -> Errors.OFFSET_OUT_OF_RANGE;
            case DAMAGED -> Errors.CORRUPT_MESSAGE;
            case DISK_FULL -> Errors.KAFKA_STORAGE_ERROR;
            case LIMIT_REACHED, REJECTED -> Errors.POLICY_VIOLATION;
            case UNSUPPORTED -> Errors.UNSUPPORTED_VERSION;
            case NO_LEADER, UNREACHABLE, CLOSED, FAULTED, CLUSTER_REPLACED -> Errors.NOT_LEADER_OR_FOLLOWER;
            case UNKNOWN_OUTCOME, RESULT_LOST -> Errors.REQUEST_TIMED_OUT;
            default -> reason.isTransient() ? Errors.REQUEST_TIMED_OUT : Errors.UNKNOWN_SERVER_ERROR;
        };
    }

    /** The text for a response's error message; null for null. */
    public static String messageOf(final Throwable failure)
    {
        return failure == null ? null : Causes.messageOf(Causes.unwrapAll(failure));
    }

    /** The reason of one of Synod's exceptions; null for any other. */
    public static Reason reasonOf(final Throwable failure)
    {
        return Causes.unwrapAll(failure) instanceof SynodFailure synod ? synod.reason() : null;
    }
}
