#include "ui/bridge/system_keychain.h"

#include "ui/bridge/guarded.h"
#include "ui/bridge/keychain_lock.h"

#include <QTimer>

#include <qt6keychain/keychain.h>

#include <utility>

namespace viv {

namespace {

constexpr int kEndPatienceMs = 1000;

QString service() {
    return QStringLiteral("vivarium");
}

QString problemOf(const QKeychain::Job& job) {
    switch (job.error()) {
    case QKeychain::NoError:
    case QKeychain::EntryNotFound: return {};
    case QKeychain::AccessDeniedByUser: return QObject::tr("access to the keychain was denied");
    case QKeychain::NoBackendAvailable:
    case QKeychain::NotImplemented: return QObject::tr("this system has no keychain service");
    default: break;
    }
    return QObject::tr("the keychain service is not available (%1)").arg(job.errorString());
}

// Like problemOf(), for a job that reports the same result for a locked item as for a missing one.
QString problemOrLockOf(const QKeychain::Job& job) {
    QString problem = problemOf(job);
    if (problem.isEmpty() && isKeychainItemLocked(service(), job.key()))
        return QObject::tr("the keychain is locked");
    return problem;
}

// The first of what comes counts: the answer, or that the time is over.
template <class Value>
std::function<void(const Value&)> once(QObject* receiver, int patienceMs, Value late,
                                       std::function<void(const Value&)> done) {
    auto waiting = std::make_shared<std::function<void(const Value&)>>(std::move(done));
    QTimer::singleShot(patienceMs, receiver, [waiting, late = std::move(late)] {
        if (const auto told = std::exchange(*waiting, nullptr)) told(late);
    });
    return [waiting](const Value& value) {
        if (const auto told = std::exchange(*waiting, nullptr)) told(value);
    };
}

QString tooLate() {
    return QObject::tr("the keychain is not responding");
}

} // namespace

SystemKeychain::SystemKeychain(int patienceMs)
    : patienceMs_(patienceMs), thread_(new QThread), place_(new QObject) {
    place_->moveToThread(thread_);
    QObject::connect(thread_, &QThread::finished, place_, &QObject::deleteLater);
    thread_->start();
}

SystemKeychain::~SystemKeychain() {
    // Passwords that were given up just before the console quits must still be deleted.
    QMetaObject::invokeMethod(place_, [place = place_] {
        const auto quitIfIdle = [place] {
            if (place->children().isEmpty()) place->thread()->quit();
        };
        for (QObject* job : place->children())
            QObject::connect(job, &QObject::destroyed, place, quitIfIdle, Qt::QueuedConnection);
        QTimer::singleShot(kEndPatienceMs / 2, place, [place] { place->thread()->quit(); });
        quitIfIdle();
    });
    if (thread_->wait(kEndPatienceMs)) delete thread_;
}

void SystemKeychain::read(const QString& name, QObject* receiver, std::function<void(const Reading&)> done) {
    const auto back =
        guarded(receiver, once<Reading>(receiver, patienceMs_, {false, {}, tooLate()}, std::move(done)));
    QMetaObject::invokeMethod(place_, [name, back] {
        auto* job = new QKeychain::ReadPasswordJob(service());
        job->setInsecureFallback(false);
        job->setKey(name);
        QObject::connect(job, &QKeychain::Job::finished, job, [job, back] {
            const bool found = job->error() == QKeychain::NoError;
            back(Reading{found, job->textData(), found ? QString() : problemOrLockOf(*job)});
        });
        job->start();
    });
}

void SystemKeychain::write(const QString& name, const QString& secret, QObject* receiver,
                           std::function<void(const QString&)> done) {
    const auto back = guarded(receiver, once<QString>(receiver, patienceMs_, tooLate(), std::move(done)));
    QMetaObject::invokeMethod(place_, [name, secret, back] {
        auto* job = new QKeychain::WritePasswordJob(service());
        job->setInsecureFallback(false);
        job->setKey(name);
        job->setTextData(secret);
        QObject::connect(job, &QKeychain::Job::finished, job, [job, back] { back(problemOf(*job)); });
        job->start();
    });
}

void SystemKeychain::erase(const QString& name, QObject* receiver, std::function<void(const QString&)> done) {
    const auto back = guarded(receiver, once<QString>(receiver, patienceMs_, tooLate(), std::move(done)));
    QMetaObject::invokeMethod(place_, [name, back, place = place_] {
        // Only a read asks the user to unlock the item. QtKeychain runs its jobs in order.
        if (isKeychainItemLocked(service(), name)) {
            auto* unlock = new QKeychain::ReadPasswordJob(service(), place);
            unlock->setKey(name);
            unlock->start();
        }

        auto* job = new QKeychain::DeletePasswordJob(service(), place);
        job->setInsecureFallback(false);
        job->setKey(name);
        QObject::connect(job, &QKeychain::Job::finished, job, [job, back] { back(problemOrLockOf(*job)); });
        job->start();
    });
}

} // namespace viv
