// SPDX-License-Identifier: Apache-2.0
package io.synod.spring;

import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;

/** Reports the {@link HealthCheck} to Boot 4. */
final class SynodHealthIndicator extends AbstractHealthIndicator
{
    private final HealthCheck check;

    SynodHealthIndicator(final HealthCheck check)
    {
        super("The Synod health check failed");
        this.check = check;
    }

    @Override
    protected void doHealthCheck(final Health.Builder health)
    {
        final HealthCheck.Report report = check.run();
        health.status(report.status).withDetails(report.details);
    }
}
