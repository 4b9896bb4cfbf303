// SPDX-License-Identifier: Apache-2.0
package io.synod.spring;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.synod.testkit.ApiSources;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("manual")
class StarterApiTest
{
    @Test
    void noApiSignatureNeedsAnInternalType() throws Exception
    {
        assertEquals("", ApiSources.leaks("."));
    }

    @Test
    void theMetadataAndTheManualDescribeEveryProperty() throws Exception
    {
        final String page = Files.readString(Path.of("../../docs/programming/spring-boot.md"));
        final List<JsonNode> properties = new JsonMapper()
            .readTree(Path.of("target/classes/META-INF/spring-configuration-metadata.json")).get("properties")
            .valueStream().toList();

        assertEquals(SynodProperties.class.getRecordComponents().length, properties.size());
        for (final JsonNode property : properties)
        {
            assertFalse(property.path("description").asString("").isEmpty(), property::toString);
            assertTrue(page.contains(property.get("name").asString()), property::toString);
        }
    }
}
