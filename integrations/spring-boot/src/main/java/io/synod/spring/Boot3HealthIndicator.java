// SPDX-License-Identifier: Apache-2.0
package io.synod.spring;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Map;

import org.springframework.beans.factory.FactoryBean;

/**
 * Reports the {@link HealthCheck} to Spring Boot 3. It uses reflection, because this module is compiled against Boot 4.
 * It cannot also depend on Boot 3's health types, as Maven allows only one version of an artifact.
 */
final class Boot3HealthIndicator implements FactoryBean<Object>, InvocationHandler
{
    static final String INTERFACE = "org.springframework.boot.actuate.health.HealthIndicator";

    private final HealthCheck check;
    private final Class<?> type = Class.forName(INTERFACE);

    Boot3HealthIndicator(final HealthCheck check) throws ClassNotFoundException
    {
        this.check = check;
    }

    @Override
    public Class<?> getObjectType()
    {
        return type;
    }

    @Override
    public Object getObject()
    {
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, this);
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // A proxy equals only itself.
    public Object invoke(final Object proxy, final Method method, final Object[] arguments) throws Throwable
    {
        return switch (method.getName())
        {
            case "health" -> health(method.getReturnType());
            case "equals" -> proxy == arguments[0];
            case "hashCode", "toString" -> method.invoke(this);
            default -> InvocationHandler.invokeDefault(proxy, method, arguments);
        };
    }

    private Object health(final Class<?> health) throws ReflectiveOperationException
    {
        HealthCheck.Report report;
        try
        {
            report = check.run();
        }
        catch (final RuntimeException ex)
        {
            report = new HealthCheck.Report().down().withDetail("error", ex.toString());
        }
        final Object builder = health.getMethod("status", String.class).invoke(null, report.status);
        builder.getClass().getMethod("withDetails", Map.class).invoke(builder, report.details);
        return builder.getClass().getMethod("build").invoke(builder);
    }
}
