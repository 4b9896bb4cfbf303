// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.driver;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.driver.Configuration;
import io.aeron.driver.MediaDriver;
import org.agrona.concurrent.SystemNanoClock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.synod.transport.aeron.DriverMode;
import io.synod.transport.aeron.TransportConfig;
import io.synod.transport.aeron.TransportDriver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tries every system property that Aeron declares, so it also finds those that a new version adds. */
class AeronPropertiesTest
{
    private final Properties original = System.getProperties();
    private Map<String, Object> options;

    @BeforeEach
    void copyProperties() throws Exception
    {
        // This also initializes Aeron's constants, which would otherwise keep a test's values.
        options = optionsOfSynod();
        System.setProperties((Properties)original.clone());
    }

    @AfterEach
    void restoreProperties()
    {
        System.setProperties(original);
    }

    @Test
    void noPropertyChangesAnOption() throws Exception
    {
        final Map<String, String> changed = new TreeMap<>();
        for (final String property : properties())
        {
            for (final String value : List.of("78", "true", "false"))
            {
                if (trySet(property, value))
                {
                    optionsOfSynod().entrySet().stream().filter(option -> !options.entrySet().contains(option))
                        .forEach(option -> changed.put(property, option.getKey()));
                    System.clearProperty(property);
                }
            }
        }
        assertEquals(Map.of(), changed, "set these options in AeronDefaults");
    }

    /** Aeron reads the names of strategies and suppliers only at launch. */
    @ParameterizedTest
    @EnumSource(names = {"INVOKER", "SHARED", "DEDICATED"})
    void noPropertyChoosesAClass(final DriverMode mode) throws Exception
    {
        properties().forEach(property -> trySet(property, "no.such.Class"));

        TransportDriver.launch(TransportConfig.defaults().withDriverMode(mode), Throwable::printStackTrace).close();
    }

    @Test
    void theDefaultsAreAeronsOwn() throws Exception
    {
        assertEquals(optionsOf(new MediaDriver.Context(), new Aeron.Context()),
            optionsOf(AeronDefaults.driver(), AeronDefaults.client()));
    }

    /** Sets a property unless Aeron cannot parse the value, which would stop the application's own Aeron too. */
    private static boolean trySet(final String property, final String value)
    {
        System.setProperty(property, value);
        try
        {
            new MediaDriver.Context();
            new Aeron.Context();
            return true;
        }
        catch (final RuntimeException ex)
        {
            System.clearProperty(property);
            return false;
        }
    }

    private static List<String> properties() throws Exception
    {
        final List<String> names = new ArrayList<>();
        for (final Class<?> type : List.of(Configuration.class, Aeron.Configuration.class, CommonContext.class))
        {
            for (final Field field : type.getFields())
            {
                if (field.get(null) instanceof String name && name.startsWith("aeron."))
                {
                    names.add(name);
                }
            }
        }
        assertTrue(names.size() > 90, names::toString);
        return names;
    }

    private static Map<String, Object> optionsOfSynod() throws Exception
    {
        final RunningClock clock = new RunningClock(SystemNanoClock.INSTANCE, 0);
        final DriverSettings settings =
            new DriverSettings("driver", DriverSettings.Threads.DEDICATED, 1 << 20, 1 << 20, 1408, 8192, 65536, 32768);
        final SocketHelpers helpers = new SocketHelpers(null, null, null, null, null, null);
        return optionsOf(DriverContexts.driver(settings, clock, Throwable::printStackTrace, helpers),
            DriverContexts.client("driver", null, true, clock, Throwable::printStackTrace));
    }

    /** The fields that have a number, a flag, a text or an enum constant. */
    private static Map<String, Object> optionsOf(final CommonContext... contexts) throws Exception
    {
        final Map<String, Object> values = new TreeMap<>();
        for (final CommonContext context : contexts)
        {
            for (final Class<?> type : List.of(context.getClass(), CommonContext.class))
            {
                for (final Field field : type.getDeclaredFields())
                {
                    field.setAccessible(true);
                    if (!Modifier.isStatic(field.getModifiers()) && field.get(context) instanceof Comparable<?> value)
                    {
                        values.put(context.getClass().getName() + "." + field.getName(), value);
                    }
                }
            }
        }
        return values;
    }
}
