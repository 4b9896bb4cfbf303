// SPDX-License-Identifier: Apache-2.0
package io.synod.spring;

import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import static org.junit.jupiter.api.Assertions.assertEquals;

class EnvironmentTest
{
    @Test
    void variablesSetOptionsAndOverrideTheFile()
    {
        final Map<String, Object> variables = Map.of(
            "SYNOD_MEMBER_ID", "2", "SYNOD_CLUSTER_NAME", "shop", "SYNOD_OPTIONS_NAMEDLOGS", "true",
            "SYNOD_OPTIONS_RETENTION_MAX_BYTES", "2g", "SYNOD_OPTIONS_RESPONSE_HOST", "a", "SYNOD_OPTIONS_WRONG", "b");
        final Map<String, Object> file = Map.of("synod.options.namedLogs", "false",
            "synod.options.retention.maxBytes", "1g", "synod.options.log-level", "WARNING");

        final SynodProperties properties = new Binder(ConfigurationPropertySources.from(List.of(
            new SystemEnvironmentPropertySource("systemEnvironment", variables), new MapPropertySource("file", file))))
            .bind("synod", SynodProperties.class).get();

        assertEquals(2, properties.memberId());
        assertEquals(Map.of("clusterName", "shop", "namedLogs", "true", "retention.maxBytes", "2g",
            "responseHost", "a", "logLevel", "WARNING", "wrong", "b"), properties.namedOptions());
    }
}
