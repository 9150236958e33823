#include "ui/connections/models/diagnosis_model.h"
#include "ui/connections/models/secrets.h"

#include <gtest/gtest.h>

#include <QAbstractItemModelTester>
#include <QFile>
#include <QTemporaryDir>

namespace viv {
namespace {

using zk::ensemble::Finding;

Finding finding(zk::ensemble::Step step, Finding::Outcome outcome, const char* result,
                const char* advice = "") {
    Finding made;
    made.step = step;
    made.outcome = outcome;
    made.server = "zk1:2181";
    made.took = std::chrono::microseconds(1500);
    made.result = zk::Sentence::data(result);
    made.advice = zk::Sentence::data(advice);
    return made;
}

TEST(DiagnosisModel, ItsTextHasEveryStepWithResultTimeAndAdvice) {
    DiagnosisModel model;
    const QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::Fatal);
    EXPECT_EQ(model.firstProblem(), -1);
    model.add(finding(zk::ensemble::Step::Name, Finding::Outcome::Fine, "zk1 is 10.0.0.1"));
    model.add(finding(zk::ensemble::Step::Word, Finding::Outcome::Doubtful, "not in the whitelist",
                      "put it there"));
    model.add(finding(zk::ensemble::Step::Read, Finding::Outcome::Failed, "NoNode", "correct the chroot"));
    model.add(finding(zk::ensemble::Step::Tls, Finding::Outcome::Skipped, "not asked for"));
    EXPECT_EQ(model.firstProblem(), 2) << "what failed goes before what is doubtful";
    const QString text = model.asText(QStringLiteral("payments"));
    for (const char* part : {"payments", "zk1:2181", "zk1 is 10.0.0.1", "ms", "failed",
                             "What to do: correct the chroot", "skipped"})
        EXPECT_TRUE(text.contains(QLatin1String(part))) << part << " in\n" << text.toStdString();
    EXPECT_EQ(text.count(QLatin1Char('\n')), 7);
    model.clear();
    EXPECT_EQ(model.rowCount(), 0);
}

TEST(DiagnosisModel, TheVerdictClaimsOnlyWhatWasTested) {
    using enum zk::ensemble::Step;
    const auto verdictIfFailing = [](const std::vector<zk::ensemble::Step>& failing) {
        DiagnosisModel model;
        for (const auto step : {Name, Name, Word, Session, Authentication, Read}) {
            const bool fails = std::ranges::count(failing, step) != 0;
            model.add(finding(step, fails ? Finding::Outcome::Failed : Finding::Outcome::Fine, ""));
        }
        return model.verdict().toStdString();
    };

    EXPECT_EQ(verdictIfFailing({}), "All steps passed. The login was tested only on zk1:2181.");
    EXPECT_TRUE(verdictIfFailing({Word}).starts_with("The connection works, but the server zk1:2181 fails"));
    EXPECT_EQ(verdictIfFailing({Word, Read}), "The connection fails at the step “First read”.");
}

TEST(Secrets, AConnectionWithEverythingBecomesOptions) {
    Connection one;
    one.hosts = QStringLiteral("zk1:2181/app");
    one.users = {QStringLiteral("jo"), QStringLiteral("ann")};
    one.tls = {true, QStringLiteral("/t.pem"), QStringLiteral("/c.pem"), QStringLiteral("/k.pem"), false};
    one.tunnel = {true, QStringLiteral("jump"), QStringLiteral("me"), QStringLiteral("/id"), 2222};
    Secrets secrets;
    EXPECT_FALSE(secrets.suffice(one));
    secrets.byName = {{passwordOf(QStringLiteral("jo")), QStringLiteral("a")},
                      {passwordOf(QStringLiteral("ann")), QStringLiteral("b:c")},
                      {keyPassword(), QStringLiteral("k")}};
    EXPECT_TRUE(secrets.suffice(one));
    const auto options = optionsOf(one, secrets);
    ASSERT_TRUE(options) << options.error().message();
    ASSERT_EQ(options->identities.size(), 2u);
    EXPECT_EQ(options->identities[1].auth, "ann:b:c");
    EXPECT_EQ(options->tls->keyStore.keyLocation, "/k.pem");
    EXPECT_EQ(options->tls->keyStore.password, "k");
    EXPECT_FALSE(options->tls->hostnameVerification);
    EXPECT_EQ(options->tunnel->host, "jump");
    EXPECT_EQ(options->tunnel->port, 2222);
    one.tunnel.host.clear();
    EXPECT_FALSE(optionsOf(one, secrets)) << "a tunnel through nowhere";
    one.tunnel.on = false;
    one.tls.certificate.clear();
    EXPECT_FALSE(optionsOf(one, secrets)) << "a key without its certificate";
}

TEST(Secrets, AnEncryptedKeyWantsItsPassword) {
    QTemporaryDir folder;
    QFile file(folder.filePath(QStringLiteral("k.pem")));
    ASSERT_TRUE(file.open(QIODevice::WriteOnly));
    file.write("-----BEGIN ENCRYPTED PRIVATE KEY-----\n");
    file.close();
    Connection one;
    one.tls.on = true;
    one.tls.certificate = QStringLiteral("/c.pem");
    one.tls.key = file.fileName();
    EXPECT_FALSE(Secrets().suffice(one));
    EXPECT_TRUE((Secrets{{{keyPassword(), QStringLiteral("x")}}}.suffice(one)));
}

} // namespace
} // namespace viv
