// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.driver;

import java.util.concurrent.TimeUnit;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.CommonContext.InferableBoolean;
import io.aeron.driver.Configuration;
import io.aeron.driver.DefaultCongestionControlSupplier;
import io.aeron.driver.DefaultDenyTerminationValidator;
import io.aeron.driver.DefaultMulticastFlowControlSupplier;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.UnicastFlowControl;

/**
 * Creates Aeron's contexts as if no {@code aeron.*} system property were set. Those properties are meant for the
 * application's own Aeron, and some would break Synod: {@code aeron.reliable.stream=false}, for example, lets a stream
 * skip lost frames. Aeron has no switch to ignore them, so each option that {@link DriverContexts} does not set is
 * reset here. {@code AeronPropertiesTest} names any that is missing.
 */
final class AeronDefaults
{
    private AeronDefaults()
    {
    }

    static Aeron.Context client()
    {
        final Aeron.Context context = new Aeron.Context();
        context.enableExperimentalFeatures(false);
        return context
            .preTouchMappedMemory(false)
            .idleSleepDurationNs(TimeUnit.MILLISECONDS.toNanos(16))
            .resourceLingerDurationNs(Aeron.Configuration.RESOURCE_LINGER_DURATION_DEFAULT_NS)
            .closeLingerDurationNs(Aeron.Configuration.CLOSE_LINGER_DURATION_DEFAULT_NS);
    }

    static MediaDriver.Context driver()
    {
        final MediaDriver.Context context = new MediaDriver.Context();
        context.enableExperimentalFeatures(false);
        resetAgents(context);
        resetFiles(context);
        resetStreams(context);
        resetFlowControl(context);
        resetMulticast(context);
        resetAddresses(context);
        return context;
    }

    private static void resetAgents(final MediaDriver.Context context)
    {
        context
            .driverTimeoutMs(CommonContext.DEFAULT_DRIVER_TIMEOUT_MS)
            .terminationValidator(new DefaultDenyTerminationValidator())
            .useWindowsHighResTimer(false)
            .timerIntervalNs(Configuration.DEFAULT_TIMER_INTERVAL_NS)
            .sendToStatusMessagePollRatio(Configuration.SEND_TO_STATUS_POLL_RATIO_DEFAULT)
            // The compiler copies the default of Aeron 1.51. That of 1.52 is lower.
            .resourceFreeLimit(Configuration.RESOURCE_FREE_LIMIT_DEFAULT)
            .conductorCycleThresholdNs(Configuration.CONDUCTOR_CYCLE_THRESHOLD_DEFAULT_NS)
            .senderCycleThresholdNs(Configuration.SENDER_CYCLE_THRESHOLD_DEFAULT_NS)
            .receiverCycleThresholdNs(Configuration.RECEIVER_CYCLE_THRESHOLD_DEFAULT_NS)
            .nameResolverThresholdNs(Configuration.NAME_RESOLVER_THRESHOLD_DEFAULT_NS);
    }

    private static void resetFiles(final MediaDriver.Context context)
    {
        context
            .filePageSize(Configuration.FILE_PAGE_SIZE_DEFAULT)
            .conductorBufferLength(Configuration.CONDUCTOR_BUFFER_LENGTH_DEFAULT)
            .toClientsBufferLength(Configuration.TO_CLIENTS_BUFFER_LENGTH_DEFAULT)
            .errorBufferLength(Configuration.ERROR_BUFFER_LENGTH_DEFAULT)
            .lossReportBufferLength(Configuration.LOSS_REPORT_BUFFER_LENGTH_DEFAULT)
            .counterFreeToReuseTimeoutNs(Configuration.DEFAULT_COUNTER_FREE_TO_REUSE_TIMEOUT_NS);
    }

    private static void resetStreams(final MediaDriver.Context context)
    {
        context
            .reliableStream(true)
            .rejoinStream(true)
            .tetherSubscriptions(true)
            .untetheredWindowLimitTimeoutNs(Configuration.UNTETHERED_WINDOW_LIMIT_TIMEOUT_DEFAULT_NS)
            .untetheredLingerTimeoutNs(Aeron.NULL_VALUE)
            .untetheredRestingTimeoutNs(Configuration.UNTETHERED_RESTING_TIMEOUT_DEFAULT_NS)
            .streamSessionLimit(Configuration.STREAM_SESSION_LIMIT_DEFAULT)
            .publicationReservedSessionIdLow(Configuration.PUBLICATION_RESERVED_SESSION_ID_LOW_DEFAULT)
            .publicationReservedSessionIdHigh(Configuration.PUBLICATION_RESERVED_SESSION_ID_HIGH_DEFAULT);
    }

    private static void resetFlowControl(final MediaDriver.Context context)
    {
        context
            // Aeron's default supplier would take the class from a property.
            .unicastFlowControlSupplier((channel, streamId, registrationId) -> new UnicastFlowControl())
            .congestControlSupplier(new DefaultCongestionControlSupplier())
            .publicationTermWindowLength(0)
            .ipcPublicationTermWindowLength(0)
            .statusMessageTimeoutNs(Configuration.STATUS_MESSAGE_TIMEOUT_DEFAULT_NS)
            .retransmitUnicastDelayNs(Configuration.RETRANSMIT_UNICAST_DELAY_DEFAULT_NS)
            .retransmitUnicastLingerNs(Configuration.RETRANSMIT_UNICAST_LINGER_DEFAULT_NS)
            .unicastFlowControlRetransmitReceiverWindowMultiple(16)
            .maxResend(Configuration.MAX_RESEND_DEFAULT);
    }

    /** Synod uses no multicast, but a group tag would be added to its status messages. */
    private static void resetMulticast(final MediaDriver.Context context)
    {
        context
            .multicastFlowControlSupplier(new DefaultMulticastFlowControlSupplier())
            .multicastFlowControlRetransmitReceiverWindowMultiple(4)
            .receiverGroupConsideration(InferableBoolean.INFER)
            .receiverGroupTag(null)
            .flowControlGroupTag(-1)
            .flowControlGroupMinSize(0)
            .flowControlReceiverTimeoutNs(Configuration.FLOW_CONTROL_RECEIVER_TIMEOUT_DEFAULT_NS)
            .nakMulticastGroupSize(Configuration.NAK_MULTICAST_GROUP_SIZE_DEFAULT)
            .nakMulticastMaxBackoffNs(Configuration.NAK_MAX_BACKOFF_DEFAULT_NS)
            .socketMulticastTtl(Configuration.SOCKET_MULTICAST_TTL_DEFAULT);
        // The deprecated form of the group tag.
        AeronSetters.trySet(context, "applicationSpecificFeedback", byte[].class, new byte[0]);
    }

    private static void resetAddresses(final MediaDriver.Context context)
    {
        context
            .senderWildcardPortRange(null)
            .receiverWildcardPortRange(null)
            .resolverName(null)
            .resolverInterface(null)
            .resolverBootstrapNeighbor(null)
            .resolverNeighborTimeoutNs(Configuration.RESOLVER_NEIGHBOR_TIMEOUT_DEFAULT_NS)
            .resolverSelfResolutionIntervalNs(Configuration.RESOLVER_SELF_RESOLUTION_INTERVAL_DEFAULT_NS)
            .resolverNeighborResolutionIntervalNs(Configuration.RESOLVER_NEIGHBOR_RESOLUTION_INTERVAL_DEFAULT_NS)
            .resolverBootstrapNeighborResolutionIntervalNs(
            Configuration.RESOLVER_BOOTSTRAP_NEIGHBOR_RESOLUTION_INTERVAL_DEFAULT_NS);
    }
}
