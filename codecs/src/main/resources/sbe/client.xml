<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<!--
    Messages between clients and members: see docs/internals/wire-clients.md. The schema may change by the rules of
    peer.xml: nothing is given a new meaning, what is new goes to the end of a block with sinceVersion, golden bytes pin
    it, and a reader takes blocks by the length that stands in the frame.

    Requests have ids 1 to 20, 45 to 47, 54, 55, 58 to 60 and 62, answers 21 to 40, 44, 48, 50 to 53, 56, 57, 61 and 63.
    The data of subscriptions has ids 41 to 43 and a separate
    stream, so that a client that is slow to read commands still gets its acknowledgements.

    Members and clients speak versions 6 (release 1.1.0) and 7. Both refuse lower versions: see ClientVersions.
-->
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe"
                   package="io.synod.codecs.client"
                   id="102"
                   version="7"
                   semanticVersion="0.1"
                   description="What clients and members say to each other"
                   byteOrder="littleEndian"
                   headerType="clientHeader">
    <types>
        <type name="Ballot" primitiveType="int64" description="round &lt;&lt; 8 | memberId; 0 is none"/>
        <type name="Sequence" primitiveType="int64" description="Number of a command in the order, from 1; 0 is none"/>
        <type name="SessionId" primitiveType="int64" description="Slot of the entry that opened it; 0 is none"/>
        <type name="RequestId" primitiveType="int64" description="A session's own number of a command, from 1"/>
        <type name="Release" primitiveType="char" length="32" characterEncoding="US-ASCII"
              description="Zeros behind the text"/>
        <type name="Times" primitiveType="uint32" length="17"
              description="How often something has taken up to 50 us, 100 us, 250 us, ... since the start, modulo 2^32; docs/internals/wire-clients.md has the limits"/>

        <composite name="clientHeader" description="Stands before each message; 40 bytes; never changes">
            <type name="blockLength" primitiveType="uint16" description="Bytes of the message's block"/>
            <type name="templateId" primitiveType="uint16" description="Which message"/>
            <type name="schemaId" primitiveType="uint16" description="102"/>
            <type name="version" primitiveType="uint16" description="Of the schema the sender wrote by"/>
            <type name="frameLength" primitiveType="int32" description="Bytes from here to the end of the frame"/>
            <type name="frameChecksum" primitiveType="uint32" description="CRC32C of the frame without this field"/>
            <type name="clusterId" primitiveType="int64" description="Which cluster"/>
            <type name="connectionId" primitiveType="int64" description="Drawn by the client; not 0"/>
            <type name="groupId" primitiveType="int32" description="Which log of the node"/>
            <type name="memberId" primitiveType="int32" description="The member that is asked, or answers"/>
        </composite>

        <composite name="groupSize" description="Stands before a group; never changes">
            <type name="blockLength" primitiveType="uint16" description="Bytes of each of its entries"/>
            <type name="numInGroup" primitiveType="uint16" description="How many there are"/>
        </composite>

        <composite name="body" description="Bytes behind a block">
            <type name="length" primitiveType="uint32" maxValue="1073741824" description="Bytes that follow"/>
            <type name="varData" primitiveType="uint8" length="0"/>
        </composite>
    </types>

    <sbe:message name="Connect" id="1" description="Asks to be answered; repeated until it is; changes nothing twice">
        <field name="answersStreamId" id="1" type="int32" description="Stream of the channel for answers"/>
        <field name="commandsStreamId" id="2" type="int32" description="Stream of the channel for commands"/>
        <data name="responseChannel" id="3" type="body" description="Where answers go: an Aeron channel, ASCII"/>
    </sbe:message>

    <sbe:message name="Disconnect" id="2" description="The client is leaving; its session stays open until it is closed">
        <field name="reserved" id="1" type="int64" description="0"/>
    </sbe:message>

    <sbe:message name="KeepAlive" id="3" description="The client is there; answered with MemberState">
        <field name="sessionId" id="1" type="SessionId" description="Which it keeps alive; may be none"/>
        <field name="ackedThrough" id="2" type="RequestId" description="It has the answers to all up to here"/>
        <field name="ackMode" id="3" type="int32" sinceVersion="7" description="0 direct, 1 shared, 2 none, 3 from the log: see AckMode"/>
    </sbe:message>

    <sbe:message name="OpenSession" id="4" description="Wants a session; the leader answers">
        <field name="nonce" id="1" type="int64" description="Comes back in the answer"/>
    </sbe:message>

    <sbe:message name="Append" id="5" description="Wants a command appended; the leader answers, when it is decided">
        <field name="sessionId" id="1" type="SessionId" description="Whose request it is"/>
        <field name="requestId" id="2" type="RequestId" description="One above the session's last"/>
        <data name="command" id="3" type="body" description="Opaque bytes"/>
    </sbe:message>

    <sbe:message name="CloseSession" id="6" description="Wants its session closed">
        <field name="sessionId" id="1" type="SessionId" description="Which"/>
    </sbe:message>

    <!-- 7 is not used again: it was AskOutcome, which no client has ever sent. -->

    <sbe:message name="Subscribe" id="8" description="Wants the order from a command on; repeated to move it">
        <field name="subscriptionId" id="1" type="int64" description="The client's own; comes with the commands"/>
        <field name="fromSequence" id="2" type="Sequence" description="Of the first command wanted, from 1"/>
    </sbe:message>

    <sbe:message name="Unsubscribe" id="9" description="Wants no more of it">
        <field name="subscriptionId" id="1" type="int64" description="Which"/>
    </sbe:message>

    <sbe:message name="AskStatus" id="10" description="How is this member?">
        <field name="nonce" id="1" type="int64" description="Comes back in the answer"/>
    </sbe:message>

    <sbe:message name="AppendBatch" id="11" description="Several appends of one session in one frame; each is answered as if alone">
        <field name="sessionId" id="1" type="SessionId" description="Whose requests they are"/>
        <field name="requestId" id="2" type="RequestId" description="Of the first; each next has one more"/>
        <data name="commands" id="3" type="body" description="Of each command its length, an int32, and its bytes"/>
    </sbe:message>

    <sbe:message name="SavePosition" id="13" description="Moves or removes the position of a named subscription; the leader answers, when it is decided">
        <field name="nonce" id="1" type="int64" description="Comes back in the answer"/>
        <field name="nextSequence" id="2" type="Sequence" description="The next that it needs; none removes the name"/>
        <field name="filterId" id="4" type="int64" sinceVersion="7" description="Of the reader's filter, which the name keeps; 0 if no reader asks"/>
        <field name="readerId" id="5" type="int64" sinceVersion="7" description="Random; 0 if no reader asks"/>
        <field name="holderId" id="6" type="int64" sinceVersion="7" description="The reader that it takes the name from; its own id once it has the name"/>
        <data name="name" id="3" type="body" description="1 to 64 printable ASCII characters without blanks"/>
    </sbe:message>

    <sbe:message name="SaveStart" id="62" sinceVersion="7" description="As SavePosition, for a new name's start that the log has not reached">
        <field name="nonce" id="1" type="int64" description="Comes back in the answer"/>
        <field name="sequence" id="2" type="Sequence" description="Where it starts; none if it starts at a time"/>
        <field name="timeNs" id="3" type="int64" description="The replicated time at which it starts; 0 with a sequence"/>
        <data name="name" id="4" type="body" description="As in SavePosition"/>
    </sbe:message>

    <sbe:message name="AskPosition" id="14" description="Asks for the position of the next name in ascending order">
        <field name="nonce" id="1" type="int64" description="Comes back in the answer"/>
        <data name="after" id="2" type="body" description="Names up to this one are left out; empty for the first one"/>
    </sbe:message>

    <sbe:message name="AskBackup" id="15" description="Wants a copy of the log; comes as BackupParts">
        <field name="backupId" id="1" type="int64" description="The client's own, or 0 without a copy; comes with the parts"/>
        <field name="leastSlot" id="2" type="int64" description="The copy must reach it; the member waits for it"/>
        <field name="bytesPerSecond" id="3" type="int64" description="No more than that, from 65536"/>
        <field name="kind" id="4" type="int32" sinceVersion="7" description="0 copy, 1 provisional copy, 2 confirmation, 3 hold: see BackupKind"/>
    </sbe:message>

    <sbe:message name="TakeSnapshot" id="12" description="Wants a snapshot of this member; repeated until it is written">
        <field name="nonce" id="1" type="int64" description="Of the order; comes back in the answers"/>
    </sbe:message>

    <sbe:message name="ChangeMember" id="16" description="Wants a change of the members; repeated until it is answered">
        <field name="nonce" id="1" type="int64" description="Of the order; comes back in the answer"/>
        <field name="change" id="2" type="int32" description="See MemberChange"/>
        <field name="memberId" id="3" type="int32" description="Which member"/>
        <field name="priority" id="4" type="int32" description="From 0 to 8, for that change; else 0"/>
    </sbe:message>

    <sbe:message name="AskAnswers" id="17"
                 description="Wants what the state machine answers to this session, and what it has answered, again">
        <field name="sessionId" id="1" type="SessionId" description="Whose"/>
        <field name="requestId" id="2" type="RequestId" description="From this request on"/>
    </sbe:message>

    <sbe:message name="AskMachine" id="18" description="A query to the state machine, which changes nothing">
        <field name="nonce" id="1" type="int64" description="Comes back in the answer"/>
        <field name="leastSequence" id="2" type="int64"
               description="The state must have this command; 0: any state; -1: all that was decided when it is asked"/>
        <data name="query" id="3" type="body" description="Opaque bytes"/>
    </sbe:message>

    <sbe:message name="AssignSubscription" id="19"
                 description="Gives a named subscription to another client; the leader answers with SavedPosition">
        <field name="nonce" id="1" type="int64" description="Comes back in the answer"/>
        <data name="nameAndOwner" id="2" type="body" description="The subscription, a blank, and the client; ASCII"/>
    </sbe:message>

    <sbe:message name="AskStart" id="20" description="Asks where a subscription starts; answered with StartFound">
        <field name="nonce" id="1" type="int64" description="Comes back in the answer"/>
        <field name="timeNs" id="2" type="int64" description="Replicated time to find; -1: the end of the log, from the leader"/>
        <data name="name" id="3" type="body" description="With -1, the subscription whose position is wanted; may be empty"/>
    </sbe:message>

    <sbe:message name="MemberState" id="21"
                 description="Who leads, and the limits: the answer to Connect and KeepAlive, and sent when it changes">
        <field name="leaderBallot" id="1" type="Ballot" description="The member follows or leads it; may be none"/>
        <field name="isLeader" id="2" type="int32" description="1 if the member leads that ballot itself"/>
        <field name="durability" id="3" type="int32" description="Of acknowledgements: 1 flushed, 2 written"/>
        <field name="decidedSequence" id="4" type="Sequence" description="Last sequence known decided; may be none"/>
        <field name="sessionTimeoutNs" id="5" type="int64" description="Of silence, after which a session expires"/>
        <field name="maxCommandLength" id="6" type="int32" description="Bytes of one command"/>
        <field name="maxInFlight" id="7" type="int32" description="Requests of one session without an answer"/>
        <field name="isJournalFull" id="8" type="int32" description="1 if entries are refused for want of room"/>
        <field name="refusal" id="9" type="int32" description="0, or why the member serves this client no further"/>
        <field name="formation" id="10" type="int64" description="Which cluster: another one after a restore"/>
        <field name="wideWindow" id="11" type="int32" description="Requests in flight with AppendWide; 0 if not offered"/>
    </sbe:message>

    <sbe:message name="SessionOpened" id="22" description="The answer to OpenSession">
        <field name="nonce" id="1" type="int64" description="Of the request"/>
        <field name="result" id="2" type="int64" description="The session id, or a negative code of Proposal"/>
    </sbe:message>

    <sbe:message name="Acks" id="23" description="Requests that are decided: in rising order, without gaps">
        <field name="sessionId" id="1" type="SessionId" description="Whose"/>
        <field name="durability" id="2" type="int32" description="1 flushed, 2 written"/>
        <group name="runs" id="3" dimensionType="groupSize" description="At most 64">
            <field name="firstRequestId" id="4" type="RequestId" description="First of the run"/>
            <field name="firstSequence" id="5" type="Sequence" description="Its sequence; one more for each next"/>
            <field name="requests" id="6" type="int32" description="How many, from 1"/>
        </group>
    </sbe:message>

    <sbe:message name="Rejected" id="63" sinceVersion="7" description="In place of Acks: requests whose rejection is decided">
        <field name="sessionId" id="1" type="SessionId" description="Whose"/>
        <field name="firstRequestId" id="2" type="RequestId" description="The others follow without gaps"/>
        <field name="sequence" id="3" type="Sequence" description="Of the conflicting command, the limit or the substitute; one more for each next request"/>
        <field name="requests" id="4" type="int32" description="How many, from 1"/>
        <field name="reason" id="5" type="int32" description="0 conflict, 1 condition too old, 2 condition beyond the end, 3 not permitted, 4 limit reached"/>
        <field name="isReplaced" id="6" type="int32" description="1 if the log has a substitute; only for reasons 3 and 4"/>
        <field name="durability" id="7" type="int32" description="1 flushed, 2 written"/>
    </sbe:message>

    <sbe:message name="Expected" id="24" description="A request could not be taken: this is the one that could be">
        <field name="sessionId" id="1" type="SessionId" description="Whose"/>
        <field name="requestId" id="2" type="RequestId" description="The leader would take it next"/>
    </sbe:message>

    <sbe:message name="SessionClosed" id="25" description="The session is not open">
        <field name="sessionId" id="1" type="SessionId" description="Which"/>
        <field name="reason" id="2" type="int32" description="1 closed, 2 expired, 3 unknown here, 4 an atomic append is too long"/>
    </sbe:message>

    <sbe:message name="SessionExpired" id="61" sinceVersion="7" description="In place of SessionClosed, if the member knows what the session has stored">
        <field name="sessionId" id="1" type="SessionId" description="Which"/>
        <field name="lastRequestId" id="2" type="int64" description="Its last request in the log; 0 if it has none"/>
    </sbe:message>

    <!-- 26 is not used again: it was the answer to AskOutcome. -->

    <sbe:message name="Result" id="27" description="What a state machine answered to a command">
        <field name="sessionId" id="1" type="SessionId" description="Whose"/>
        <field name="requestId" id="2" type="RequestId" description="Which"/>
        <field name="sequence" id="3" type="Sequence" description="Of the command"/>
        <data name="value" id="4" type="body" description="Opaque bytes"/>
    </sbe:message>

    <sbe:message name="Status" id="28" description="The answer to AskStatus">
        <field name="nonce" id="1" type="int64" description="Of the query"/>
        <field name="role" id="2" type="int32" description="0 follower, 1 candidate, 2 leader"/>
        <field name="durability" id="3" type="int32" description="1 flushed, 2 written"/>
        <field name="promisedBallot" id="4" type="Ballot" description="The greatest promised; may be none"/>
        <field name="leaderBallot" id="5" type="Ballot" description="Followed or led; may be none"/>
        <field name="acceptedThrough" id="6" type="int64" description="Last slot of its chain"/>
        <field name="decidedThrough" id="7" type="int64" description="Last slot known decided"/>
        <field name="decidedSequence" id="8" type="Sequence" description="Last sequence known decided"/>
        <field name="tailPosition" id="9" type="int64" description="Bytes written to the journal"/>
        <field name="durablePosition" id="10" type="int64" description="Bytes that survive a crash"/>
        <field name="campaigns" id="11" type="int64" description="Begun since the start"/>
        <field name="commands" id="12" type="int64" description="Taken from clients since the start"/>
        <field name="refusedFrames" id="13" type="int64" description="From peers and clients since the start"/>
        <field name="sessions" id="14" type="int32" description="Open"/>
        <field name="connections" id="15" type="int32" description="Of clients"/>
        <field name="subscriptions" id="16" type="int32" description="Of clients"/>
        <field name="faultySlots" id="17" type="int32" description="Damaged and not brought back yet"/>
        <field name="isJournalFull" id="18" type="int32" description="1 if entries are refused for want of room"/>
        <field name="hasHole" id="19" type="int32" description="1 if decided slots below the chain are missing"/>
        <field name="release" id="27" type="Release" description="Of the member's build"/>
        <field name="forces" id="28" type="int64" description="Of the journal to the disk since the start"/>
        <field name="backupAgeMs" id="29" type="int64" description="Since the member last gave a whole backup; -1: never"/>
        <field name="commandTimes" id="30" type="Times" description="From the arrival of a command until its client is told"/>
        <field name="forceTimes" id="31" type="Times" description="Of the journal to the disk"/>
        <field name="featureLevel" id="32" type="int32" description="A version of the peer schema that all members have reached"/>
        <field name="reserved" id="33" type="int32" description="0"/>
        <field name="isSealed" id="34" type="int32" description="1 if it durably refuses commands, and has none that are undecided"/>
        <group name="members" id="20" dimensionType="groupSize" description="All of the membership, itself included">
            <field name="memberId" id="21" type="int32" description="Which"/>
            <field name="isHeard" id="22" type="int32" description="1 if heard within the leader timeout"/>
            <field name="hears" id="23" type="int64" description="Bits of the members it says it hears"/>
            <field name="leaderBallot" id="24" type="Ballot" description="It says it follows; may be none"/>
            <field name="acceptedThrough" id="25" type="int64" description="It says it has"/>
            <field name="decidedThrough" id="26" type="int64" description="It says it knows decided"/>
        </group>
    </sbe:message>

    <sbe:message name="MemberList" id="29" description="Before a Status: where the member was told that all members are">
        <field name="nonce" id="1" type="int64" description="Of the query"/>
        <data name="members" id="2" type="body" description="The option members; ASCII"/>
    </sbe:message>

    <sbe:message name="LogStatus" id="30" description="Before a Status: what the member keeps of the log, and its disk">
        <field name="nonce" id="1" type="int64" description="Of the query"/>
        <field name="firstSequence" id="2" type="Sequence" description="Of the first command kept, or of the next one"/>
        <field name="snapshotSlot" id="3" type="int64" description="Last one the newest snapshot stands for; 0: none"/>
        <field name="snapshotSequence" id="4" type="Sequence" description="Last one it stands for; may be none"/>
        <field name="snapshotAgeMs" id="5" type="int64" description="Since it was written"/>
        <field name="journalBytes" id="6" type="int64" description="Of all files of the journal"/>
        <field name="snapshotBytes" id="7" type="int64" description="Of all snapshots"/>
        <field name="freeBytes" id="8" type="int64" description="On the disk; -1: not known"/>
        <field name="growth" id="9" type="int64" description="Of journal and snapshots, bytes a second; -1: not known"/>
        <field name="missedSnapshots" id="10" type="int32" description="That were due since the last one succeeded"/>
        <field name="snapshotOutcome" id="11" type="int32" description="Of the last attempt: see SnapshotOutcome"/>
    </sbe:message>

    <sbe:message name="SavedPosition" id="31" description="Where a named subscription goes on: the answer to SavePosition and AskPosition">
        <field name="nonce" id="1" type="int64" description="Of the request"/>
        <field name="result" id="2" type="int64" description="0, or why it was not saved: a code of Proposal"/>
        <field name="nextSequence" id="3" type="Sequence" description="The next that it needs; none if there is no such name"/>
        <field name="savedNs" id="4" type="int64" description="Replicated time at which it was saved last"/>
        <field name="timeNs" id="5" type="int64" description="Replicated time now"/>
        <field name="decidedSequence" id="6" type="Sequence" description="Last sequence that the member knows decided"/>
        <field name="readerId" id="8" type="int64" sinceVersion="7" description="Of the name's reader; 0 if it has none"/>
        <data name="name" id="7" type="body" description="Of the subscription; empty if there is no further one"/>
    </sbe:message>

    <sbe:message name="SnapshotTaken" id="32" description="The answer to each TakeSnapshot">
        <field name="nonce" id="1" type="int64" description="Of the order"/>
        <field name="slot" id="2" type="int64" description="Last one it stands for; 0 if it is not written"/>
        <field name="sequence" id="3" type="Sequence" description="Last one it stands for; may be none"/>
        <field name="length" id="4" type="int64" description="Of its file"/>
        <field name="outcome" id="5" type="int32" description="See SnapshotOutcome; 1: ask again"/>
    </sbe:message>

    <sbe:message name="MemberChanged" id="33" description="The answer to ChangeMember">
        <field name="nonce" id="1" type="int64" description="Of the order"/>
        <field name="result" id="2" type="int64" description="Slot of the change; or a code of Proposal"/>
        <field name="isDecided" id="3" type="int32" description="1 if the result is a slot: the change is in force"/>
    </sbe:message>

    <sbe:message name="ClusterMembers" id="34" description="Who the members are, if that has changed since the cluster was formed">
        <field name="voters" id="1" type="uint64" description="Bit n stands for member n"/>
        <field name="learners" id="2" type="uint64" description="Bit n stands for member n"/>
        <field name="epoch" id="3" type="int32" description="Number of the membership"/>
        <data name="addresses" id="4" type="body" description="As in the option members; ASCII"/>
    </sbe:message>

    <sbe:message name="MachineAnswer" id="35" description="The answer to AskMachine">
        <field name="nonce" id="1" type="int64" description="Of the query"/>
        <field name="result" id="2" type="int64" description="The last command that the state has; or a code, see MachineAnswers"/>
        <data name="value" id="3" type="body" description="Opaque bytes"/>
    </sbe:message>

    <sbe:message name="AnswerPart" id="36"
                 description="A part of a long answer of a state machine">
        <field name="source" id="1" type="int64" description="Session of the command, or nonce of the query"/>
        <field name="requestId" id="2" type="int64" description="Of the command; 0: answers a query"/>
        <field name="result" id="3" type="Sequence" description="Of the command; or the last one that the state has"/>
        <field name="totalLength" id="4" type="int32" description="Bytes of the whole answer"/>
        <field name="partOffset" id="5" type="int32" description="Where this part stands in it"/>
        <data name="part" id="6" type="body" description="Opaque bytes"/>
    </sbe:message>

    <sbe:message name="AnswersLost" id="37"
                 description="These answers are no longer kept">
        <field name="sessionId" id="1" type="SessionId" description="Whose"/>
        <field name="throughRequestId" id="2" type="RequestId" description="Up to this request; none with hasNoMachine"/>
        <field name="hasNoMachine" id="3" type="int32" sinceVersion="7" description="1 if no request gets an answer, because the member has no state machine"/>
    </sbe:message>

    <sbe:message name="MachineStuck" id="52" description="Before each MemberState, while the state machine is stuck">
        <field name="method" id="1" type="int32" description="The method that does not return, as a code of MachineMethod"/>
    </sbe:message>

    <sbe:message name="Alarm" id="38" description="Before a Status: something that the member knows to be wrong with itself">
        <field name="nonce" id="1" type="int64" description="Of the query"/>
        <field name="ageMs" id="2" type="int64" description="For how long the member has known it"/>
        <field name="kind" id="3" type="int32" description="See AlarmKind; others come from later releases"/>
        <data name="cause" id="4" type="body" description="What the member has seen; ASCII"/>
    </sbe:message>

    <sbe:message name="KeyStatus" id="39" description="Before a Status, if the member has a key file">
        <field name="nonce" id="1" type="int64" description="Of the query"/>
        <field name="fingerprint" id="2" type="int64" description="Of the key file in use; any value"/>
        <field name="unknownSecretPeers" id="3" type="int64" description="Bits of the peers that seem to use a secret that it lacks"/>
    </sbe:message>

    <sbe:message name="NamedLogsStatus" id="50" description="Before a Status of log 0, if the member hosts named logs">
        <field name="nonce" id="1" type="int64" description="Of the query"/>
        <field name="commands" id="2" type="int64" description="Received from clients, by all open replicas"/>
        <field name="bytes" id="3" type="int64" description="Of their journals and snapshots"/>
        <field name="logs" id="4" type="int32" description="In this member's catalog"/>
        <field name="moving" id="5" type="int32" description="Logs that are being created or moved"/>
        <field name="replicas" id="6" type="int32" description="On this member"/>
        <field name="leaders" id="7" type="int32" description="Of these replicas"/>
        <field name="troubled" id="8" type="int32" description="Logs that need attention, listed or not"/>
        <field name="subscriptions" id="9" type="int32" description="Served to remote clients"/>
        <data name="notes" id="10" type="body" description="ASCII lines: kind, value, log and text, with spaces between"/>
    </sbe:message>

    <sbe:message name="PlacementStatus" id="51" description="Before a Status of log 0, if the member hosts named logs">
        <field name="nonce" id="1" type="int64" description="Of the query"/>
        <field name="growth" id="2" type="int64" description="Of the files of named logs, in bytes per second"/>
        <data name="lines" id="3" type="body" description="ASCII lines: kind, number and text, with spaces between"/>
    </sbe:message>

    <sbe:message name="VersionStatus" id="53" description="Before a Status: the versions of one state machine">
        <field name="nonce" id="1" type="int64" description="Of the query"/>
        <field name="schemaHash" id="2" type="int64" description="Of the description of the supported version; any value"/>
        <field name="supported" id="3" type="int32" description="The newest version that the member's code supports; up to 65535"/>
        <field name="active" id="4" type="int32" description="As far as the member has applied the log; up to 65535"/>
        <field name="isAutomatic" id="5" type="int32" description="1 if the member allows an activation without an operator"/>
        <field name="stored" id="7" type="int32" description="The oldest version of a service that a snapshot may need, or 0"/>
        <field name="detailHash" id="8" type="int64" description="Of the full description; any value"/>
        <field name="serviceHash" id="9" type="int64" sinceVersion="7" description="Of a service's description and code, as in VersionReport; 0 for another state machine"/>
        <data name="names" id="6" type="body" description="ASCII: the state machine's name, a space and the log's; each may be empty"/>
    </sbe:message>

    <sbe:message name="ActivateVersions" id="54" description="A request: lets the leader activate new versions for a second; answered with Status">
        <field name="nonce" id="1" type="int64" description="Comes back in the answer"/>
    </sbe:message>

    <sbe:message name="Skip" id="55" description="A request to the main log: about a command or timer at which a state machine fails">
        <field name="nonce" id="1" type="int64" description="Comes back in the answer"/>
        <field name="id" id="2" type="int64" description="The command's sequence, or the timer's id"/>
        <field name="slot" id="3" type="int64" description="Of its entry; 0 if it is not known"/>
        <field name="timeNs" id="4" type="int64" description="Of its entry"/>
        <field name="isTimer" id="5" type="int32" description="0 or 1"/>
        <field name="logId" id="6" type="int32" description="0 for the main log"/>
        <field name="isOrder" id="7" type="int32" description="1: skip it; 0: only report"/>
    </sbe:message>

    <sbe:message name="SkipStatus" id="56" description="The answer to each Skip">
        <field name="nonce" id="1" type="int64" description="Of the request"/>
        <field name="slot" id="2" type="int64" description="Of the entry; 0 if it is not known"/>
        <field name="timeNs" id="3" type="int64" description="Of the entry"/>
        <field name="voters" id="4" type="int64" description="Of the log, one bit each"/>
        <field name="state" id="5" type="int32" description="See SkipState"/>
    </sbe:message>

    <sbe:message name="CommandSkipped" id="57" description="In place of a Result">
        <field name="sessionId" id="1" type="SessionId" description="Whose"/>
        <field name="requestId" id="2" type="RequestId" description="Which"/>
    </sbe:message>

    <sbe:message name="LinkStatus" id="40" description="Before a Status: the member's link to one peer">
        <field name="nonce" id="1" type="int64" description="Of the query"/>
        <field name="roundTripNs" id="2" type="int64" description="Recent average"/>
        <field name="sentBytes" id="3" type="int64" description="Including retransmissions"/>
        <field name="resentBytes" id="4" type="int64" description="Retransmitted"/>
        <field name="peerId" id="5" type="int32" description="Member id"/>
        <field name="lostPerMillion" id="6" type="int32" description="Of the recent bytes"/>
        <field name="reducedMtuLength" id="7" type="int32" description="If the path drops longer datagrams; otherwise 0"/>
        <field name="receiveBufferLimit" id="8" type="int32" description="If the system grants less than asked; otherwise 0"/>
        <field name="offloadedBytes" id="9" type="int64" description="Sent with UDP offload; -1 while that is off"/>
    </sbe:message>

    <sbe:message name="Commands" id="41" description="A part of an entry of the order, for a subscription">
        <field name="subscriptionId" id="1" type="int64" description="Which"/>
        <field name="firstSequence" id="2" type="Sequence" description="Of the entry's first command"/>
        <field name="timeNs" id="3" type="int64" description="Replicated time: nanoseconds since 1970"/>
        <field name="commandCount" id="4" type="int32" description="Commands of the whole entry, from 1"/>
        <field name="totalLength" id="5" type="int32" description="Bytes of the whole entry"/>
        <field name="partOffset" id="6" type="int32" description="Where this part stands in it"/>
        <data name="part" id="7" type="body" description="Of a batch: commands as the journal holds them"/>
    </sbe:message>

    <sbe:message name="FeedState" id="42" description="How far a subscription was sent: sent when it stands still">
        <field name="subscriptionId" id="1" type="int64" description="Which"/>
        <field name="nextSequence" id="2" type="Sequence" description="Of the next command it will send"/>
        <field name="refusal" id="3" type="int32" description="0, or why it goes no further"/>
    </sbe:message>

    <sbe:message name="BackupPart" id="43" description="The next bytes of a backup">
        <field name="backupId" id="1" type="int64" description="Which"/>
        <field name="position" id="2" type="int64" description="Where this part stands in the file"/>
        <field name="refusal" id="3" type="int32" description="0, or why no more will come"/>
        <data name="part" id="4" type="body" description="Of the file"/>
    </sbe:message>

    <sbe:message name="StartFound" id="44" description="The answer to AskStart, on the stream of answers">
        <field name="nonce" id="1" type="int64" description="Of the request"/>
        <field name="sequence" id="2" type="Sequence" description="Where to start; none while the member is still looking"/>
        <field name="savedSequence" id="3" type="Sequence" description="The saved position of the name; may be none"/>
    </sbe:message>

    <sbe:message name="Credit" id="45" description="A request: lets a subscription to a named log send more">
        <field name="subscriptionId" id="1" type="int64" description="Which"/>
        <field name="byteLimit" id="2" type="int64" description="Bytes since the subscription began, as SubscriptionCredit counts them"/>
    </sbe:message>
    <sbe:message name="AppendAtomic" id="46" description="A request: as AppendBatch, but all commands go into one entry, or none does">
        <field name="sessionId" id="1" type="SessionId" description="The session of the requests"/>
        <field name="requestId" id="2" type="RequestId" description="The first command's; the others follow without gaps"/>
        <data name="commands" id="3" type="body" description="For each command its length, an int32, and its bytes"/>
    </sbe:message>

    <sbe:message name="AppendWide" id="58" description="A request: as AppendBatch, but beyond maxInFlight">
        <field name="sessionId" id="1" type="SessionId" description="The session of the requests"/>
        <field name="requestId" id="2" type="RequestId" description="The first command's; the others follow without gaps"/>
        <field name="oldestRequestId" id="4" type="RequestId" description="The session's oldest request without an acknowledgement"/>
        <data name="commands" id="3" type="body" description="For each command its length, an int32, and its bytes"/>
    </sbe:message>

    <sbe:message name="AppendTagged" id="59" description="A request: commands with subjects or conditions">
        <field name="sessionId" id="1" type="SessionId" description="The session of the requests"/>
        <field name="requestId" id="2" type="RequestId" description="The first command's; the others follow without gaps"/>
        <field name="oldestRequestId" id="4" type="RequestId" description="As in AppendWide; 0 within maxInFlight"/>
        <field name="isAtomic" id="5" type="int32" description="1 if all commands go into one entry, or none does"/>
        <data name="commands" id="3" type="body" description="For each command its length, an int32, and a TaggedCommand"/>
    </sbe:message>

    <sbe:message name="SubscribeFiltered" id="60" description="A request: as Subscribe, for some subjects only">
        <field name="subscriptionId" id="1" type="int64" description="The client's own; comes with the commands"/>
        <field name="fromSequence" id="2" type="Sequence" description="Of the first command wanted, from 1"/>
        <field name="filterFromSequence" id="3" type="Sequence" description="The commands before this one all pass"/>
        <data name="patterns" id="4" type="body" description="Lines of UTF-8: a subject, or a prefix and an asterisk"/>
    </sbe:message>

    <sbe:message name="OpenProducer" id="47" description="A request: opens a session under a producer's name; the leader responds">
        <field name="nonce" id="1" type="int64" description="Returned in the response"/>
        <field name="epoch" id="2" type="int64" description="The claimed epoch, from 1"/>
        <field name="instance" id="3" type="int64" description="Random; the same in all claims of one producer object"/>
        <field name="startAfter" id="4" type="int64" description="The last number if the log does not know the name"/>
        <field name="expiryNs" id="5" type="int64" description="How long the name is kept without a session"/>
        <field name="mode" id="6" type="int32" description="0 next, 1 take over, 2 resume"/>
        <data name="name" id="7" type="body" description="1 to 128 printable ASCII characters without spaces"/>
    </sbe:message>

    <sbe:message name="ProducerOpened" id="48" description="The response to OpenProducer">
        <field name="nonce" id="1" type="int64" description="The request's"/>
        <field name="result" id="2" type="int64" description="The session id, or a negative code of Proposal"/>
        <field name="epoch" id="3" type="int64" description="The name's epoch if the claim was granted or stale; otherwise 0"/>
        <data name="state" id="4" type="body" description="As in ProducerDescriptor; empty with a code"/>
    </sbe:message>

</sbe:messageSchema>
