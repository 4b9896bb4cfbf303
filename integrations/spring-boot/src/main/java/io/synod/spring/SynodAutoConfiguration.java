// SPDX-License-Identifier: Apache-2.0
package io.synod.spring;

import java.nio.file.Path;
import java.util.List;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.util.StringUtils;

import io.synod.MachineKind;
import io.synod.NamedLogs;
import io.synod.ReplicatedStateMachine;
import io.synod.annotation.Internal;
import io.synod.micrometer.SynodMetrics;
import io.synod.node.ClientBuilder;
import io.synod.node.FutureLog;
import io.synod.node.NodeBuilder;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;
import io.synod.protocol.ConfigException;
import io.synod.topics.Topics;

/**
 * Creates a {@link SynodNode} if {@code synod.member-id} is set, and otherwise a {@link SynodClient}, unless the
 * application defines one of them. Either can be injected as an {@link io.synod.OrderedLog}. A node runs the {@link
 * ReplicatedStateMachine} bean if there is one, and all {@link MachineKind} beans. This configuration also provides the
 * beans {@link NamedLogs}, {@link Topics} and {@link SynodTemplate}.
 *
 * @hidden
 */
@AutoConfiguration
@EnableConfigurationProperties(SynodProperties.class)
@SuppressWarnings("InvalidBlockTag")
@Internal
public final class SynodAutoConfiguration
{
    SynodAutoConfiguration()
    {
    }

    @Bean
    LogCloser synodStarterCloser()
    {
        return new LogCloser();
    }

    /** Never lazy, because the other members of the cluster need this member to run. */
    @Bean(destroyMethod = "")
    @Lazy(false)
    @ConditionalOnProperty("synod.member-id")
    @ConditionalOnMissingBean(FutureLog.class)
    SynodNode synodNode(
        final SynodProperties properties,
        final ObjectProvider<ReplicatedStateMachine> machine,
        final ObjectProvider<MachineKind> kinds,
        final LogCloser closer)
    {
        if (properties.memberId() == null || !StringUtils.hasText(properties.dataDirectory()))
        {
            throw incompleteMember();
        }
        final NodeBuilder builder =
            SynodNode.builder(properties.memberId(), members(properties), Path.of(properties.dataDirectory()));
        properties.namedOptions().forEach(builder::option);
        machine.ifAvailable(first -> host(builder, first, machine.getObject()));
        kinds.forEach(builder::machineKind);
        return closer.closeLater(builder.start());
    }

    /** A bean with the scope prototype is a factory: its first instance is the spare one for trial restores. */
    @SuppressWarnings("ReferenceEquality")
    private static void host(
        final NodeBuilder builder, final ReplicatedStateMachine first, final ReplicatedStateMachine second)
    {
        if (first == second)
        {
            builder.stateMachine(first);
        }
        else
        {
            builder.stateMachineFactory(List.of(first, second).iterator()::next);
        }
    }

    /** Must follow {@link #synodNode}, because Spring evaluates the conditions in this order. */
    @Bean(destroyMethod = "")
    @ConditionalOnMissingBean(FutureLog.class)
    SynodClient synodClient(final SynodProperties properties, final LogCloser closer)
    {
        if (StringUtils.hasText(properties.dataDirectory()))
        {
            throw incompleteMember();
        }
        final ClientBuilder builder = SynodClient.builder(members(properties));
        properties.namedOptions().forEach(builder::option);
        return closer.closeLater(builder.connect());
    }

    @Bean
    @ConditionalOnMissingBean
    @ConditionalOnSingleCandidate(SynodNode.class)
    SynodMetrics synodMetrics(final SynodNode node)
    {
        return new SynodMetrics(node);
    }

    @Bean(Cluster.BEAN)
    @Lazy(false)
    Cluster cluster(final ConfigurableListableBeanFactory beans)
    {
        return new Cluster(beans);
    }

    @Bean
    Codecs synodStarterCodecs(final ConfigurableListableBeanFactory beans)
    {
        return new Codecs(beans);
    }

    /** Lazy, so that an application with several clients needs a primary one only if it uses this bean. */
    @Bean(destroyMethod = "")
    @Lazy
    @ConditionalOnMissingBean
    NamedLogs synodNamedLogs(final Cluster cluster)
    {
        return cluster.logs();
    }

    @Bean
    @Lazy
    @ConditionalOnMissingBean
    Topics synodTopics(final Cluster cluster)
    {
        return Topics.on(cluster.logs());
    }

    /** Omitted if the application has a bean named {@code synodTemplate}, of any type, as the names would clash. */
    @Bean
    @ConditionalOnMissingBean(name = "synodTemplate")
    SynodTemplate synodTemplate(final Cluster cluster, final Codecs codecs)
    {
        return new SynodTemplate(cluster, codecs);
    }

    @Bean
    Listeners synodListeners(
        final ConfigurableListableBeanFactory beans, final Cluster cluster, final Codecs codecs, final LogCloser closer)
    {
        return new Listeners(beans, cluster, codecs, closer);
    }

    @Bean
    Sinks synodStarterSinks(final ConfigurableListableBeanFactory beans, final ApplicationContext context)
    {
        return new Sinks(beans, context);
    }

    @Bean
    HealthCheck synodStarterHealthCheck(final Cluster cluster, final Listeners listeners, final Sinks sinks)
    {
        return new HealthCheck(cluster, listeners, sinks);
    }

    private static String members(final SynodProperties properties)
    {
        if (!StringUtils.hasText(properties.members()))
        {
            throw new ConfigException("synod.members is not set: list all members of the cluster, as in " +
                "synod.members=0=10.0.0.1:20110,1=10.0.0.2:20110,2=10.0.0.3:20110");
        }
        return properties.members();
    }

    private static ConfigException incompleteMember()
    {
        return new ConfigException(
            "set both synod.member-id and synod.data-directory to run a member, or neither to run a client");
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(HealthIndicator.class)
    static final class HealthConfiguration
    {
        @Bean
        @ConditionalOnEnabledHealthIndicator("synod")
        @ConditionalOnMissingBean(name = "synodHealthIndicator")
        HealthIndicator synodHealthIndicator(final HealthCheck check)
        {
            return new SynodHealthIndicator(check);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = Boot3HealthIndicator.INTERFACE)
    static final class Boot3HealthConfiguration
    {
        @Bean
        @ConditionalOnExpression("${management.health.synod.enabled:${management.health.defaults.enabled:true}}")
        @ConditionalOnMissingBean(name = "synodHealthIndicator")
        Boot3HealthIndicator synodHealthIndicator(final HealthCheck check) throws ClassNotFoundException
        {
            return new Boot3HealthIndicator(check);
        }
    }
}
