<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<!--
    Messages between members. See docs/internals/wire.md for the layout, and docs/internals/protocol.md for the terms.

    How it may change, so that members of neighbouring releases understand each other during a rolling upgrade:
      1. Ids (schema, template, field) are never given to something else, those of dropped things included.
      2. frameHeader, entryHeader and groupSize never change. What is new goes to the end of a message's block, with
         sinceVersion, and the schema's version goes up by one. A field's type, offset and meaning never change.
      3. A group's entries grow in the same way, at their end. A new group, or new varData, comes behind what is there;
         a message with varData never gets a group, because it would stand before the bytes that old readers look for.
      4. A reader takes blocks by the length that stands in the frame. Of an older version it reads what is there, of a
         newer one what it knows, and steps over the rest. At its own version it takes nothing but what it knows.
      5. A template that a reader does not know is refused and counted, never an error. So whoever sends a new one
         copes with a peer that never answers it.
      6. A new bit of a set carries sinceVersion too: off where it is missing, ignored by older readers.
      7. The bytes of each message are pinned by golden files. A change of them is an incompatible release.

    Members accept only the previous version and this one (docs/internals/peer-gate.md). Version 7 is that of 1.1.0.
    Version 8 adds LeaderVote, and tells peers that the sender can apply the entries and read the snapshots of 2.0.0.
-->
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe"
                   package="io.synod.codecs.peer"
                   id="101"
                   version="8"
                   semanticVersion="0.1"
                   description="What members say to each other"
                   byteOrder="littleEndian"
                   headerType="frameHeader">
    <types>
        <type name="Ballot" primitiveType="int64"
              description="round &lt;&lt; 8 | memberId; 0 is none"/>
        <type name="Slot" primitiveType="int64"
              description="Place in the log: the first is 1, 0 is none, the greatest is 2^62"/>
        <type name="Checksum" primitiveType="uint32" description="CRC32C"/>
        <type name="MemberBits" primitiveType="uint64" description="Bit n stands for member n"/>

        <composite name="frameHeader" description="Stands before each message; 48 bytes; never changes">
            <type name="blockLength" primitiveType="uint16" description="Bytes of the message's block"/>
            <type name="templateId" primitiveType="uint16" description="Which message"/>
            <type name="schemaId" primitiveType="uint16" description="101"/>
            <type name="version" primitiveType="uint16" description="Of the schema the sender wrote by"/>
            <type name="frameLength" primitiveType="int32" description="Bytes from here to the end of the frame"/>
            <type name="frameChecksum" primitiveType="uint32"
                  description="CRC32C of the frame without this field and without an entry's body"/>
            <type name="clusterId" primitiveType="int64" description="Which cluster"/>
            <type name="incarnationDigest" primitiveType="int64" description="Digest of the sender's incarnation"/>
            <type name="groupId" primitiveType="int32" description="Which log of the node"/>
            <type name="epoch" primitiveType="int32" description="Number of the sender's membership, from 1"/>
            <type name="senderId" primitiveType="int16" description="Member id of the sender, 0 to 63"/>
            <type name="receiverId" primitiveType="int16" description="Member id of the receiver, 0 to 63"/>
            <type name="reserved" primitiveType="int32" description="0 when sent, ignored when read"/>
        </composite>

        <composite name="entryHeader" description="An entry without its ballot and body; 48 bytes; never changes">
            <ref name="slot" type="Slot"/>
            <ref name="originBallot" type="Ballot"/>
            <type name="firstSequence" primitiveType="int64"
                  description="Sequence of the first command, else of the next one in the log; from 1"/>
            <type name="timeNs" primitiveType="int64" description="Replicated time: nanoseconds since 1970"/>
            <type name="epoch" primitiveType="int32" description="Number of the slot's membership, from 1"/>
            <type name="commandCount" primitiveType="int32" description="Commands in the body"/>
            <type name="kind" primitiveType="int32"
                  description="1 batch, 2 no-op, 3 session open, 4 session close, 5 membership, 6 position of a subscription"/>
            <ref name="checksum" type="Checksum"/>
        </composite>

        <composite name="groupSize" description="Stands before a group; never changes">
            <type name="blockLength" primitiveType="uint16" description="Bytes of each of its entries"/>
            <type name="numInGroup" primitiveType="uint16" description="How many there are"/>
        </composite>

        <composite name="body" description="An entry's bytes: checked by the entry's checksum, not by the frame's">
            <type name="length" primitiveType="uint32" maxValue="1073741824" description="Bytes that follow"/>
            <type name="varData" primitiveType="uint8" length="0"/>
        </composite>

        <set name="PromiseFlags" encodingType="uint32">
            <choice name="last" description="The acceptor holds nothing at or above slotLimit">0</choice>
        </set>

        <set name="LinkFlags" encodingType="uint32">
            <choice name="leaderAlive" description="The sender takes the leader it follows to be alive">0</choice>
            <choice name="quorumConnected" description="Its good links reach the quorums it needs">1</choice>
            <choice name="lacksSpace" description="Its journal has no room for commands">2</choice>
        </set>

        <set name="GapFlags" encodingType="uint32">
            <choice name="report" description="Responds only to entries that are staged: no sign of a loss">0</choice>
        </set>

        <set name="HandOverFlags" encodingType="uint32">
            <choice name="automatic" description="The leader chose its successor, not an operator">0</choice>
        </set>

        <set name="StandingFlags" encodingType="uint32">
            <choice name="wantsEcho" description="The receiver has not echoed this serial yet">0</choice>
        </set>

        <set name="RequestFlags" encodingType="uint32">
            <choice name="always" description="Also if the receiver still has the log from neededSlot on">0</choice>
        </set>

        <set name="ClockFlags" encodingType="uint32">
            <choice name="wantsAnswer" description="The sender needs a reading of the receiver's clock now">0</choice>
        </set>

        <set name="NodeStateFlags" encodingType="uint32">
            <choice name="wantsAnswer" description="The sender has not had the receiver's NodeState yet">0</choice>
        </set>

        <set name="HelloFlags" encodingType="uint32">
            <choice name="wantsAnswer" description="The sender does not know all members yet">0</choice>
        </set>
    </types>

    <sbe:message name="Prepare" id="1" description="Phase 1a: asks for a promise, and for headers from a slot on">
        <field name="ballot" id="1" type="Ballot" description="The candidate's: its member is the sender"/>
        <field name="fromSlot" id="2" type="Slot" description="First slot whose header the candidate lacks; from 1"/>
    </sbe:message>

    <sbe:message name="Promise" id="2" description="Phase 1b: a part of a promise">
        <field name="ballot" id="1" type="Ballot" description="The candidate's: its member is the receiver"/>
        <field name="chainBallot" id="2" type="Ballot" description="Of the acceptor's chain; none without one"/>
        <field name="chainFrom" id="3" type="Slot" description="First slot of that chain"/>
        <field name="acceptedThrough" id="4" type="Slot" description="Last slot of that chain; inclusive"/>
        <field name="decidedThrough" id="5" type="Slot" description="The acceptor holds what is decided; inclusive"/>
        <field name="firstSlotKept" id="6" type="Slot" description="First slot that is not truncated; from 1"/>
        <field name="fromSlot" id="7" type="Slot" description="First slot this part speaks of; inclusive, from 1"/>
        <field name="slotLimit" id="8" type="Slot" description="End of what this part speaks of; exclusive"/>
        <field name="flags" id="9" type="PromiseFlags" description="Whether this is the last part"/>
        <group name="headers" id="10" dimensionType="groupSize"
               description="At most 32, in rising order of slots; a slot that is missing holds nothing">
            <field name="slot" id="11" type="Slot" description="Of the accepted entry"/>
            <field name="acceptedBallot" id="12" type="Ballot" description="At which it was accepted"/>
            <field name="originBallot" id="13" type="Ballot" description="Whose leader made the value"/>
            <field name="checksum" id="14" type="Checksum" description="Of the value"/>
            <field name="kind" id="15" type="int32" description="As in entryHeader; 0 if it cannot be read"/>
        </group>
    </sbe:message>

    <sbe:message name="Accept" id="3" description="Phase 2a: an entry for a slot">
        <field name="ballot" id="1" type="Ballot" description="The leader's: its member is the sender"/>
        <field name="chainFrom" id="2" type="Slot" description="First slot of the stream to this receiver"/>
        <field name="recoveryEnd" id="3" type="Slot" description="Last recovered slot of the ballot; none without one"/>
        <field name="decidedThrough" id="4" type="Slot" description="The leader's; inclusive"/>
        <field name="entry" id="5" type="entryHeader" description="Proposed at the ballot above"/>
        <data name="body" id="6" type="body" description="The entry's bytes"/>
    </sbe:message>

    <sbe:message name="ReAccept" id="4" description="Phase 2a without the body, which the receiver holds or is being sent">
        <field name="ballot" id="1" type="Ballot" description="The leader's: its member is the sender"/>
        <field name="chainFrom" id="2" type="Slot" description="First slot of the stream to this receiver"/>
        <field name="recoveryEnd" id="3" type="Slot" description="Last recovered slot of the ballot; none without one"/>
        <field name="decidedThrough" id="4" type="Slot" description="The leader's; inclusive"/>
        <field name="slot" id="5" type="Slot" description="Of the value"/>
        <field name="originBallot" id="6" type="Ballot" description="Whose leader made the value"/>
        <field name="checksum" id="7" type="Checksum" description="Of the value"/>
    </sbe:message>

    <sbe:message name="Accepted" id="5" description="Phase 2b: a ballot's chain is durable up to a slot">
        <field name="ballot" id="1" type="Ballot" description="Of the chain: its member is the receiver"/>
        <field name="acceptedThrough" id="2" type="Slot" description="Inclusive"/>
    </sbe:message>

    <sbe:message name="LeaderVote" id="34" sinceVersion="8"
                 description="Phase 2b of the leader: the receiver may count it, and decide before the leader does">
        <field name="ballot" id="1" type="Ballot" description="The leader's: its member is the sender"/>
        <field name="acceptedThrough" id="2" type="Slot" description="Its chain is durable up to here; inclusive"/>
    </sbe:message>

    <sbe:message name="Gap" id="6" description="Answers an accept that does not continue its stream">
        <field name="ballot" id="1" type="Ballot" description="Of the stream: its member is the receiver"/>
        <field name="expectedSlot" id="2" type="Slot" description="Would continue it; none if nothing of it is here"/>
        <field name="flags" id="3" type="GapFlags" description="What it responds to"/>
    </sbe:message>

    <sbe:message name="Nack" id="7" description="Refuses a prepare or accept below the promise">
        <field name="ballot" id="1" type="Ballot" description="That was refused: its member is the receiver"/>
        <field name="promisedBallot" id="2" type="Ballot" description="Above it"/>
    </sbe:message>

    <sbe:message name="Heartbeat" id="8" description="Who hears whom, and how far the log is">
        <field name="promisedBallot" id="1" type="Ballot" description="The greatest the sender promised; may be none"/>
        <field name="leaderBallot" id="2" type="Ballot" description="It follows or leads; may be none"/>
        <field name="heard" id="3" type="MemberBits" description="Heard within leaderTimeout, itself included"/>
        <field name="chainBallot" id="4" type="Ballot" description="Of its chain; none without one"/>
        <field name="acceptedThrough" id="5" type="Slot" description="Last slot of its chain; inclusive"/>
        <field name="decidedThrough" id="6" type="Slot" description="It holds what is decided; inclusive"/>
        <field name="flags" id="7" type="LinkFlags" description="What it thinks of the leader and of its links"/>
        <field name="readRound" id="8" type="int64" description="Of a leader, for reads; 0 for none"/>
        <field name="answeredRound" id="9" type="int64" description="Of the followed leader; 0 for none"/>
        <field name="holdsBackNs" id="10" type="int64" description="If it is elected; for leases"/>
        <field name="sentNs" id="11" type="int64" description="The sender's clock; 0 for none"/>
        <field name="echoNs" id="12" type="int64" description="The receiver's last sentNs, plus the time since it arrived; 0 for none"/>
        <field name="sendingLength" id="13" type="int32" description="Of the longest entry in flight to the receiver; 0 for none"/>
        <field name="priority" id="14" type="int32" description="0 to 8; any other value if the sender is not ready to lead"/>
        <field name="firstSlotKept" id="15" type="Slot" description="First slot that is not truncated; 0 if unknown"/>
    </sbe:message>

    <sbe:message name="Fetch" id="9" description="Asks for entries, in place of the previous Fetch: to fill a hole, or for bodies in a campaign">
        <field name="fromSlot" id="1" type="Slot" description="Inclusive, from 1"/>
        <field name="slotLimit" id="2" type="Slot" description="Exclusive"/>
    </sbe:message>

    <sbe:message name="Fill" id="10" description="An entry that was asked for">
        <field name="ballot" id="1" type="Ballot" description="At which the sender had accepted the entry"/>
        <field name="decidedThrough" id="2" type="Slot" description="The sender's: decided if the slot is not above"/>
        <field name="entry" id="3" type="entryHeader" description="Accepted at the ballot above"/>
        <data name="body" id="4" type="body" description="The entry's bytes"/>
    </sbe:message>

    <sbe:message name="HandOver" id="11" description="Asks a peer that has everything to campaign now">
        <field name="ballot" id="1" type="Ballot" description="The leader's: its member is the sender"/>
        <field name="flags" id="2" type="HandOverFlags" description="Who chose the receiver"/>
    </sbe:message>

    <!-- Below: see docs/internals/protocol-history.md. -->

    <sbe:message name="HistoryQuery" id="30" description="Asks what the receiver knows of the sender's log">
        <field name="nonce" id="1" type="int64" description="Any value"/>
        <field name="decidedThrough" id="2" type="Slot" description="The sender has decided this slot; may be none"/>
    </sbe:message>

    <sbe:message name="HistoryReport" id="31" description="The answer to HistoryQuery">
        <field name="nonce" id="1" type="int64" description="Of the query"/>
        <field name="promisedBallot" id="2" type="Ballot" description="The greatest that the receiver is known to have promised"/>
        <field name="chainBallot" id="3" type="Ballot" description="The greatest at which it is known to have accepted"/>
        <field name="acceptedThrough" id="4" type="Slot" description="The last slot that it acknowledged at that ballot"/>
        <field name="slot" id="5" type="Slot" description="The lower of the query's slot and the sender's last decided one"/>
        <field name="originBallot" id="6" type="Ballot" description="Of the sender's value of that slot; none if it cannot be read"/>
        <field name="checksum" id="7" type="Checksum" description="Of that value"/>
    </sbe:message>

    <sbe:message name="OwnVote" id="32" description="A leader's own chain is durable up to a slot">
        <field name="ballot" id="1" type="Ballot" description="Of the chain: its member is the sender"/>
        <field name="acceptedThrough" id="2" type="Slot" description="Inclusive"/>
    </sbe:message>

    <sbe:message name="Diverged" id="33" description="The sender has decided another value than the receiver">
        <field name="slot" id="1" type="Slot" description="Of that value"/>
    </sbe:message>

    <!-- Below: not of the protocol, but of the nodes around it. -->

    <sbe:message name="Hello" id="12" description="Who the sender is and whom it knows, before it takes part">
        <field name="flags" id="1" type="HelloFlags" description="Whether an answer is wanted"/>
        <field name="origin" id="5" type="int64" description="What its log was restored from; 0 if it was not"/>
        <group name="known" id="2" dimensionType="groupSize" description="Members whose incarnation it knows">
            <field name="memberId" id="3" type="int32" description="Which"/>
            <field name="digest" id="4" type="int64" description="Of its incarnation; not 0"/>
        </group>
    </sbe:message>

    <sbe:message name="StateDigest" id="13" description="What the sender's state machine has come to">
        <field name="lastSequence" id="1" type="int64" description="Sequence that the last of the digests belongs to"/>
        <group name="digests" id="2" dimensionType="groupSize" description="One for each of the last commands">
            <field name="digest" id="3" type="int64" description="After the command; in rising order"/>
        </group>
    </sbe:message>

    <sbe:message name="StateSample" id="22" description="Digests of the sender's whole state after a slot">
        <field name="stateId" id="1" type="int64" description="Changes with each restart and each restore; not 0"/>
        <field name="slot" id="2" type="int64" description="The last slot that the state includes; 0 for none"/>
        <field name="sequence" id="3" type="int64" description="The last command that the state includes; 0 for none"/>
        <field name="wantsAnswer" id="4" type="int32" description="1 if the sender wants the receiver's samples"/>
        <group name="parts" id="5" dimensionType="groupSize" description="Up to 32; further parts follow in other messages">
            <field name="key" id="6" type="int64" description="0, or the name of one of several state machines"/>
            <field name="digest" id="7" type="int64" description="Of that part"/>
        </group>
    </sbe:message>

    <sbe:message name="Skipped" id="26" description="The sender's state machine skips a command or a timer">
        <field name="id" id="1" type="int64" description="The command's sequence, or the timer's id"/>
        <field name="slot" id="2" type="int64" description="Of its entry"/>
        <field name="timeNs" id="3" type="int64" description="Of its entry"/>
        <field name="isTimer" id="4" type="int32" description="0 or 1"/>
    </sbe:message>

    <sbe:message name="VersionPoll" id="23" description="A leader asks which version of a state machine the receiver has">
        <field name="ballot" id="1" type="Ballot" description="At which the sender leads"/>
        <field name="round" id="2" type="int64" description="Counts the sender's polls; any value"/>
        <field name="key" id="3" type="int64" description="0, or the name of one of several state machines"/>
    </sbe:message>

    <sbe:message name="VersionReport" id="24" description="The answer to VersionPoll">
        <field name="ballot" id="1" type="Ballot" description="Of the poll"/>
        <field name="round" id="2" type="int64" description="Of the poll"/>
        <field name="key" id="3" type="int64" description="Of the poll"/>
        <field name="schemaHash" id="4" type="int64" description="Of the description of that version; any value"/>
        <field name="supported" id="5" type="int32" description="The newest version that the sender's code supports; up to 65535"/>
        <field name="isAutomatic" id="6" type="int32" description="1 if the sender allows an activation without an operator"/>
    </sbe:message>

    <sbe:message name="SnapshotRequest" id="14" description="Asks for a snapshot: peers have truncated what is needed">
        <field name="neededSlot" id="1" type="Slot" description="First slot that the sender lacks; from 1"/>
        <field name="digest" id="2" type="int64" description="Of the snapshot that it has a part of; 0 if it has none"/>
        <field name="fileOffset" id="3" type="int64" description="How many bytes of it the sender has"/>
        <field name="flags" id="4" type="RequestFlags" description="When an answer is wanted"/>
    </sbe:message>

    <sbe:message name="SnapshotPiece" id="15" description="Bytes of a snapshot file">
        <field name="slot" id="1" type="Slot" description="The last one that the snapshot stands for"/>
        <field name="ballot" id="2" type="Ballot" description="Greatest of the entries that it stands for"/>
        <field name="nextSequence" id="3" type="int64" description="Of the first command behind it"/>
        <field name="timeNs" id="4" type="int64" description="Replicated time at the slot"/>
        <field name="length" id="5" type="int64" description="Of the file"/>
        <field name="writtenMs" id="6" type="int64" description="When the file was written; since 1970"/>
        <field name="digest" id="7" type="int64" description="Of the contents of the file"/>
        <field name="fileOffset" id="8" type="int64" description="Of the bytes in the file"/>
        <field name="epoch" id="9" type="int32" description="Of the membership at the slot"/>
        <data name="body" id="10" type="body" description="The bytes; checksums are part of them"/>
    </sbe:message>

    <sbe:message name="Released" id="16" description="The application of the sender needs no command up to this one">
        <field name="throughSequence" id="1" type="int64" description="Of the last one"/>
    </sbe:message>

    <sbe:message name="Application" id="17"
                 description="The sender wants to be admitted, or to be found at another address">
        <field name="checksum" id="1" type="Checksum" description="Of the body"/>
        <field name="autoReplace" id="3" type="int32" description="1: the directory is lost, and no operator need say so"/>
        <data name="address" id="2" type="body" description="host:port, at which members reach it; ASCII"/>
    </sbe:message>

    <sbe:message name="Admission" id="18" description="Who the members are, for one that they have admitted">
        <field name="fromSlot" id="1" type="Slot" description="Whose entry has made them the members"/>
        <field name="formation" id="2" type="int64" description="Which cluster this is, for clients"/>
        <field name="checksum" id="3" type="Checksum" description="Of the body"/>
        <data name="membership" id="4" type="body" description="As in that entry"/>
    </sbe:message>

    <!-- Below: only between nodes with named logs. See docs/internals/idle-logs.md. -->

    <sbe:message name="StandingHeartbeat" id="19" blockLength="128"
                 description="A heartbeat that pulses can repeat: these fields, then the block of a Heartbeat">
        <field name="serial" id="1" type="int64" description="Grows with each new content for this receiver; not 0"/>
        <field name="echoedSerial" id="2" type="int64" description="Of the receiver's last heartbeat; 0 for none"/>
        <field name="flags" id="3" type="StandingFlags" description="Whether an echo is wanted"/>
    </sbe:message>

    <sbe:message name="Pulse" id="20" description="Repeats the standing heartbeats of all logs">
        <field name="linkId" id="1" type="int64"
               description="Changes with each restart of the sender and each silence of the receiver; 0 during one"/>
        <field name="revocations" id="2" type="int64" description="How many there were since the sender's start"/>
        <group name="revoked" id="3" dimensionType="groupSize" description="The last 64 revocations, oldest first">
            <field name="logId" id="4" type="int32" description="Whose earlier heartbeats are no longer repeated"/>
        </group>
    </sbe:message>

    <!-- Below: once for each pair of nodes, on the main log. See docs/internals/time.md. -->

    <sbe:message name="Clock" id="21" description="A reading of the sender's wall clock">
        <field name="sentNs" id="1" type="int64" description="The sender's monotonic clock"/>
        <field name="echoNs" id="2" type="int64" description="The receiver's last sentNs, plus the time since it arrived; 0 for none"/>
        <field name="wallNs" id="3" type="int64" description="The sender's wall clock: nanoseconds since 1970, up to 2^62"/>
        <field name="agreedNs" id="4" type="int64" description="The majority's time as the sender knows it, up to 2^62; 0 for none"/>
        <field name="flags" id="5" type="ClockFlags" description="Whether an answer is wanted"/>
    </sbe:message>

    <sbe:message name="NodeState" id="25" description="From the file 'node'. See docs/internals/peer-gate.md">
        <field name="mark" id="1" type="int64" description="The sender's latest mark; 0 until it has checked the receiver's record"/>
        <field name="recordedDigest" id="2" type="int64" description="The incarnation that recordedMark belongs to; 0 for none"/>
        <field name="recordedMark" id="3" type="int64" description="The receiver's latest mark that the sender has seen"/>
        <field name="doubtThroughNs" id="4" type="int64" description="The latest entry time that no majority of clocks agreed on; 0 for none"/>
        <field name="doubtEndNs" id="5" type="int64" description="When a majority agreed again"/>
        <field name="doubtLagNs" id="6" type="int64" description="How far such a time may have been behind"/>
        <field name="featureLevel" id="7" type="int32" description="A schema version below which members are refused"/>
        <field name="flags" id="8" type="NodeStateFlags" description="Whether an answer is wanted"/>
        <field name="volume" id="9" type="int64" description="A hash of the mount point of the sender's directory; 0 if unknown"/>
        <field name="recordedVolume" id="10" type="int64" description="The same, for the incarnation recordedDigest"/>
    </sbe:message>
</sbe:messageSchema>
