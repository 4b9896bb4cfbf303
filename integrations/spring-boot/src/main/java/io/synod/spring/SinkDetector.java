// SPDX-License-Identifier: Apache-2.0
package io.synod.spring;

import java.util.Set;

import org.springframework.boot.sql.init.dependency.AbstractBeansOfTypeDependsOnDatabaseInitializationDetector;

import io.synod.jdbc.JdbcSink;

/** Makes Boot run {@code schema.sql}, Flyway or Liquibase before it creates a sink, which starts to write at once. */
final class SinkDetector extends AbstractBeansOfTypeDependsOnDatabaseInitializationDetector
{
    @Override
    protected Set<Class<?>> getDependsOnDatabaseInitializationBeanTypes()
    {
        return Set.of(JdbcSink.class);
    }
}
