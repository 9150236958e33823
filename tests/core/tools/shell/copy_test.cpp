// ACLs, sequence counters, quotas and chroots in cp, export, import and setAcl -R.
#include "simulated_shell.h"
#include "tests/seeds.h"

#include <random>

namespace zk::shell {
namespace {

TEST_F(ShellWrites, ACopyFailsUntilAnOptionChoosesBetweenTheAcls) {
    run("addauth digest alice:password");
    run("create /shop old auth::cdrwa");
    run("create /staging new");
    run("create /staging/key x");
    const auto protection = aclOf("/shop");

    EXPECT_TRUE(mentions(run("cp -rf /staging /shop", kStatusFailed), "not copied to 2 znodes"));
    EXPECT_EQ(values("/shop"), values("/staging"));
    run("cp -rf --keep-acls /staging /shop");
    run("cp -rf --replace-acls --values-only /staging /shop", kStatusUsage);
    EXPECT_EQ(aclOf("/shop/key"), protection);

    run("cp -r --replace-acls /staging /shop/parent/copy");
    EXPECT_EQ(aclOf("/shop/parent"), protection);
    EXPECT_EQ(aclOf("/shop/parent/copy"), jute::openAcl());

    EXPECT_TRUE(mentions(run("cp -rfn --replace-acls /staging /shop"), "Would widen access to /shop/key:"));
    EXPECT_TRUE(mentions(run("cp -rf --replace-acls /staging /shop"), "Widened access to /shop/key:"));
    EXPECT_EQ(aclOf("/shop"), jute::openAcl());
}

TEST_F(ShellWrites, ValuesWithoutTheirAclsAreWrittenOnlyWithConsent) {
    run("addauth digest alice:password");
    run("create /shop secret auth::cdrwa");
    run("export --values-only /shop @/values");

    for (const std::string command : {"cp -r --values-only /shop /copy", "import @/values /copy"}) {
        EXPECT_TRUE(mentions(run(command + " -n", kStatusFailed), "--keep-acls"));
        EXPECT_TRUE(mentions(run(command, kStatusFailed), "--keep-acls"));
        run("stat /copy", kStatusFailed);

        run(command + " --keep-acls");
        EXPECT_EQ(values("/copy"), values("/shop"));

        run("set /copy public");
        EXPECT_TRUE(mentions(run(command + " -f", kStatusFailed), "--keep-acls"));
        EXPECT_EQ(values("/copy"), (Values{{"", "public"}}));
        run("delete /copy");
    }
}

TEST_F(ShellWrites, ACopyIntoAConfigsetReportsThatSolrNeedsAReload) {
    for (const std::string path : {"/new", "/configs", "/configs/shop"})
        run("create " + path + " x");
    EXPECT_TRUE(mentions(run("cp -n /new /configs/shop/synonyms.txt"), "action=RELOAD"));
    EXPECT_TRUE(mentions(run("cp /new /configs/shop/synonyms.txt"), "action=RELOAD"));
}

TEST_F(ShellWrites, AnUploadNeedsConsentWhereAclsAreInUse) {
    run("addauth digest alice:password");
    run("create /config public world:anyone:r,auth::cdrwa");
    run("create /config/users secret auth::cdrwa");
    run("export --values-only -format folder /config @/folder");
    run("delete /config/users");

    EXPECT_TRUE(mentions(run("import @/folder /config", kStatusFailed), "--keep-acls"));
    EXPECT_EQ(find("/config/users"), nullptr);
    run("import --keep-acls @/folder /config");
}

TEST_F(ShellWrites, ImportAndDiffSelectTheSamePartOfABackup) {
    for (const char* path : {"/app/brokers/1", "/app/config/brokers/1", "/app/config/users/ann"})
        run(std::string("create -p ") + path + " old");
    run("export /app @/backup");
    const Values original = values("/app");

    for (const std::string part : {"/app/config", "/app/config/users", "/app"}) {
        run("set /app/config/users/ann new");
        run("diff " + part + " file:@/backup", kStatusFailed);
        run("import -f --delete @/backup " + part);
        run("diff " + part + " file:@/backup");
        EXPECT_EQ(values("/app"), original) << part;
    }

    EXPECT_EQ(runOn(*connect("/app"), "export / @/chroot").status, kStatusOk);
    run("diff /app file:@/chroot");
}

TEST_F(ShellWrites, APartOfAnExportThatDoesNotRecordItsChrootIsRestored) {
    writeFile("backup", "vivarium-branch 3\n/app\n/app/a\n/app/a/x\n/app/b\n");
    run("create -p /app/a");

    run("import -f --delete @/backup /app/a");
    EXPECT_NE(find("/app/a/x"), nullptr);
    EXPECT_EQ(values("/app").size(), 3U);
}

TEST_F(ShellWrites, APartThatTheBackupLacksIsNotReplacedWithTheWholeBackup) {
    run("create -p /config/payment/url old");
    run("export /config @/config");
    run("export / @/all");
    run("create -p /config/newer/url new");
    const Values before = values("/config");

    for (const std::string file : {"@/config", "@/all"})
        for (const char* target : {" /config/newer", " /config/paymnet", " /config/payment/url/below"})
            EXPECT_TRUE(mentions(run("import -f --delete " + file + target, kStatusFailed), "--yes"));
    EXPECT_EQ(values("/config"), before);
    run("import --yes @/config /config/copy");

    run("deleteall /config");
    EXPECT_TRUE(mentions(run("import @/all /config/payment", kStatusFailed), "/config does not exist"));
    EXPECT_EQ(find("/config"), nullptr);
}

TEST_F(ShellWrites, AProtectedSubtreeIsNotRestoredBelowANewOpenParent) {
    run("addauth digest alice:password");
    run("create /ha parent auth::cdrwa");
    run("create /ha/ns1 value");
    run("export /ha/ns1 @/ns1");
    run("deleteall /ha");

    EXPECT_TRUE(mentions(run("import @/ns1", kStatusFailed), "Create /ha with its ACL first"));
    EXPECT_EQ(find("/ha"), nullptr);
    run("create /ha parent auth::cdrwa");
    run("import @/ns1");
}

TEST_F(ShellWrites, ReplacingAclsRefusesTheLockoutThatSetAclRefuses) {
    asOther("create /staging new world:anyone:r,auth::cdrwa");
    asOther("export /staging @/staging");
    run("addauth digest alice:password");
    run("create /production old auth::cdrwa");
    const auto protection = aclOf("/production");

    for (const std::string options : {"-n ", ""})
        EXPECT_TRUE(
            mentions(run("import -f --replace-acls " + options + "@/staging /production", kStatusFailed),
                     "--no-check"));
    EXPECT_EQ(aclOf("/production"), protection);
    run("import -f --replace-acls --no-check @/staging /production");
}

TEST_F(ShellWrites, OverwritingNeedsAnExactTarget) {
    run("create /staging new");
    run("create /live old");
    run("export /staging @/export");
    run("export / @/all");

    for (const char* command : {"cp -f /staging /live/", "cp -r --delete /staging /live/",
                                "import -f @/export /live/", "import -f @/all /live/"})
        EXPECT_TRUE(mentions(run(command, kStatusUsage), "ends with a slash"));
    EXPECT_EQ(values("/live"), (Values{{"", "old"}}));
    EXPECT_TRUE(mentions(run("import --help"), "ends with a slash"));
}

TEST_F(ShellWrites, DeletingEverythingBelowTheTargetNeedsYes) {
    for (const char* path :
         {"/new/schema", "/configs/a/schema", "/configs/a/old", "/configs/a/older", "/configs/b/schema"})
        run(std::string("create -p ") + path);
    const Values before = values("/configs");

    EXPECT_TRUE(mentions(run("cp -rf --delete /new /configs", kStatusFailed), "--yes"));
    EXPECT_EQ(values("/configs"), before);
    run("cp -rf --delete /new /configs/a");
    run("cp -rf --delete --yes /new /configs");
    EXPECT_EQ(values("/configs"), values("/new"));
}

TEST_F(ShellWrites, EmptyingAnUnrelatedFolderNeedsYes) {
    run("create -p /conf/a value");
    writeFile("backups/README.md", "text");
    writeFile("backups/monday.json", "{}");

    EXPECT_TRUE(mentions(run("export -f --delete -format folder /conf @/backups", kStatusFailed), "--yes"));
    EXPECT_TRUE(mentions(run("export -n --delete -format folder /conf @/backups"), "needs --yes"));

    // A read-only connection does not protect files.
    int questions = 0;
    environment.readOnly = true;
    environment.confirm = [&questions](const std::string&) {
        ++questions;
        return false;
    };
    run("export -f --delete -format folder /conf @/backups", kStatusFailed);
    EXPECT_EQ(questions, 1);
    EXPECT_TRUE(std::filesystem::exists(directory / "backups/monday.json"));

    run("export -f --delete --yes -format folder /conf @/backups");
    EXPECT_FALSE(std::filesystem::exists(directory / "backups/monday.json"));
}

TEST_F(ShellWrites, EverySourceNeedsConsentForTheValuesThatCreateRefuses) {
    run("create /conf");
    run("create /conf/broken.xml <a><b></a> --no-check");
    run("export -format folder /conf @/folder");
    run("export /conf @/backup");

    for (const std::string command :
         {"import @/folder /copy", "import @/backup /copy", "cp -r /conf /copy"}) {
        const std::string refusal = run(command, kStatusFailed);
        EXPECT_TRUE(mentions(refusal, "unless it is a backup"));
        EXPECT_TRUE(mentions(refusal, "add --no-check."));
        EXPECT_EQ(find("/copy"), nullptr);

        run(command + " --no-check");
        EXPECT_EQ(values("/copy"), values("/conf"));
        run("deleteall /copy");
    }
}

TEST_F(ShellWrites, ASecretWithoutItsAclIsNotPublished) {
    run("addauth digest alice:password");
    run("create /production x world:anyone:r,auth::cdrwa");
    run("create /private x auth::cdrwa");
    run("create /staging x auth::cdrwa");

    for (const std::string secret : {"db password=hunter2", "db.password hunter2"}) {
        run("create /staging/" + secret);
        run("export -f --values-only /staging @/values");
        run("export -f --delete --values-only -format folder /staging @/folder");
        for (const std::string source : {" @/values", " @/folder"}) {
            for (const char* command : {"import --keep-acls", "import --prefer-acl parent"})
                EXPECT_TRUE(
                    mentions(run(command + source + " /production", kStatusFailed), "everyone could read"));
            EXPECT_EQ(values("/production").size(), 1U);
            run("import --keep-acls" + source + " /private");
        }
        run("delete /staging/" + secret.substr(0, secret.find(' ')));
    }

    run("create /staging/unrecognised hunter2");
    EXPECT_TRUE(mentions(run("cp -r --values-only --keep-acls /staging /production"),
                         "everyone can read 1 new znode"));
}

TEST_F(ShellWrites, AnImportThatMayExceedALimitWritesNothing) {
    run("create -p /app/old value");
    run("setquota -N 3 /app");
    writeFile("count/a", "1");
    writeFile("count/b", "2");
    writeFile("size/a", "1");
    writeFile("size/b", std::string(1 << 20, 'x'));
    const Values before = values("/app");

    for (const auto& [source, cause] : {std::pair{"@/count /app", "/app would have 4 znodes"},
                                        {"--delete @/count /app", "they are applied last"},
                                        {"@/size /new", "jute.maxbuffer"}}) {
        for (const std::string command : {"import -n ", "import "}) {
            const std::string refusal = run(command + source, kStatusFailed);
            EXPECT_TRUE(mentions(refusal, cause));
            EXPECT_TRUE(mentions(refusal, "--no-check"));
        }
        EXPECT_EQ(values("/app"), before);
        EXPECT_EQ(find("/new"), nullptr);
    }

    writeFile("count/c", "3");
    EXPECT_TRUE(mentions(run("import --delete @/count /app", kStatusFailed), "/app would have 4 znodes"));
    run("import --no-check @/count /app"); // This server does not enforce quotas.
}

TEST_F(ShellWrites, ARejectedSaslAclNamesItsCause) {
    writeFile("backup", "vivarium-branch 1\n/a\n  acl sasl:bob:cdrwa\n");
    EXPECT_TRUE(mentions(run("import --replace-acls @/backup", kStatusFailed), "the scheme sasl"));
}

TEST_F(ShellWrites, KeepAclsWritesNothingUntilAConflictIsResolved) {
    run("addauth digest alice:password");
    run("create /production old auth::cdrwa");
    run("create /staging new");
    run("create /staging/key x auth::cdrwa,ip:10.0.0.1:r");
    const auto production = aclOf("/production");

    EXPECT_TRUE(mentions(run("cp -rf --keep-acls /staging /production", kStatusFailed), "--prefer-acl"));
    run("cp -rf --prefer-acl both /staging /production", kStatusUsage);
    EXPECT_EQ(values("/production"), (Values{{"", "old"}}));

    for (const std::string choice : {"source", "parent"}) {
        run("cp -rf /staging /production --prefer-acl " + choice);
        EXPECT_EQ(values("/production"), values("/staging"));
        EXPECT_EQ(aclOf("/production"), production);
        EXPECT_EQ(aclOf("/production/key"), choice == "source" ? aclOf("/staging/key") : production);
        run("delete /production/key");
    }

    run("create /public old");
    run("cp -f --keep-acls /production /public", kStatusFailed);
    EXPECT_EQ(values("/public").at(""), "old");
}

TEST_F(ShellWrites, AnotherPasswordOfTheSameUserIsALockout) {
    asOther("create /a x auth::cdrwa");
    asOther("export /a @/a.txt");
    run("addauth digest other:different");
    environment.identities = {{"digest", "other:different"}};
    EXPECT_TRUE(mentions(run("import -n @/a.txt /b"), "will not be able to read 1 znode"));
    EXPECT_TRUE(mentions(run("import @/a.txt /b"), "may prevent this session"));
}

TEST_F(ShellWrites, KeepAclsGivesAValueNewReadersOnlyOnRequest) {
    run("addauth digest ops:password");
    run("create /a secret auth::cdrwa");
    run("create /b old auth::cdrwa,ip:10.0.0.1:r");
    EXPECT_TRUE(mentions(run("cp -f --keep-acls /a /b", kStatusFailed), "--prefer-acl parent"));
    EXPECT_EQ(values("/b").at(""), "old");

    for (const std::string target : {"/b", "/b/new"}) {
        const std::string output = run("cp -f --prefer-acl parent /a " + target);
        EXPECT_TRUE(mentions(output, "Warning: " + target + ": "));
        EXPECT_FALSE(mentions(output, "Widened")) << "No ACL has changed.";
    }
}

TEST_F(ShellWrites, ExportsKeepSequenceCounters) {
    run("create -p /app/ids");
    EXPECT_FALSE(mentions(run("export /app"), "  counter "));
    run("export /app @/unused");
    EXPECT_EQ(runOn(*session, "import @/unused /existing").err, "");
    for (int number = 0; number < 3; ++number)
        run("create -e -s /app/ids/n-");

    for (const std::string name : {"a.txt", "a.json"}) {
        run("export /app @/" + name);
        EXPECT_EQ(runOn(*session, "import @/" + name + " /" + name).err, "");
        EXPECT_TRUE(mentions(run("create -s /" + name + "/ids/n-"), "n-0000000003"));
    }

    EXPECT_TRUE(mentions(run("import -n @/a.txt /existing", kStatusFailed), "--all-counters"));
    EXPECT_TRUE(mentions(run("import --json @/a.txt /existing", kStatusFailed),
                         R"("lowCounters":["/existing/ids"])"));
    run("import --all-counters @/a.txt /existing");
    EXPECT_TRUE(mentions(run("create -s /existing/ids/n-"), "n-0000000003"));

    EXPECT_FALSE(mentions(run("export --no-counters /app"), "  counter "));
    run("export --no-counters /app @/old");
    EXPECT_TRUE(mentions(run("import @/old /old", kStatusCannotTell), "may repeat"));
    run("import --no-counters @/old /accepted");
}

// Kafka writes to this znode for each new broker, and derives the broker's ID from the resulting version.
TEST_F(ShellWrites, ExportsKeepKafkasCounterOfBrokerIds) {
    run("create -p /kafka/brokers/seqid");
    run("cp -r /kafka /existing");
    for (int broker = 0; broker < 3; ++broker)
        run("set /kafka/brokers/seqid x");
    run("set /existing/brokers/seqid x");
    EXPECT_TRUE(mentions(runOn(*session, "diff /kafka /existing").err, "counter is lower"));

    for (const std::string name : {"a.txt", "a.json", "existing"}) {
        run("export /kafka @/" + name);
        run("import @/" + name + " /" + name);
        EXPECT_EQ(find("/" + name + "/brokers/seqid")->stat().version, 3) << name;
        EXPECT_EQ(runOn(*session, "diff /kafka /" + name).err, "");
    }
}

// Apache keeps its last 500 transactions in memory, however large they are.
TEST_F(ShellWrites, ACounterAdvancesInSmallTransactions) {
    writeFile("queue", "vivarium-branch 3\n/queue\n  counter 5001\n");
    run("import @/queue");

    const auto created = find("/queue")->stat();
    EXPECT_GE(created.pzxid.value - created.czxid.value, 100U);
    EXPECT_TRUE(mentions(run("create -s /queue/job-"), "job-0000005001"));
}

TEST_F(ShellWrites, DiffReportsALowerCounterIfTheZnodeMayNumberItsChildren) {
    writeFile("source", "vivarium-branch 3\n/a\n  counter 9\n/a/ids\n  counter 5\n"
                        "/a/queue\n  counter 8\n/a/queue/job-0000000007\n");
    run("import @/source");
    run("import --no-counters @/source /b");
    run("cp -r /a /c");

    EXPECT_TRUE(mentions(runOn(*session, "diff /a /b").err, "2 sequence counters are lower than"));
    EXPECT_TRUE(mentions(runOn(*session, "diff /b file:@/source").err, "2 sequence counters are lower than"));
    EXPECT_TRUE(mentions(runOn(*session, "diff /b /a").err, "lower in the first subtree"));
    EXPECT_EQ(runOn(*session, "diff /a /c").err, "");
}

TEST_F(ShellWrites, AnAnonymousCopyDoesNotMakeAuthEntriesValid) {
    writeFile("fixed", "vivarium-branch 1\n/a\n  acl world:anyone:r\n/a/b\n");
    run("import --replace-acls @/fixed");
    EXPECT_EQ(aclOf("/a").size(), 1U);

    run("create /mine x auth::cdrwa", kStatusFailed);
    run("create /open x");
    run("setAcl /open auth::cdrwa", kStatusFailed);
    EXPECT_EQ(aclOf("/open"), jute::openAcl());
}

TEST_F(ShellWrites, AReusedSequenceNumberGetsAWarningWithAndWithoutForce) {
    for (const std::string queue : {"/old", "/new"}) {
        run("create " + queue);
        run("create -s " + queue + "/job- " + queue);
    }
    run("export /old @/queue");

    for (const std::string options : {"", "-f -n", "-f", "-f --no-check"})
        EXPECT_TRUE(mentions(runOn(*session, "import " + options + " @/queue /new").err,
                             "/new/job-0000000000: an application may have reused"))
            << options;
}

TEST_F(ShellWrites, AHandwrittenFileWarnsOnlyIfItHasSequentialNames) {
    writeFile("plain", "vivarium-branch 1\n/a\n/a/b\n");
    writeFile("queue", "vivarium-branch 1\n/q\n/q/n-0000000000\n");
    EXPECT_FALSE(mentions(run("import @/plain"), "may repeat"));
    EXPECT_TRUE(mentions(run("import @/queue", kStatusCannotTell), "may repeat"));

    for (const std::string invalid : {"-1", "x", "2147483648", "1\n  counter 2"}) {
        writeFile("invalid", "vivarium-branch 3\n/c\n  counter " + invalid + "\n");
        EXPECT_TRUE(mentions(run("import @/invalid", kStatusFailed), "counter"));
    }
}

TEST_F(ShellWrites, OmittedQuotasAreReported) {
    run("create /shop");
    run("setquota -n 5 /shop");
    EXPECT_TRUE(mentions(run("export / @/all"), "Znodes with a quota: /shop."));
    run("export /shop @/shop.json");
    for (const char* line : {"import --yes @/all /backup", "import @/shop.json /restored",
                             "cp -rn /shop /copy", "cp -r /shop /copy"})
        EXPECT_TRUE(mentions(run(line, kStatusCannotTell), "Znodes with a quota: /shop."));

    run("cp -rf /shop /copy"); // An existing znode keeps its own limits.
}

TEST_F(ShellWrites, AQuotaIsRefusedBelowAChroot) {
    run("create -p /shop/jobs");
    session = connect("/shop");
    EXPECT_TRUE(mentions(run("setquota -N 2 /jobs", kStatusFailed), "outside the chroot /shop"));
    EXPECT_EQ(run("ls /"), "[jobs]\n");
}

TEST_F(ShellWrites, RecursiveCommandsNameTheProtectedZnode) {
    run("create -p /app/z/open");
    run("create /app/users x ip:10.0.0.1:cdrwa");

    const std::string listing = run("ls -R /app", kStatusFailed);
    EXPECT_TRUE(mentions(listing, "/app/z/open\n"));
    EXPECT_TRUE(mentions(listing, "Insufficient permission : /app/users\n"));
    EXPECT_TRUE(mentions(run("deleteall /app", kStatusFailed), "Insufficient permission : /app/users\n"));
}

TEST_F(ShellWrites, CreateDecodesBase64AndKeepsAnExistingZnode) {
    run("create -p -b /a/b eAp5");
    run("create -b /a/b eg==", kStatusFailed);
    EXPECT_EQ(values("/a").at("/b"), "x\ny");
}

TEST_F(ShellWrites, ANewChrootTakesItsParentsAclLikeAnyOtherZnode) {
    writeFile("pay/password", "secret");
    run("create /config x world:anyone:cdra");
    run("import --keep-acls --no-check @/pay /config/plain");
    const std::string expected = run("getAcl /config/plain/password");
    ASSERT_NE(expected, run("getAcl /"));

    session = connect("/config/new");
    run("import -f --keep-acls --no-check @/pay/. /");
    EXPECT_EQ(run("getAcl /"), expected);
    EXPECT_EQ(run("getAcl /password"), expected);
}

// The paths use only two names, so that many of them start with the chroot.
TEST_F(ShellWrites, DeletingTopLevelSubtreesNeedsConsent) {
    run("create -p /solr/configs/products");
    run("create -p /kafka/brokers");
    std::vector<std::string> questions;
    bool consents = false;
    environment.confirm = [&](const std::string& question) {
        questions.push_back(question);
        return consents;
    };

    session = connect("/solr");
    run("export / @/backup");
    run("create /extra");
    run("import -f --delete @/backup");
    session = connect();
    run("create /solr/extra");
    run("import -f --delete @/backup /solr");
    run("import -n -f --delete @/backup /");
    EXPECT_TRUE(questions.empty());

    const Values before = values("/solr");
    EXPECT_TRUE(mentions(run("import -f --delete @/backup /", kStatusFailed), "Nothing was changed"));
    ASSERT_EQ(questions.size(), 1U);
    EXPECT_TRUE(mentions(questions[0], "deletes 2 top-level subtrees, starting with /kafka."));
    EXPECT_EQ(values("/solr"), before);
    EXPECT_EQ(find("/configs"), nullptr);

    consents = true;
    run("import -f --delete @/backup /");
    EXPECT_EQ(find("/solr"), nullptr);
    EXPECT_NE(find("/configs/products"), nullptr);
}

TEST_F(ShellWrites, ZookeeperIsAnOrdinaryNameBelowAChroot) {
    run("create -p /config/zookeeper/connect host");
    const Values before = values("/config");

    session = connect("/config");
    run("export / @/all");
    run("diff / file:@/all");
    run("deleteall / --yes");
    EXPECT_TRUE(mentions(run("diff / file:@/all", kStatusDifferent), "/zookeeper/connect"));
    run("import @/all");
    EXPECT_EQ(values("/config"), before);

    session = connect();
    EXPECT_TRUE(mentions(run("import @/all /", kStatusFailed), "reserved"));
    run("import @/all /second");
    EXPECT_EQ(values("/second"), before);
}

TEST_F(ShellWrites, ZnodesThatVanishAreNotErrors) {
    run("create -p /app/settings/key x");
    for (const char* line : {"export /app", "setAcl -R /app world:anyone:cdra"}) {
        int locks = 10;
        for (int number = 0; number < locks; ++number)
            asOther("create -e /app/lock" + std::to_string(number));
        const Finish release = [&](const Outcome&) {
            world.scheduler().at(world.scheduler().now(), [&] {
                if (--locks >= 0) start(*other, "delete /app/lock" + std::to_string(locks), release);
            });
        };

        release({});
        while (locks >= 0)
            run(line);
    }
    EXPECT_NE(aclOf("/app/settings/key"), jute::openAcl());
}

TEST_F(ShellWrites, ARecursiveAclKeepsItsOptionsAndNamesTheFailure) {
    run("create -p /app/z");
    EXPECT_TRUE(mentions(run("setAcl -R -s -v 0 /app world:anyone:cdrwa"), "aclVersion = 1"));
    run("create /app/new");
    EXPECT_EQ(run("setAcl -R -v 0 /app world:anyone:ra", kStatusFailed), "version No is not valid : /app\n");
    EXPECT_EQ(aclOf("/app/new"), jute::openAcl());

    run("create /app/fixed x world:anyone:r");
    EXPECT_EQ(run("setAcl -R --replace-acls /app world:anyone:ra", kStatusFailed),
              "Insufficient permission : /app/fixed\nACLs changed: 3, errors: 1, remaining: 0.\n");
}

} // namespace
} // namespace zk::shell
