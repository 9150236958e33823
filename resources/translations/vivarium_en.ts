<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="en_US" sourcelanguage="en">
<context>
    <name>ClientsPanel</name>
    <message numerus="yes">
        <source>%Ln arrows not shown</source>
        <translation>
            <numerusform>%Ln arrow not shown</numerusform>
            <numerusform>%Ln arrows not shown</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln not shown</source>
        <translation>
            <numerusform>%Ln not shown</numerusform>
            <numerusform>%Ln not shown</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>CompareText</name>
    <message numerus="yes">
        <source>… %Ln identical lines</source>
        <translation>
            <numerusform>… %Ln identical line</numerusform>
            <numerusform>… %Ln identical lines</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln lines differ</source>
        <translation>
            <numerusform>%Ln line differs</numerusform>
            <numerusform>%Ln lines differ</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln parts differ: %1</source>
        <translation>
            <numerusform>%Ln part differs: %1</numerusform>
            <numerusform>%Ln parts differ: %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln lines differ, including masked text</source>
        <translation>
            <numerusform>%Ln line differs, including masked text</numerusform>
            <numerusform>%Ln lines differ, including masked text</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ExerciseText</name>
    <message numerus="yes">
        <source>%Ln actions</source>
        <translation>
            <numerusform>%Ln action</numerusform>
            <numerusform>%Ln actions</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Solved in %Ln actions</source>
        <translation>
            <numerusform>Solved in %Ln action</numerusform>
            <numerusform>Solved in %Ln actions</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Solved in %Ln actions, the fewest possible</source>
        <translation>
            <numerusform>Solved in %Ln action, the fewest possible</numerusform>
            <numerusform>Solved in %Ln actions, the fewest possible</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Solved in %Ln actions, but %1 would be enough</source>
        <translation>
            <numerusform>Solved in %Ln action, but %1 would be enough</numerusform>
            <numerusform>Solved in %Ln actions, but %1 would be enough</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>HealthSummary</name>
    <message numerus="yes">
        <source>%Ln problems</source>
        <translation>
            <numerusform>%Ln problem</numerusform>
            <numerusform>%Ln problems</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>HistoryPlotLayout</name>
    <message numerus="yes">
        <source>%Ln servers</source>
        <translation>
            <numerusform>%Ln server</numerusform>
            <numerusform>%Ln servers</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Java</name>
    <message numerus="yes">
        <source>%Ln bytes of custom data</source>
        <translation>
            <numerusform>%Ln byte of custom data</numerusform>
            <numerusform>%Ln bytes of custom data</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 with %Ln elements</source>
        <translation>
            <numerusform>%1 with %Ln element</numerusform>
            <numerusform>%1 with %Ln elements</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Loss</name>
    <message numerus="yes">
        <source>%Ln unsaved changes will be lost (%1).</source>
        <translation>
            <numerusform>%Ln unsaved change will be lost (%1).</numerusform>
            <numerusform>%Ln unsaved changes will be lost (%1).</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The undo history of “%1” is not saved on disk, so you will no longer be able to restore the data that %Ln changes deleted or overwrote.</source>
        <translation>
            <numerusform>The undo history of “%1” is not saved on disk, so you will no longer be able to restore the data that %Ln change deleted or overwrote.</numerusform>
            <numerusform>The undo history of “%1” is not saved on disk, so you will no longer be able to restore the data that %Ln changes deleted or overwrote.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln unsaved changes will be kept until you open this connection again (%1).</source>
        <translation>
            <numerusform>%Ln unsaved change will be kept until you open this connection again (%1).</numerusform>
            <numerusform>%Ln unsaved changes will be kept until you open this connection again (%1).</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>QuorumStatus</name>
    <message numerus="yes">
        <source>%1 of %n voters</source>
        <translation>
            <numerusform>%1 of %n voter</numerusform>
            <numerusform>%1 of %n voters</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n observers</source>
        <translation>
            <numerusform>%1 of %n observer</numerusform>
            <numerusform>%1 of %n observers</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Script</name>
    <message numerus="yes">
        <source>(%Ln znodes are omitted from this script: they are ephemeral, too large, or cannot be written as a command)</source>
        <translation>
            <numerusform>(%Ln znode is omitted from this script: it is ephemeral, too large, or cannot be written as a command)</numerusform>
            <numerusform>(%Ln znodes are omitted from this script: they are ephemeral, too large, or cannot be written as a command)</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>SubtreeReader</name>
    <message numerus="yes">
        <source>%Ln ephemeral znodes are skipped, because they belong to their sessions.</source>
        <translation>
            <numerusform>%Ln ephemeral znode is skipped, because it belongs to its session.</numerusform>
            <numerusform>%Ln ephemeral znodes are skipped, because they belong to their sessions.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln znodes are skipped, because they could not be read. %1</source>
        <translation>
            <numerusform>%Ln znode is skipped, because it could not be read. %1</numerusform>
            <numerusform>%Ln znodes are skipped, because they could not be read. %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Listing %1: %Ln znodes so far.</source>
        <translation>
            <numerusform>Listing %1: %Ln znode so far.</numerusform>
            <numerusform>Listing %1: %Ln znodes so far.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Reading %1: %2 of %Ln znodes.</source>
        <translation>
            <numerusform>Reading %1: %2 of %Ln znode.</numerusform>
            <numerusform>Reading %1: %2 of %Ln znodes.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>TimelinePanel</name>
    <message numerus="yes">
        <source>%Ln messages not shown</source>
        <translation>
            <numerusform>%Ln message not shown</numerusform>
            <numerusform>%Ln messages not shown</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>TrackingText</name>
    <message numerus="yes">
        <source>Tracking %1 (%Ln znodes) since %2.</source>
        <translation>
            <numerusform>Tracking %1 (%Ln znode) since %2.</numerusform>
            <numerusform>Tracking %1 (%Ln znodes) since %2.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln znodes cannot be read, so their changes and new children are unknown.</source>
        <translation>
            <numerusform>%Ln znode cannot be read, so its changes and new children are unknown.</numerusform>
            <numerusform>%Ln znodes cannot be read, so their changes and new children are unknown.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln new znodes were deleted before they could be read.</source>
        <translation>
            <numerusform>%Ln new znode was deleted before it could be read.</numerusform>
            <numerusform>%Ln new znodes were deleted before they could be read.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Tracking %Ln further subtrees.</source>
        <translation>
            <numerusform>Tracking %Ln further subtree.</numerusform>
            <numerusform>Tracking %Ln further subtrees.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The console reads %Ln znodes with %1 of values now, and compares them whenever it connects. It uses one more session, and one watch on ZooKeeper 3.6 or later.</source>
        <translation>
            <numerusform>The console reads %Ln znode with %1 of values now, and compares it whenever it connects. It uses one more session, and one watch on ZooKeeper 3.6 or later.</numerusform>
            <numerusform>The console reads %Ln znodes with %1 of values now, and compares them whenever it connects. It uses one more session, and one watch on ZooKeeper 3.6 or later.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln ephemeral znodes are skipped.</source>
        <translation>
            <numerusform>%Ln ephemeral znode is skipped.</numerusform>
            <numerusform>%Ln ephemeral znodes are skipped.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::ActivityPage</name>
    <message numerus="yes">
        <source>ACLs hide %Ln znodes.</source>
        <translation>
            <numerusform>ACLs hide %Ln znode.</numerusform>
            <numerusform>ACLs hide %Ln znodes.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::ActivityTable</name>
    <message numerus="yes">
        <source>%Ln changes not listed</source>
        <translation>
            <numerusform>%Ln change not listed</numerusform>
            <numerusform>%Ln changes not listed</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::BrowseWorkspace</name>
    <message numerus="yes">
        <source>%Ln saved connections were removed.</source>
        <translation>
            <numerusform>%Ln saved connection was removed.</numerusform>
            <numerusform>%Ln saved connections were removed.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::Browser</name>
    <message numerus="yes">
        <source>Committed %Ln changes.</source>
        <translation>
            <numerusform>Committed %Ln change.</numerusform>
            <numerusform>Committed %Ln changes.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln unsaved changes were recovered.</source>
        <translation>
            <numerusform>%Ln unsaved change was recovered.</numerusform>
            <numerusform>%Ln unsaved changes were recovered.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::CertificateDialog</name>
    <message numerus="yes">
        <source>%1 (expires in %Ln days)</source>
        <translation>
            <numerusform>%1 (expires in %Ln day)</numerusform>
            <numerusform>%1 (expires in %Ln days)</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::ChangeNotifier</name>
    <message numerus="yes">
        <source>%Ln changes in %1</source>
        <translation>
            <numerusform>%Ln change in %1</numerusform>
            <numerusform>%Ln changes in %1</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::ChildrenBar</name>
    <message numerus="yes">
        <source>%1 of %Ln children</source>
        <translation>
            <numerusform>%1 of %Ln child</numerusform>
            <numerusform>%1 of %Ln children</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln children</source>
        <translation>
            <numerusform>%Ln child</numerusform>
            <numerusform>%Ln children</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>List %Ln children</source>
        <translation>
            <numerusform>List %Ln child</numerusform>
            <numerusform>List %Ln children</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::ChildrenModel</name>
    <message numerus="yes">
        <source>(%Ln children)</source>
        <translation>
            <numerusform>(%Ln child)</numerusform>
            <numerusform>(%Ln children)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Listing %Ln children…</source>
        <translation>
            <numerusform>Listing %Ln child…</numerusform>
            <numerusform>Listing %Ln children…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>(null, %Ln children)</source>
        <translation>
            <numerusform>(null, %Ln child)</numerusform>
            <numerusform>(null, %Ln children)</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::ClientEntries</name>
    <message numerus="yes">
        <source>%Ln more watches</source>
        <translation>
            <numerusform>%Ln more watch</numerusform>
            <numerusform>%Ln more watches</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::CompareDialog</name>
    <message numerus="yes">
        <source>Applied %Ln changes.</source>
        <translation>
            <numerusform>Applied %Ln change.</numerusform>
            <numerusform>Applied %Ln changes.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::ConnectionExchange</name>
    <message numerus="yes">
        <source>Imported %Ln connections.</source>
        <translation>
            <numerusform>Imported %Ln connection.</numerusform>
            <numerusform>Imported %Ln connections.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Exported %Ln connections to %1.</source>
        <translation>
            <numerusform>Exported %Ln connection to %1.</numerusform>
            <numerusform>Exported %Ln connections to %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 has %Ln saved connections on this computer.</source>
        <translation>
            <numerusform>%1 has %Ln saved connection on this computer.</numerusform>
            <numerusform>%1 has %Ln saved connections on this computer.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::ConnectionExportDialog</name>
    <message numerus="yes">
        <source>Export %Ln connections…</source>
        <translation>
            <numerusform>Export %Ln connection…</numerusform>
            <numerusform>Export %Ln connections…</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::ConnectionImportDialog</name>
    <message numerus="yes">
        <source>&amp;Store %Ln passwords in the system keychain</source>
        <translation>
            <numerusform>&amp;Store %Ln password in the system keychain</numerusform>
            <numerusform>&amp;Store %Ln passwords in the system keychain</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Import %Ln connections</source>
        <translation>
            <numerusform>Import %Ln connection</numerusform>
            <numerusform>Import %Ln connections</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::ConnectionList</name>
    <message numerus="yes">
        <source>%Ln entries</source>
        <translation>
            <numerusform>%Ln entry</numerusform>
            <numerusform>%Ln entries</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln minutes ago</source>
        <translation>
            <numerusform>%Ln minute ago</numerusform>
            <numerusform>%Ln minutes ago</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln hours ago</source>
        <translation>
            <numerusform>%Ln hour ago</numerusform>
            <numerusform>%Ln hours ago</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln days ago</source>
        <translation>
            <numerusform>%Ln day ago</numerusform>
            <numerusform>%Ln days ago</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::ConnectionListView</name>
    <message numerus="yes">
        <source>Move %Ln connections</source>
        <translation>
            <numerusform>Move %Ln connection</numerusform>
            <numerusform>Move %Ln connections</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::DeletedDialog</name>
    <message numerus="yes">
        <source>%Ln deletions</source>
        <translation>
            <numerusform>%Ln deletion</numerusform>
            <numerusform>%Ln deletions</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::DiffDialog</name>
    <message numerus="yes">
        <source>… %Ln identical lines</source>
        <translation>
            <numerusform>… %Ln identical line</numerusform>
            <numerusform>… %Ln identical lines</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln differences found.</source>
        <translation>
            <numerusform>%Ln difference found.</numerusform>
            <numerusform>%Ln differences found.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::FaultBar</name>
    <message numerus="yes">
        <source>%Ln active faults</source>
        <translation>
            <numerusform>%Ln active fault</numerusform>
            <numerusform>%Ln active faults</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::FindBar</name>
    <message numerus="yes">
        <source>Replaced %Ln matches.</source>
        <translation>
            <numerusform>Replaced %Ln match.</numerusform>
            <numerusform>Replaced %Ln matches.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln matches are in the part of the value that cannot be displayed.</source>
        <translation>
            <numerusform>%Ln match is in the part of the value that cannot be displayed.</numerusform>
            <numerusform>%Ln matches are in the part of the value that cannot be displayed.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::FindingCards</name>
    <message numerus="yes">
        <source>Show %Ln more findings</source>
        <translation>
            <numerusform>Show %Ln more finding</numerusform>
            <numerusform>Show %Ln more findings</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::HistoryPage</name>
    <message numerus="yes">
        <source>The logs have %Ln gaps.</source>
        <translation>
            <numerusform>The logs have %Ln gap.</numerusform>
            <numerusform>The logs have %Ln gaps.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln parts of the logs cannot be read.</source>
        <translation>
            <numerusform>%Ln part of the logs cannot be read.</numerusform>
            <numerusform>%Ln parts of the logs cannot be read.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::Journal</name>
    <message numerus="yes">
        <source>ACL set on %Ln znodes</source>
        <translation>
            <numerusform>ACL set on %Ln znode</numerusform>
            <numerusform>ACL set on %Ln znodes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln znodes deleted</source>
        <translation>
            <numerusform>%Ln znode deleted</numerusform>
            <numerusform>%Ln znodes deleted</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln znodes restored</source>
        <translation>
            <numerusform>%Ln znode restored</numerusform>
            <numerusform>%Ln znodes restored</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln znodes written</source>
        <translation>
            <numerusform>%Ln znode written</numerusform>
            <numerusform>%Ln znodes written</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln znodes, %1</source>
        <translation>
            <numerusform>%Ln znode, %1</numerusform>
            <numerusform>%Ln znodes, %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln znodes written or deleted</source>
        <translation>
            <numerusform>%Ln znode written or deleted</numerusform>
            <numerusform>%Ln znodes written or deleted</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln changes committed</source>
        <translation>
            <numerusform>%Ln change committed</numerusform>
            <numerusform>%Ln changes committed</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln znodes created</source>
        <translation>
            <numerusform>%Ln znode created</numerusform>
            <numerusform>%Ln znodes created</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln stored records of changes or unsaved edits cannot be decrypted, because %1. They remain on disk. Unlock or restore the keychain, and try again.</source>
        <translation>
            <numerusform>%Ln stored record of a change or of unsaved edits cannot be decrypted, because %1. It remains on disk. Unlock or restore the keychain, and try again.</numerusform>
            <numerusform>%Ln stored records of changes or unsaved edits cannot be decrypted, because %1. They remain on disk. Unlock or restore the keychain, and try again.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::LabDesk</name>
    <message numerus="yes">
        <source>%Ln other clients will be disconnected.</source>
        <translation>
            <numerusform>%Ln other client will be disconnected.</numerusform>
            <numerusform>%Ln other clients will be disconnected.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::LabRemovalDialog</name>
    <message numerus="yes">
        <source>%Ln znodes will be deleted.</source>
        <translation>
            <numerusform>%Ln znode will be deleted.</numerusform>
            <numerusform>%Ln znodes will be deleted.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::LabsModel</name>
    <message numerus="yes">
        <source>%1 + %Ln observers</source>
        <translation>
            <numerusform>%1 + %Ln observer</numerusform>
            <numerusform>%1 + %Ln observers</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The quorum is %1 of %2, so the lab tolerates %Ln server failures.</source>
        <translation>
            <numerusform>The quorum is %1 of %2, so the lab tolerates %Ln server failure.</numerusform>
            <numerusform>The quorum is %1 of %2, so the lab tolerates %Ln server failures.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::LinkStrip</name>
    <message numerus="yes">
        <source>%Ln ephemeral znodes were deleted, including %1.</source>
        <translation>
            <numerusform>%Ln ephemeral znode was deleted, including %1.</numerusform>
            <numerusform>%Ln ephemeral znodes were deleted, including %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln ephemeral znodes were deleted: %1.</source>
        <translation>
            <numerusform>%Ln ephemeral znode was deleted: %1.</numerusform>
            <numerusform>%Ln ephemeral znodes were deleted: %1.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::MatchPopup</name>
    <message numerus="yes">
        <source>%Ln children</source>
        <translation>
            <numerusform>%Ln child</numerusform>
            <numerusform>%Ln children</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::MemberCards</name>
    <message numerus="yes">
        <source>Show %Ln problems</source>
        <translation>
            <numerusform>Show %Ln problem</numerusform>
            <numerusform>Show %Ln problems</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::NodePage</name>
    <message numerus="yes">
        <source>%Ln changes are now pending. Commit or discard them in the Changes panel.</source>
        <translation>
            <numerusform>%Ln change is now pending. Commit or discard it in the Changes panel.</numerusform>
            <numerusform>%Ln changes are now pending. Commit or discard them in the Changes panel.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>changed %Ln minutes ago</source>
        <translation>
            <numerusform>changed %Ln minute ago</numerusform>
            <numerusform>changed %Ln minutes ago</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::NodeTree</name>
    <message numerus="yes">
        <source>%1 has %Ln children. Listing them downloads about %2.</source>
        <translation>
            <numerusform>%1 has %Ln child. Listing it downloads about %2.</numerusform>
            <numerusform>%1 has %Ln children. Listing them downloads about %2.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Load %Ln names</source>
        <translation>
            <numerusform>&amp;Load %Ln name</numerusform>
            <numerusform>&amp;Load %Ln names</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Delete %Ln marked znodes…</source>
        <translation>
            <numerusform>Delete %Ln marked znode…</numerusform>
            <numerusform>Delete %Ln marked znodes…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Exported %Ln znodes to %1. %2</source>
        <translation>
            <numerusform>Exported %Ln znode to %1. %2</numerusform>
            <numerusform>Exported %Ln znodes to %1. %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln znodes of %1 cannot be read completely.</source>
        <translation>
            <numerusform>%Ln znode of %1 cannot be read completely.</numerusform>
            <numerusform>%Ln znodes of %1 cannot be read completely.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Skip %Ln znodes</source>
        <translation>
            <numerusform>&amp;Skip %Ln znode</numerusform>
            <numerusform>&amp;Skip %Ln znodes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln znodes were not expanded, because the limit is %1 rows.</source>
        <translation>
            <numerusform>%Ln znode was not expanded, because the limit is %1 rows.</numerusform>
            <numerusform>%Ln znodes were not expanded, because the limit is %1 rows.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln znodes could not be read.</source>
        <translation>
            <numerusform>%Ln znode could not be read.</numerusform>
            <numerusform>%Ln znodes could not be read.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::OpenDirectory</name>
    <message numerus="yes">
        <source>%Ln snapshots</source>
        <translation>
            <numerusform>%Ln snapshot</numerusform>
            <numerusform>%Ln snapshots</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln logs</source>
        <translation>
            <numerusform>%Ln log</numerusform>
            <numerusform>%Ln logs</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln transactions</source>
        <translation>
            <numerusform>%Ln transaction</numerusform>
            <numerusform>%Ln transactions</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::OwnedDialog</name>
    <message numerus="yes">
        <source>This is the console&apos;s own session. It has %Ln ephemeral znodes.</source>
        <translation>
            <numerusform>This is the console&apos;s own session. It has %Ln ephemeral znode.</numerusform>
            <numerusform>This is the console&apos;s own session. It has %Ln ephemeral znodes.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::PastTreeModel</name>
    <message numerus="yes">
        <source>deleted later, %Ln znodes</source>
        <translation>
            <numerusform>deleted later, %Ln znode</numerusform>
            <numerusform>deleted later, %Ln znodes</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::PendingBar</name>
    <message numerus="yes">
        <source>%Ln changes are pending.</source>
        <translation>
            <numerusform>%Ln change is pending.</numerusform>
            <numerusform>%Ln changes are pending.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::RequestText</name>
    <message numerus="yes">
        <source>%Ln children</source>
        <translation>
            <numerusform>%Ln child</numerusform>
            <numerusform>%Ln children</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln watches</source>
        <translation>
            <numerusform>%Ln watch</numerusform>
            <numerusform>%Ln watches</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::RequestsPanel</name>
    <message numerus="yes">
        <source>%Ln older requests were dropped.</source>
        <translation>
            <numerusform>%Ln older request was dropped.</numerusform>
            <numerusform>%Ln older requests were dropped.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::ResponsePane</name>
    <message numerus="yes">
        <source>first %1 of %Ln lines</source>
        <translation>
            <numerusform>first %1 of %Ln line</numerusform>
            <numerusform>first %1 of %Ln lines</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln lines</source>
        <translation>
            <numerusform>%Ln line</numerusform>
            <numerusform>%Ln lines</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln matching lines</source>
        <translation>
            <numerusform>%Ln matching line</numerusform>
            <numerusform>%Ln matching lines</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::Review</name>
    <message numerus="yes">
        <source>%Ln znodes differ only in their ACL, which will not be changed.</source>
        <translation>
            <numerusform>%Ln znode differs only in its ACL, which will not be changed.</numerusform>
            <numerusform>%Ln znodes differ only in their ACL, which will not be changed.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln copied znodes are expected to remain at the source. For example, %1 cannot be deleted: %2.</source>
        <translation>
            <numerusform>%Ln copied znode is expected to remain at the source. %1 cannot be deleted: %2.</numerusform>
            <numerusform>%Ln copied znodes are expected to remain at the source. For example, %1 cannot be deleted: %2.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln znodes remain at %1.</source>
        <translation>
            <numerusform>%Ln znode remains at %1.</numerusform>
            <numerusform>%Ln znodes remain at %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln znodes were skipped.</source>
        <translation>
            <numerusform>%Ln znode was skipped.</numerusform>
            <numerusform>%Ln znodes were skipped.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln znodes have a warning, and are not selected.</source>
        <translation>
            <numerusform>%Ln znode has a warning, and is not selected.</numerusform>
            <numerusform>%Ln znodes have a warning, and are not selected.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln znodes are identical.</source>
        <translation>
            <numerusform>%Ln znode is identical.</numerusform>
            <numerusform>%Ln znodes are identical.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The filter hides %Ln selected znodes.</source>
        <translation>
            <numerusform>The filter hides %Ln selected znode.</numerusform>
            <numerusform>The filter hides %Ln selected znodes.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Deleted %1 of %Ln znodes.</source>
        <translation>
            <numerusform>Deleted %1 of %Ln znode.</numerusform>
            <numerusform>Deleted %1 of %Ln znodes.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Applied %1 of %Ln changes.</source>
        <translation>
            <numerusform>Applied %1 of %Ln change.</numerusform>
            <numerusform>Applied %1 of %Ln changes.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>C&amp;opy %Ln znodes</source>
        <translation>
            <numerusform>C&amp;opy %Ln znode</numerusform>
            <numerusform>C&amp;opy %Ln znodes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>M&amp;ove %Ln znodes</source>
        <translation>
            <numerusform>M&amp;ove %Ln znode</numerusform>
            <numerusform>M&amp;ove %Ln znodes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Imp&amp;ort %Ln znodes</source>
        <translation>
            <numerusform>Imp&amp;ort %Ln znode</numerusform>
            <numerusform>Imp&amp;ort %Ln znodes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Rest&amp;ore %Ln znodes</source>
        <translation>
            <numerusform>Rest&amp;ore %Ln znode</numerusform>
            <numerusform>Rest&amp;ore %Ln znodes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Replace in %Ln zn&amp;odes</source>
        <translation>
            <numerusform>Replace in %Ln zn&amp;ode</numerusform>
            <numerusform>Replace in %Ln zn&amp;odes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Set the ACL of %Ln znodes</source>
        <translation>
            <numerusform>&amp;Set the ACL of %Ln znode</numerusform>
            <numerusform>&amp;Set the ACL of %Ln znodes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>C&amp;ommit %Ln changes</source>
        <translation>
            <numerusform>C&amp;ommit %Ln change</numerusform>
            <numerusform>C&amp;ommit %Ln changes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Delete %Ln znodes</source>
        <translation>
            <numerusform>&amp;Delete %Ln znode</numerusform>
            <numerusform>&amp;Delete %Ln znodes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Re&amp;store %Ln ACLs</source>
        <translation>
            <numerusform>Re&amp;store %Ln ACL</numerusform>
            <numerusform>Re&amp;store %Ln ACLs</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Re&amp;store %Ln znodes</source>
        <translation>
            <numerusform>Re&amp;store %Ln znode</numerusform>
            <numerusform>Re&amp;store %Ln znodes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Undo changes to %Ln znodes</source>
        <translation>
            <numerusform>&amp;Undo changes to %Ln znode</numerusform>
            <numerusform>&amp;Undo changes to %Ln znodes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Change %Ln zn&amp;odes</source>
        <translation>
            <numerusform>Change %Ln zn&amp;ode</numerusform>
            <numerusform>Change %Ln zn&amp;odes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The source and the destination have different ACLs. Choose the ACL for %Ln new znodes above.</source>
        <translation>
            <numerusform>The source and the destination have different ACLs. Choose the ACL for %Ln new znode above.</numerusform>
            <numerusform>The source and the destination have different ACLs. Choose the ACL for %Ln new znodes above.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Somebody may gain access through %Ln selected znodes.</source>
        <translation>
            <numerusform>Somebody may gain access through %Ln selected znode.</numerusform>
            <numerusform>Somebody may gain access through %Ln selected znodes.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln znodes are expected to fail.</source>
        <translation>
            <numerusform>%Ln znode is expected to fail.</numerusform>
            <numerusform>%Ln znodes are expected to fail.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln items of the source are skipped, for the reasons in the list.</source>
        <translation>
            <numerusform>%Ln item of the source is skipped, for the reason in the list.</numerusform>
            <numerusform>%Ln items of the source are skipped, for the reasons in the list.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The operation failed for %Ln znodes.</source>
        <translation>
            <numerusform>The operation failed for %Ln znode.</numerusform>
            <numerusform>The operation failed for %Ln znodes.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Another client has changed %Ln znodes. Click Retry to review the current state.</source>
        <translation>
            <numerusform>Another client has changed %Ln znode. Click Retry to review the current state.</numerusform>
            <numerusform>Another client has changed %Ln znodes. Click Retry to review the current state.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Another client has deleted %Ln znodes.</source>
        <translation>
            <numerusform>Another client has deleted %Ln znode.</numerusform>
            <numerusform>Another client has deleted %Ln znodes.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln sequence counters were not advanced, so numbers may repeat.</source>
        <translation>
            <numerusform>%Ln sequence counter was not advanced, so numbers may repeat.</numerusform>
            <numerusform>%Ln sequence counters were not advanced, so numbers may repeat.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The result is unknown for %Ln znodes.</source>
        <translation>
            <numerusform>The result is unknown for %Ln znode.</numerusform>
            <numerusform>The result is unknown for %Ln znodes.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln files are up to date.</source>
        <translation>
            <numerusform>%Ln file is up to date.</numerusform>
            <numerusform>%Ln files are up to date.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Changed %Ln files in %1.</source>
        <translation>
            <numerusform>Changed %Ln file in %1.</numerusform>
            <numerusform>Changed %Ln files in %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln znodes were created in the meantime, and have another ACL. Click Retry to change them too.</source>
        <translation>
            <numerusform>%Ln znode was created in the meantime, and has another ACL. Click Retry to change it too.</numerusform>
            <numerusform>%Ln znodes were created in the meantime, and have another ACL. Click Retry to change them too.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln znodes are skipped. The first is %1: %2.</source>
        <translation>
            <numerusform>%Ln znode is skipped. The first is %1: %2.</numerusform>
            <numerusform>%Ln znodes are skipped. The first is %1: %2.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The move overwrites %Ln znodes that exist at the destination.</source>
        <translation>
            <numerusform>The move overwrites %Ln znode that exists at the destination.</numerusform>
            <numerusform>The move overwrites %Ln znodes that exist at the destination.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>D&amp;ownload %Ln files</source>
        <translation>
            <numerusform>D&amp;ownload %Ln file</numerusform>
            <numerusform>D&amp;ownload %Ln files</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Delete %Ln files</source>
        <translation>
            <numerusform>Delete %Ln file</numerusform>
            <numerusform>Delete %Ln files</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Overwrite %Ln files</source>
        <translation>
            <numerusform>&amp;Overwrite %Ln file</numerusform>
            <numerusform>&amp;Overwrite %Ln files</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln selected values are invalid.</source>
        <translation>
            <numerusform>%Ln selected value is invalid.</numerusform>
            <numerusform>%Ln selected values are invalid.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>After the source has been restored, %Ln znodes are deleted at %1.</source>
        <translation>
            <numerusform>After the source has been restored, %Ln znode is deleted at %1.</numerusform>
            <numerusform>After the source has been restored, %Ln znodes are deleted at %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln znodes there get back the state that they had before the move.</source>
        <translation>
            <numerusform>%Ln znode there gets back the state that it had before the move.</numerusform>
            <numerusform>%Ln znodes there get back the state that they had before the move.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln znodes stay at %1, because they or their descendants have changed since the move, or cannot be written. The source gets the values that it had before the move.</source>
        <translation>
            <numerusform>%Ln znode stays at %1, because it or its descendants have changed since the move, or cannot be written. The source gets the values that it had before the move.</numerusform>
            <numerusform>%Ln znodes stay at %1, because they or their descendants have changed since the move, or cannot be written. The source gets the values that it had before the move.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The source has been restored, but %Ln znodes remain at %1. To review them, undo the rest in the Changes panel of that connection.</source>
        <translation>
            <numerusform>The source has been restored, but %Ln znode remains at %1. To review it, undo the rest in the Changes panel of that connection.</numerusform>
            <numerusform>The source has been restored, but %Ln znodes remain at %1. To review them, undo the rest in the Changes panel of that connection.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln znodes stay at %1, because parts of the source have been deleted since the move, and exist only there.</source>
        <translation>
            <numerusform>%Ln znode stays at %1, because a part of the source has been deleted since the move, and exists only there.</numerusform>
            <numerusform>%Ln znodes stay at %1, because parts of the source have been deleted since the move, and exist only there.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The source and the destination have different ACLs. Choose the ACL for %Ln new znodes under Options.</source>
        <translation>
            <numerusform>The source and the destination have different ACLs. Choose the ACL for %Ln new znode under Options.</numerusform>
            <numerusform>The source and the destination have different ACLs. Choose the ACL for %Ln new znodes under Options.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>A&amp;pply to %Ln znodes</source>
        <translation>
            <numerusform>A&amp;pply to %Ln znode</numerusform>
            <numerusform>A&amp;pply to %Ln znodes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The undo history is full. If you continue, %Ln earlier changes can no longer be undone.</source>
        <translation>
            <numerusform>The undo history is full. If you continue, %Ln earlier change can no longer be undone.</numerusform>
            <numerusform>The undo history is full. If you continue, %Ln earlier changes can no longer be undone.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::ReviewDialog</name>
    <message numerus="yes">
        <source>De&amp;tails (%Ln more warnings)</source>
        <translation>
            <numerusform>De&amp;tails (%Ln more warning)</numerusform>
            <numerusform>De&amp;tails (%Ln more warnings)</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::ReviewDifferences</name>
    <message numerus="yes">
        <source>Masked text changes in %Ln selected lines.</source>
        <translation>
            <numerusform>Masked text changes in %Ln selected line.</numerusform>
            <numerusform>Masked text changes in %Ln selected lines.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The selected changes write %Ln lines.</source>
        <translation>
            <numerusform>The selected changes write %Ln line.</numerusform>
            <numerusform>The selected changes write %Ln lines.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The selected changes remove %Ln lines.</source>
        <translation>
            <numerusform>The selected changes remove %Ln line.</numerusform>
            <numerusform>The selected changes remove %Ln lines.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::ReviewModel</name>
    <message numerus="yes">
        <source>%1 of %Ln changes</source>
        <translation>
            <numerusform>%1 of %Ln change</numerusform>
            <numerusform>%1 of %Ln changes</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::SessionsPage</name>
    <message numerus="yes">
        <source>%Ln sessions</source>
        <translation>
            <numerusform>%Ln session</numerusform>
            <numerusform>%Ln sessions</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The command also failed on %Ln other members.</source>
        <translation>
            <numerusform>The command also failed on %Ln other member.</numerusform>
            <numerusform>The command also failed on %Ln other members.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>One member has %Ln watches.</source>
        <translation>
            <numerusform>One member has %Ln watch.</numerusform>
            <numerusform>One member has %Ln watches.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln visible sessions</source>
        <translation>
            <numerusform>%Ln visible session</numerusform>
            <numerusform>%Ln visible sessions</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::Shell</name>
    <message numerus="yes">
        <source> … and %Ln more bytes</source>
        <translation>
            <numerusform> … and %Ln more byte</numerusform>
            <numerusform> … and %Ln more bytes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>
… and %Ln more lines</source>
        <translation>
            <numerusform>
… and %Ln more line</numerusform>
            <numerusform>
… and %Ln more lines</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::ShellPanel</name>
    <message numerus="yes">
        <source>Deleted %Ln znodes.</source>
        <translation>
            <numerusform>Deleted %Ln znode.</numerusform>
            <numerusform>Deleted %Ln znodes.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Changed the ACL of %Ln znodes.</source>
        <translation>
            <numerusform>Changed the ACL of %Ln znode.</numerusform>
            <numerusform>Changed the ACL of %Ln znodes.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Applied %Ln changes.</source>
        <translation>
            <numerusform>Applied %Ln change.</numerusform>
            <numerusform>Applied %Ln changes.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln secrets are masked.</source>
        <translation>
            <numerusform>%Ln secret is masked.</numerusform>
            <numerusform>%Ln secrets are masked.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::SpaceModel</name>
    <message numerus="yes">
        <source>(%Ln other children)</source>
        <translation>
            <numerusform>(%Ln other child)</numerusform>
            <numerusform>(%Ln other children)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Room for about %Ln more children.</source>
        <translation>
            <numerusform>Room for about %Ln more child.</numerusform>
            <numerusform>Room for about %Ln more children.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::SpacePage</name>
    <message numerus="yes">
        <source>The children of %Ln znodes could not be listed, so the totals are incomplete.</source>
        <translation>
            <numerusform>The children of %Ln znode could not be listed, so the totals are incomplete.</numerusform>
            <numerusform>The children of %Ln znodes could not be listed, so the totals are incomplete.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::StatusLine</name>
    <message numerus="yes">
        <source>%Ln unsaved edits</source>
        <translation>
            <numerusform>%Ln unsaved edit</numerusform>
            <numerusform>%Ln unsaved edits</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::TransactionPanel</name>
    <message numerus="yes">
        <source>Exported %Ln operations to %1.</source>
        <translation>
            <numerusform>Exported %Ln operation to %1.</numerusform>
            <numerusform>Exported %Ln operations to %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln operations</source>
        <translation>
            <numerusform>%Ln operation</numerusform>
            <numerusform>%Ln operations</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::ValueBar</name>
    <message numerus="yes">
        <source>%Ln secrets</source>
        <translation>
            <numerusform>%Ln secret</numerusform>
            <numerusform>%Ln secrets</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::ValueEditor</name>
    <message numerus="yes">
        <source>%Ln secrets are masked.</source>
        <translation>
            <numerusform>%Ln secret is masked.</numerusform>
            <numerusform>%Ln secrets are masked.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::VersionsPage</name>
    <message numerus="yes">
        <source>%Ln older versions are not listed.</source>
        <translation>
            <numerusform>%Ln older version is not listed.</numerusform>
            <numerusform>%Ln older versions are not listed.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::Welcome</name>
    <message numerus="yes">
        <source>Reopen %Ln previous tabs</source>
        <translation>
            <numerusform>Reopen %Ln previous tab</numerusform>
            <numerusform>Reopen %Ln previous tabs</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln servers on ports %1</source>
        <translation>
            <numerusform>%Ln server on port %1</numerusform>
            <numerusform>%Ln servers on ports %1</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::WriteTimeline</name>
    <message numerus="yes">
        <source>%Ln deletes in %1</source>
        <translation>
            <numerusform>%Ln delete in %1</numerusform>
            <numerusform>%Ln deletes in %1</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::ZnodeFinder</name>
    <message numerus="yes">
        <source>%Ln matches in %1 loaded names. The other names have not been listed.</source>
        <translation>
            <numerusform>%Ln match in %1 loaded names. The other names have not been listed.</numerusform>
            <numerusform>%Ln matches in %1 loaded names. The other names have not been listed.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln matches in %1 names so far. Listing the names…</source>
        <translation>
            <numerusform>%Ln match in %1 names so far. Listing the names…</numerusform>
            <numerusform>%Ln matches in %1 names so far. Listing the names…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln matches in %1 names, listed %2.</source>
        <translation>
            <numerusform>%Ln match in %1 names, listed %2.</numerusform>
            <numerusform>%Ln matches in %1 names, listed %2.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>viv::ZxidChart</name>
    <message numerus="yes">
        <source>Last %n seconds</source>
        <translation>
            <numerusform>Last %n second</numerusform>
            <numerusform>Last %n seconds</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Last %n minutes</source>
        <translation>
            <numerusform>Last %n minute</numerusform>
            <numerusform>Last %n minutes</numerusform>
        </translation>
    </message>
</context>
</TS>
