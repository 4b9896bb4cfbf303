// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.binder.MeterBinder;

import io.synod.branches.BranchTable;

/**
 * Publishes the status of a {@link SynodXa} as Micrometer meters. The application must supply the Micrometer library.
 * The meters are named {@code synod.xa.*}, and have the tag {@code application}. All processes report the same branches
 * in doubt, so aggregate those meters with the maximum, not the sum.
 */
public final class XaMetrics implements MeterBinder
{
    private final SynodXa xa;

    /**
     * Creates the binder.
     *
     * @param xa the instance whose status the meters report.
     */
    public XaMetrics(final SynodXa xa)
    {
        this.xa = Objects.requireNonNull(xa, "xa must not be null");
    }

    @Override
    public void bindTo(final MeterRegistry registry)
    {
        final Tags tags = Tags.of("application", xa.application());
        for (final String reason : BranchTable.REASONS)
        {
            gauge(registry, "in.doubt", tags.and("reason", reason), "Branches that need attention",
                status -> status.inDoubt().stream().filter(branch -> reason.equals(branch.reason())).count());
        }
        TimeGauge.builder("synod.xa.in.doubt.age", xa, TimeUnit.MILLISECONDS, XaMetrics::oldestMs).tags(tags)
            .description("Age of the oldest branch that needs attention").register(registry);
        gauge(registry, "registered", tags, "1 while this process holds its lease",
            status -> status.isRegistered() ? 1 : 0);
        gauge(registry, "unreachable", tags, "Resources that recovery cannot reach",
            status -> status.unreachable().size());
        counter(registry, "commits", tags, "Decisions to commit", XaStatus::commits);
        counter(registry, "refusals", tags, "Rollbacks because no decision could be logged", XaStatus::refusals);
        final String recovered = "Branches finished by recovery";
        counter(registry, "recovered", tags.and("verdict", "commit"), recovered, XaStatus::recoveredCommits);
        counter(registry, "recovered", tags.and("verdict", "rollback"), recovered, XaStatus::recoveredRollbacks);
    }

    private static double oldestMs(final SynodXa xa)
    {
        return xa.status().inDoubt().stream().findFirst()
            .map(branch -> Math.max(0, System.currentTimeMillis() - branch.since().toEpochMilli())).orElse(0L);
    }

    private void gauge(
        final MeterRegistry registry,
        final String name,
        final Tags tags,
        final String description,
        final ToDoubleFunction<XaStatus> value)
    {
        Gauge.builder("synod.xa." + name, xa, open -> value.applyAsDouble(open.status())).tags(tags)
            .description(description).register(registry);
    }

    private void counter(
        final MeterRegistry registry,
        final String name,
        final Tags tags,
        final String description,
        final ToDoubleFunction<XaStatus> value)
    {
        FunctionCounter.builder("synod.xa." + name, xa, open -> value.applyAsDouble(open.status())).tags(tags)
            .description(description).register(registry);
    }
}
