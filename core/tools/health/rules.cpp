// The table of rules. After changing it, run `VIV_REWRITE=1 health_test` to update the manual, and update
// the Chinese page. Each rule needs a case in rules_test.cpp and an incident in incidents_test.py.
#include "health/rules.h"

#include "health/rules_wording.h"

namespace zk::health::rules {

namespace {

using Page = Finding::Page;

const std::vector<Rule> kRules{
    {"no-quorum", Severity::Critical, 0, Page::Logs, checkQuorum, "`srvr`",
     "So many voters are not serving that no quorum remains. If a quorum would need unreachable voters, "
     "the finding is limited to the reachable servers.",
     Core::tr(
         "The servers report the cause only in their logs, so run \"viv explain\" on those. Typical causes "
         "are names that do not resolve, blocked quorum or election ports, and different server lists.")},
    {"quorum-unknown", Severity::Critical, 0, Page::Logs, checkVisibility, "`srvr`",
     "No monitored server is serving, but servers that cannot be reached or are not monitored may form a "
     "quorum.",
     Core::tr("Add the client address of every server to the connect string. If none of them responds, check "
              "from another machine whether the servers are running.")},
    {"two-leaders", Severity::Critical, 2, Page::Commands, checkRivalLeaders, "`srvr`",
     "Two servers are leading or standalone in two consecutive polls, and their zxids or settings show that "
     "they are different servers; or a standalone server is listed with a follower.",
     followedBy(Core::tr("Check that all addresses belong to one ensemble, and that the servers' "
                         "configurations list the same members. If the ensemble has split, stop the side "
                         "with the wrong data and correct its configuration."),
                resynchronisationAdvice())},
    {"zxid-decreased", Severity::Critical, 0, Page::Logs, checkDataLoss, "`srvr`",
     "The leader or a standalone server has a lower zxid than in one of its last 60 polls. The finding then "
     "stays at least until the next election or restart. A restored backup from the latest epoch goes "
     "unnoticed, but `viv explain` may find it.",
     Core::tr("Stop the applications that write. Check that dataDir and dataLogDir are persistent, and keep "
              "any server or backup that still has the earlier data. Restart the clients, because they may "
              "rely on locks and values that are lost. If the data was reset on purpose, also restart the "
              "monitoring.")},
    {"members-disagree", Severity::Critical, 2, Page::Commands, checkAgreement, "`srvr`, `mntr` for digests",
     "A server has a different znode count than the leader at the same zxid, or counts digest mismatches. "
     "Earlier mismatches are a warning until a new transaction matches.",
     followedBy(Core::tr("Decide which servers have the correct data. The leader's data can be wrong too."),
                resynchronisationAdvice())},
    {"server-lists-differ", Severity::Warning, 0, Page::Commands, checkServerLists,
     "`conf` or a session (ZooKeeper 3.5 or later)",
     "Two serving members have different servers, roles or quorum addresses in their `server.N` lines.",
     Core::tr("Correct the server.N lines so that all servers have the same list. Then restart the corrected "
              "servers one at a time, followers first, and wait for each to rejoin. Until then, do not stop "
              "the leader, and do not start a retired server.")},
    {"member-hung", Severity::Warning, 2, Page::None, checkHung, "`srvr`",
     "A poll of the server times out. It is information if no connection has ever been opened but the leader "
     "counts all voters.",
     Core::tr("Check the machine for a paused process, long garbage collections, swapping or a blocked disk, "
              "and check the network. If the server does not recover and the other voters form a quorum, "
              "take a thread dump and restart it.")},
    {"member-down", Severity::Warning, 0, Page::None, checkDown, "`srvr`, `mntr` of the leader to confirm",
     "The connection to a server fails, or the leader misses a voter that is not monitored. A server is "
     "called down only if the leader misses it too. It is information if the server has never responded but "
     "the leader counts all voters.",
     Core::tr("Read the end of the server's log, fix the cause, and start the server. If it is running, "
              "check its address, the firewall, the TLS settings and maxClientCnxns.")},
    {"member-looking", Severity::Warning, 0, Page::Logs, checkLooking, "`srvr`",
     "A server is not in the configuration, or is not serving in two polls while another serves. If the "
     "leader "
     "cannot be "
     "seen, the finding states that this server may be the leader with `leaderServes=no`.",
     Core::tr("The server reports the cause only in its log, so run \"viv explain\" on that. Typical causes "
              "are a full disk, a name that does not resolve, a blocked port and a different server list. "
              "Until you know the cause, do not delete its data or restart the other servers.")},
    {"login-rejected", Severity::Warning, 0, Page::None, checkLogin, "A session",
     "A server rejects the connection's credentials. They are tried on every member.",
     Core::tr("Correct the user name and the password, or renew the Kerberos ticket, and connect again. If "
              "only some servers reject the login, compare the JAAS files of all servers, and restart those "
              "that have an outdated one.")},
    {"certificate-expiring", Severity::Warning, 0, Page::None, checkCertificates, "A TLS connection",
     "The certificate of a server's client port expires within 14 days and within a tenth of its lifetime, "
     "or within five minutes.",
     Core::tr("Renew the certificates, also those of the quorum ports if they were issued together. Unless "
              "the servers reload their key stores, restart one at a time, and wait for it to rejoin.")},
    {"slow-disk", Severity::Warning, 3, Page::Sessions, checkDisk, "`mntr`",
     "In three consecutive polls with writes, the mean fsync time is at least 100 ms and five times that of "
     "another server, or at least 250 ms; or the fsyncs between two polls together take a second longer than "
     "usual, and the server's maximum is at least a second. It is critical if all three means reach 500 ms, "
     "or if no fsync completes during two polls with writes. A write that a server reports as unfinished "
     "also counts.",
     Core::tr("Look for other processes or volume limits that slow down its data or audit disk. To give the "
              "transaction log its own disk, stop the server, set dataLogDir, and move the log files into "
              "the version-2 directory there. Restarting a slow leader lets another server take over, but "
              "disconnects all clients. Stop a server only while all other voters are serving.")},
    {"member-lagging", Severity::Warning, 3, Page::Sessions, checkLag, "`srvr`",
     "A server is at least 1.5 s behind the leader, or the leader is that far behind a follower. Before "
     "ZooKeeper 3.8.1, an idle server must also be 20 transactions behind. Vivarium also reports in "
     "`mntr` that it is too far behind to accept clients.",
     Core::tr("Check the server's disk, CPU and garbage collection, and its network connection to the "
              "leader. Clients that must not read stale data should call sync first.")},
    {"slow-requests", Severity::Warning, 3, Page::Logs, checkRequests, "A session, `srvr`",
     "On any server, opening a session or a `sync` takes a second longer than the fastest four-letter word, "
     "or the mean write latency is a second or more. It is critical if requests wait and nothing is "
     "committed "
     "for 3 s.",
     Core::tr("Check any server that does not respond first, then the slowest server and the leader. Typical "
              "causes are a slow "
              "disk, long garbage collections, an overloaded machine and a slow network. Run \"viv explain\" "
              "on the servers' logs, which record slow disk writes.")},
    {"write-flood", Severity::Warning, 6, Page::Sessions, checkWrites, "`srvr`, `cons` for the client",
     "There are at least 100 writes per second in three consecutive polls. They have added 5,000 znodes, or "
     "one session sends most of them and has raised the rate tenfold. It is information if they have added "
     "fewer znodes, if one session sends most of 10 or more writes per second, or if the rate has risen "
     "tenfold to 50 or more while some sessions are hidden.",
     Core::tr("Identify the application by its session or by the znodes that it changes. If the load is not "
              "intended, throttle or stop that application, and let it delete the znodes that it no longer "
              "needs.")},
    {"read-flood", Severity::Info, 3, Page::Sessions, checkReads, "`srvr`, `cons`",
     "One session sends 80% of the visible requests. In two consecutive polls, it sends at least 200 per "
     "second, and at least four times as many as the ensemble commits writes.",
     Core::tr("Find the application behind this session. If it polls for changes, let it use a watch or a "
              "cache instead.")},
    {"no-failure-tolerated", Severity::Warning, 2, Page::None, checkTolerance, "`srvr`, the number of voters",
     "The failure of one more voter can end the quorum, taking groups and weights into account. If the "
     "leader does not confirm "
     "earlier failures, the finding states that they are possible.",
     Core::tr("Bring the missing voters back before you restart or change any other server.")},
    {"repeated-elections", Severity::Warning, 0, Page::Logs, checkElections, "`srvr`",
     "There were three elections within 120 polls.",
     Core::tr("Unless you are restarting the servers, find in the former leaders' logs why they stepped "
              "down. Typical causes are long garbage collections, a slow disk, packet loss and a syncLimit "
              "that is too low.")},
    {"sessions-expiring", Severity::Warning, 3, Page::Sessions, checkExpiries,
     "`mntr` of the leader (ZooKeeper 3.6 or later)",
     "The latest leader tried to expire at least 5 sessions, and 5% of all, within 12 polls. Within about "
     "50 s of the start of monitoring, an outage or a slow request, this is only information, because they "
     "may be those of health checks.",
     Core::tr("If the sessions belong to one host, look for pauses or network faults there. If they belong "
              "to many, check the servers' disks and garbage collection. A longer session timeout, which "
              "maxSessionTimeout limits, also helps, but a failed client then keeps its locks for longer.")},
    {"watch-flood", Severity::Warning, 3, Page::Sessions, checkWatches, "`mntr`, `cons` for the client",
     "The servers hold 10,000 more watches than usual, and the number has doubled or rises by 1,000 per "
     "second. The usual number is the median of 60 polls.",
     Core::tr("Find the client that sets the watches, and make it watch or cache a smaller subtree. If many "
              "clients are starting, start them in stages. Do not send wchc or wchp now, because they can "
              "stall the server.")},
    {"connection-limit", Severity::Warning, 3, Page::Sessions, checkConnections,
     "`cons` and `conf`, or `mntr`",
     "One address holds 80% of `maxClientCnxns`, or a server rejected three connections within 12 polls.",
     Core::tr("Check whether the client leaks connections. If many clients share the address, for example "
              "behind NAT, raise maxClientCnxns.")},
    {"descriptor-limit", Severity::Warning, 3, Page::Sessions, checkDescriptors, "`mntr`",
     "A server uses 80% of its file descriptors. It is critical from 95%.",
     Core::tr("Look for clients that leak connections, or raise the server's limit on open files (ulimit -n, "
              "or LimitNOFILE with systemd).")},
    {"large-child-list", Severity::Warning, 6, Page::Space, checkChildLists, "Survey",
     "A child list takes 80% of the packet limit, or takes 25% and will reach the limit within a week. It is "
     "critical at the limit.",
     Core::tr("Delete the children that are no longer needed, or spread them over several parents. Otherwise "
              "raise jute.maxbuffer on every server and client (in zoo.cfg for Vivarium, and with the JVM "
              "option -Djute.maxbuffer for Apache ZooKeeper and Java clients). Clients that list too many "
              "children lose their connection.")},
    {"large-value", Severity::Warning, 6, Page::Space, checkValues, "Survey",
     "A value takes 80% of the packet limit, or takes 25% and will reach the limit within a week. It is "
     "critical at the limit.",
     Core::tr("Compress or split the value, or store it elsewhere. Otherwise raise jute.maxbuffer on every "
              "server and client (in zoo.cfg for Vivarium, and with the JVM option -Djute.maxbuffer for "
              "Apache ZooKeeper and Java clients). Clients that exceed the limit lose their connection.")},
    {"tree-growing", Severity::Warning, 6, Page::Space, checkTree, "`srvr`, `mntr` for the size",
     "The tree grew steadily by a fifth, and by 10,000 znodes or 64 MB, over about 60, 720 or 17,280 polls.",
     Core::tr("Find the growing subtree in Space, and let its application delete what it no longer needs. "
              "The whole tree must fit into memory, and a larger tree takes longer to copy to a follower.")},
    {"data-directory-growing", Severity::Warning, 3, Page::Commands, checkDirectory, "`dirs`, `mntr`",
     "The snapshots and logs take 20 GB and 100 times the size of the tree, or grew steadily by a fifth and "
     "by 1 GB over 34,560 polls.",
     Core::tr("Check the free disk space, and copy any old files that you may need for a recovery. Then set "
              "autopurge.purgeInterval=1, and restart one server at a time. Do not delete logs by hand, "
              "because the server needs the log that begins before its oldest snapshot.")},
    {"sequence-overflow", Severity::Warning, 6, Page::Space, checkSequences, "Survey",
     "A znode has used 90% of its sequence numbers, or has used half and will run out within four weeks. It "
     "is critical at the limit.",
     Core::tr("Move the application to a new parent znode, whose sequence numbers start at 0. Stop all its "
              "clients first, and let them finish any queued items. Check that nothing relies on rising "
              "numbers, as fencing tokens do.")},
    {"zxid-overflow", Severity::Warning, 3, Page::None, checkZxid, "`srvr`",
     "The zxid counter has reached 95% of its range, or has reached half and will overflow within a week.",
     Core::tr("Restart the leader at a quiet time, while all other voters are serving. The election "
              "disconnects all clients, and starts a new epoch whose counter begins at 0.")},
    {"small-ensemble", Severity::Info, 0, Page::None, checkEnsembleSize, "`srvr`",
     "The server is standalone, or the ensemble has fewer than three voters.",
     Core::tr("This is fine for development. In production, use three or five voters on separate machines.")},
    {kKnownDefects, Severity::Info, 0, Page::None, checkVersions, "`srvr`",
     "A server reports a version of Apache ZooKeeper with known defects that can lose or expose data. The "
     "finding names the defects and the date of its list.",
     Core::tr("Check whether your distribution has fixed these defects. Otherwise plan an upgrade to Apache "
              "ZooKeeper 3.8.8, 3.9.7 or later, and read its upgrade notes first. Until then, let only "
              "trusted clients reach the servers.")},
};

} // namespace

const std::vector<Rule>& table() {
    return kRules;
}

} // namespace zk::health::rules
