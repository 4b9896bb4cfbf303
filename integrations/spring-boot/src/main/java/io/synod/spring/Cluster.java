// SPDX-License-Identifier: Apache-2.0
package io.synod.spring;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

import io.synod.NamedLogs;
import io.synod.OrderedLog;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.node.FutureLog;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;
import io.synod.protocol.ConfigException;
import io.synod.topics.Topic;
import io.synod.topics.Topics;

/**
 * Finds the application's node or client, and creates and opens the logs and topics that the application declares.
 * Beans are looked up on first use, so that a class can both declare a topic and depend on the starter's beans.
 */
final class Cluster implements SmartInitializingSingleton
{
    static final String BEAN = "synodStarterCluster";

    private static final long TIMEOUT_SECONDS = 30;

    private final ConfigurableListableBeanFactory beans;
    private volatile boolean hasCreatedAll;

    Cluster(final ConfigurableListableBeanFactory beans)
    {
        this.beans = beans;
    }

    /**
     * Returns the bean of the main log, which is the node or client. Ignores the beans of named logs. Returns null if
     * there are several nodes or clients and none is primary.
     */
    FutureLog mainLogOrNull()
    {
        final FutureLog unique = beans.getBeanProvider(FutureLog.class).getIfUnique();
        if (unique != null)
        {
            return unique;
        }
        final List<FutureLog> all = beans.getBeanProvider(FutureLog.class).stream()
            .filter(log -> log instanceof SynodNode || log instanceof SynodClient).toList();
        return all.size() == 1 ? all.get(0) : null;
    }

    FutureLog mainLog()
    {
        final FutureLog log = mainLogOrNull();
        if (log == null)
        {
            throw new ConfigException("the application has several SynodNode or SynodClient beans: mark one @Primary");
        }
        return log;
    }

    NamedLogs logs()
    {
        final FutureLog log = mainLog();
        if (log instanceof SynodNode node)
        {
            return node.logs();
        }
        if (log instanceof SynodClient client)
        {
            return client.logs();
        }
        throw new ConfigException("named logs and topics need a SynodNode or SynodClient as the primary OrderedLog");
    }

    @Override
    public void afterSingletonsInstantiated()
    {
        for (final NewLog log : beans.getBeanProvider(NewLog.class))
        {
            create(log);
        }
        for (final NewTopic topic : beans.getBeanProvider(NewTopic.class))
        {
            create(topic);
        }
        hasCreatedAll = true;
        // Make Spring destroy the beans that use SynodTemplate or Topics before it closes the node or client.
        Stream.of(SynodNode.class, SynodClient.class).flatMap(type -> Stream.of(beans.getBeanNamesForType(type)))
            .forEach(name -> beans.registerDependentBean(name, BEAN));
    }

    private void create(final NewLog log)
    {
        await("create the log '" + log.name() + "'", logs().createIfAbsent(log.name(), log.options()));
    }

    private void create(final NewTopic topic)
    {
        await("create the topic '" + topic.name() + "'",
            Topics.on(logs()).create(topic.name(), topic.partitions(), topic.options()));
    }

    /**
     * Opens a log. During startup, a declared log is created first, because a bean may need it. After startup, a log
     * that an operator has dropped is not created again.
     */
    OrderedLog log(final String name)
    {
        if (!hasCreatedAll)
        {
            beans.getBeanProvider(NewLog.class).stream().filter(log -> log.name().equals(name)).forEach(this::create);
        }
        return await("open the log '" + name + "'", logs().logAsync(name));
    }

    /** Opens a topic. Like {@link #log}, it first creates a declared topic during startup. */
    Topic topic(final String name)
    {
        if (!hasCreatedAll)
        {
            beans.getBeanProvider(NewTopic.class).stream().filter(topic -> topic.name().equals(name))
                .forEach(this::create);
        }
        return await("open the topic '" + name + "'", Topics.on(logs()).open(name));
    }

    private <T> T await(final String action, final CompletableFuture<T> result)
    {
        try
        {
            return result.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            throw new SynodException(Reason.INTERRUPTED, "cannot " + action + ": the thread was interrupted", ex);
        }
        catch (final TimeoutException ex)
        {
            throw failure(Reason.NO_LEADER, "cannot " + action + ": no result within " + TIMEOUT_SECONDS +
                " s. Check synod.members, synod.cluster-name and synod.keys, and that a majority of the members is " +
                "running and all have namedLogs=true; 'synod doctor' finds the cause", ex);
        }
        catch (final ExecutionException ex)
        {
            if (ex.getCause() instanceof SynodException cause)
            {
                throw failure(cause.reason(), "cannot " + action + ": " + cause.getMessage(), cause);
            }
            throw new IllegalStateException("cannot " + action + ": " + ex.getCause(), ex.getCause());
        }
    }

    /**
     * Creates the exception for a failure. During startup it is a {@link ConfigException}, which Boot reports briefly,
     * without the stack traces of all beans.
     */
    private RuntimeException failure(final Reason reason, final String message, final Throwable cause)
    {
        return hasCreatedAll ? new SynodException(reason, message, cause) : new ConfigException(message);
    }
}
