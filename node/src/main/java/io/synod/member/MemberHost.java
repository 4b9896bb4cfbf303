// SPDX-License-Identifier: Apache-2.0
package io.synod.member;

import java.nio.file.Path;

import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;

import io.synod.ReplicatedStateMachine;
import io.synod.StateLimit;
import io.synod.applier.ApplierAgent;
import io.synod.applier.ApplierMailbox;
import io.synod.applier.ApplierProgress;
import io.synod.applier.DivergenceReports;
import io.synod.applier.HeapBudget;
import io.synod.backup.Disks;
import io.synod.backup.RestoreMark;
import io.synod.feed.EntryReader;
import io.synod.journal.DiskReserves;
import io.synod.journal.Durability;
import io.synod.journal.MappedJournal;
import io.synod.journal.Storage;
import io.synod.journal.StorageFault;
import io.synod.machine.ResultsFile;
import io.synod.machine.SkipList;
import io.synod.machine.TrialRestore;
import io.synod.machine.VersionedPart;
import io.synod.member.clients.MemberWiring;
import io.synod.member.config.Activation;
import io.synod.member.config.MemberConfig;
import io.synod.member.membership.BootstrapSenders;
import io.synod.member.membership.FirstStart;
import io.synod.member.membership.Formation;
import io.synod.member.membership.Joining;
import io.synod.member.membership.MemberControl;
import io.synod.member.membership.MembersFile;
import io.synod.member.membership.MembershipFile;
import io.synod.member.membership.StartupPhase;
import io.synod.member.metrics.MemberMetrics;
import io.synod.member.metrics.Metric;
import io.synod.member.peers.DataVolume;
import io.synod.member.storage.JournalEntries;
import io.synod.member.storage.OpenFiles;
import io.synod.member.storage.SyncerAgent;
import io.synod.protocol.ConfigException;
import io.synod.protocol.MemberSet;
import io.synod.transport.AdmissionSender;
import io.synod.transport.FrameSink;
import io.synod.transport.HelloWriter;
import io.synod.transport.aeron.Sleeper;

/**
 * Assembles a member of any log: the {@link Member}, its duty, and its syncer, feeder and applier. It starts no thread.
 * The main log runs each agent on a thread of its own, named logs share threads, and the simulator steps them.
 */
public final class MemberHost
{
    /**
     * What runs on the member, and whom its parts wake.
     *
     * @param machine null if the log has no state machine.
     * @param heap    the heap that the node's state machines share.
     * @param replica wakes the thread or task that calls the duty.
     * @param applier wakes the thread or task of the applier.
     */
    public record Application(
        ReplicatedStateMachine machine, TrialRestore trial, HeapBudget heap, Sleeper replica, Sleeper applier)
    {
    }

    private final MemberConfig config;
    private final Application application;
    private final Member member;
    private final MemberDuty duty;
    private final MachinesFile machines;
    /** This field and the next are null without a state machine. */
    private final ApplierMailbox mailbox;
    private final MachineReport machineReport;

    /** The caller closes the member, and then the journal. If this fails, only the journal remains to be closed. */
    public MemberHost(
        final MemberConfig config,
        final MappedJournal journal,
        final MemberMetrics metrics,
        final MemberControl control,
        final MemberWiring wiring,
        final Application application,
        final MemberPorts ports)
    {
        this.config = config;
        this.application = application;
        journal.syncer().onNeeded(wiring.syncer()::wake);
        member = new Member(config, journal, metrics, control, wiring, ports, application.machine() != null);
        try
        {
            machines = new MachinesFile(config, application.machine(), member.snapshots().store, wiring.reports());
            mailbox = application.machine() != null ? newMailbox() : null;
            machineReport = mailbox == null ? null : new MachineReport(
                mailbox.health(), application.trial(), member.snapshots().mailbox, metrics.alarms(), wiring.reports());
            member.use(config.live());
            duty = newDuty();
            ports.probe().onAssembled(this);
        }
        catch (final Throwable ex)
        {
            CloseHelper.quietClose(member);
            throw ex;
        }
    }

    /**
     * Opens and recovers the journal. Call this first, because its lock keeps other processes out of the directory.
     * {@code reserves} is the disk space that a node's named logs share, and null for the main log.
     */
    public static MappedJournal openJournal(
        final MemberConfig config, final DiskReserves reserves, final boolean isCatalog)
    {
        RestoreMark.refuseUnfinished(config.directory());
        final Disks disks = config.environment();
        final Path directory = config.directory().resolve(Member.JOURNAL);
        final Storage storage = config.isNamed() ?
            disks.openSmallJournal(directory, OpenFiles.OF_NAMED_LOGS, reserves, isCatalog) :
            disks.openJournal(directory);
        return MappedJournal.open(storage, config.journal(), disks.newIncarnation(directory));
    }

    private ApplierMailbox newMailbox()
    {
        final ApplierMailbox created = new ApplierMailbox(member.wiring().reports(), application.replica(),
            application.applier(), config.tuning().mailbox(), config.isNamed());
        created.snapshots().trial(application.trial());
        final StateLimit limit = application.machine().limit();
        if (limit != null)
        {
            limit.onStart(config.memberId(), application.heap().heapBytes());
            limit.onMaxCommandLength(config.replica().limits().maxCommandLength());
            created.limit().use(limit);
        }

        return created;
    }

    private MemberDuty newDuty()
    {
        final long ownDigest = member.journal().incarnation().digest();
        final FrameSink peers = member.wiring().peers();
        try
        {
            final RestoreMark restored = RestoreMark.read(config.directory());
            final HelloWriter helloWriter = new HelloWriter(config.peerIdentity(), ownDigest, peers);
            final Formation.HelloSender hellos =
                (to, wantsAnswer, digests) -> helloWriter.sendHello(to, wantsAnswer, restored.origin(), digests);
            final AdmissionSender admissions = new AdmissionSender(config.peerIdentity(), ownDigest, peers);
            return new MemberDuty(member, startupPhase(ownDigest, restored, hellos, admissions),
                new BootstrapSenders(hellos, admissions), mailbox);
        }
        catch (final ConfigException ex)
        {
            // A named log's members come from its directory, not from the configuration. If they do not fit, the
            // journal was lost or swapped.
            throw !config.isNamed() ? ex : new StorageFault(config.directory().toString(), StorageFault.NO_POSITION,
                "its journal is missing, or does not belong to its other files", ex).asDamage();
        }
    }

    private StartupPhase startupPhase(
        final long ownDigest,
        final RestoreMark restored,
        final Formation.HelloSender hellos,
        final AdmissionSender admissions)
    {
        final int id = config.memberId();
        final String address = config.members().address(id).endpoint();
        // A restored directory has its own history, so it must not join a running cluster.
        final boolean isRestored = restored.origin() != 0;
        final boolean autoReplace = config.start().autoReplace() && !isRestored;
        final MembershipFile file = new MembershipFile(config.directory());
        final MembersFile formed = new MembersFile(config.directory());
        // The leader adds up the waits of a process that is restarted quickly, so each process waits too.
        final long checkedNs = config.environment().nanoTime() + DataVolume.CHECK_NS;
        final Joining joining = new Joining(id, MemberSet.without(config.members().members(), id), ownDigest, file,
            to -> admissions.sendApplication(
                to, address, autoReplace && config.environment().nanoTime() - checkedNs >= 0));
        if (joining.isFormed() || config.start().isJoining() && formed.read() == null)
        {
            if (!joining.isFormed() && isRestored)
            {
                throw new ConfigException("dataDirectory: it was restored from a backup, and --join needs an empty " +
                    "one. Restored members form a new cluster: start them without --join.");
            }
            return joining;
        }
        final Formation formation =
            new Formation(id, config.members(), ownDigest, restored, formed, hellos, config.start());
        return formation.isFormed() ? formation : new FirstStart(id, ownDigest, formation, joining, autoReplace);
    }

    public Member member()
    {
        return member;
    }

    /** The work of the replica, which the media driver's thread calls. */
    public MemberDuty duty()
    {
        return duty;
    }

    /** Null if the log has none. */
    public ReplicatedStateMachine machine()
    {
        return application.machine();
    }

    /** Null without a state machine. */
    public ApplierMailbox mailbox()
    {
        return mailbox;
    }

    /** Null without a state machine. */
    public MachineReport machineReport()
    {
        return machineReport;
    }

    /** Creates the agent that syncs the journal and preallocates its files. */
    public Agent newSyncer()
    {
        // With durability WRITTEN, no vote waits for the fsync, so only a replica that may sleep is woken.
        final boolean wakes = config.isNamed() || config.journal().durability() == Durability.FLUSHED;
        return new SyncerAgent(
            member.journal().syncer(), config, member.metrics().alarms(),
            wakes ? application.replica()::wake : () -> {});
    }

    /** Creates the agent that sends commands to subscribers. The replica thread transmits its frames. */
    public Agent newFeeder()
    {
        final FeederAgent feeder = new FeederAgent(member, application.replica()::wake);
        member.feeder(feeder);
        return feeder;
    }

    /** Returns a journal reader for {@link #newApplier}. */
    public JournalEntries newReader()
    {
        return member.entries(member.journal().newReader()).forMachine();
    }

    /**
     * Creates the agent that applies the log to the state machine, whose code runs in this call and may block.
     * {@code divergences} creates the exception for diverged states.
     */
    public Agent newApplier(final EntryReader reader, final DivergenceReports divergences)
    {
        final MemberMetrics metrics = member.metrics();
        final MemberPorts ports = member.ports();
        final ApplierAgent applier = new ApplierAgent(reader, application.machine(), mailbox,
            () -> Math.min(member.decidedThrough(), ports.applyLimit()),
            new Progress(), divergences, config.memberId(),
            config.desk().maxInFlight(), SkipList.read(config.directory()),
            new ResultsFile(config.directory()), member.snapshots().store,
            config.environment());
        if (applier.isLimitHidden() && config.transport().hasCredentials())
        {
            throw new ConfigException("the state machine wraps a store, a tree or a service, but hides its check of " +
                "the clients' rights: override limit() in the wrapper, and return the wrapped machine's limit()");
        }
        mailbox.activateAutomatically(config.activation() == Activation.AUTOMATIC);
        mailbox.versions().forEach(this::checkFits);
        metrics.versions(mailbox.versions(), config.activation() == Activation.AUTOMATIC);
        return applier;
    }

    private final class Progress implements ApplierProgress
    {
        @Override
        public void onApplied(final long sequence)
        {
            machines.onApplied(sequence);
            member.metrics().set(Metric.APPLIED_SEQUENCE, sequence);
        }

        @Override
        public boolean isWriteDue()
        {
            return machines.isWriteDue();
        }

        @Override
        public void writeIfDue()
        {
            if (isWriteDue())
            {
                machines.write();
            }
        }
    }

    private void checkFits(final VersionedPart part)
    {
        final int length = part.activation().capacity();
        final int limit = config.replica().limits().maxBatchLength();
        if (length > limit)
        {
            throw new ConfigException("limits.maxBatchLength=" + limit + " is too small for the description of " +
                "version " + part.supported() + " of " + part + ": raise it to " + length + " on all members");
        }
    }
}
