#include "vivarium/production_check.h"

#include "ui/bridge/text.h"
#include "ui/browser/views/connection_tabs.h"
#include "ui/common/views/notice_bar.h"
#include "vivarium/console.h"

#include <QDeadlineTimer>

namespace viv {

namespace {

constexpr std::chrono::seconds kContainerListingTimeout{10};

// Returns the published client addresses if `hosts` is a Docker or Podman target. Pods publish no ports.
zk::Result<QStringList> publishedAddressesOf(const QString& hosts,
                                             const zk::ensemble::DeploymentFinder* finder,
                                             const zk::inspect::OnProgress& proceed) {
    const auto parsed = zk::client::parseServers(hosts.toStdString());
    const auto target = parsed ? zk::client::targetOf(parsed->servers) : std::nullopt;
    QStringList addresses;
    if (finder == nullptr || !target || target->platform == zk::client::Target::Platform::Kubernetes)
        return addresses;
    const QDeadlineTimer deadline(kContainerListingTimeout);
    const auto found = finder->find(*target, {}, [&] { return proceed({}) && !deadline.hasExpired(); });
    if (!found) return found.error();
    for (const zk::ensemble::Instance& container : found->front().instances)
        for (const auto& [port, address] : container.published)
            if (port == container.port || port == container.tlsPort)
                addresses += fromUtf8(zk::client::toString(address));
    return addresses;
}

} // namespace

ProductionCheck::ProductionCheck(Console& console, Session& session)
    : QObject(&session), console_(console), session_(session) {
    connect(&session, &Session::lockChanged, this, [this] { holdsWrites_ = false; });
    // The same address, such as a forwarded port, may lead to another ensemble now.
    connect(&session, &Session::renewed, this, &ProductionCheck::holdWrites);
    connect(&session, &Session::statusChanged, this, [this] {
        if (std::exchange(connected_, session_.connected()) != session_.connected()) start();
    });
    // Another identity may be able to read the znodes that identify the ensemble.
    connect(&session, &Session::identified, this, [this] {
        if (!tabs().connectionOf(&session_).readOnly) holdWrites();
        start();
    });
    connect(&console.saved(), &Connections::changed, this, &ProductionCheck::start);
    holdWrites();
}

ConnectionTabs& ProductionCheck::tabs() const {
    return console_.window().connections();
}

void ProductionCheck::holdWrites() {
    if (session_.readOnly() || !tabs().mayNeedProtection(&session_)) return;
    session_.setReadOnly(true);
    holdsWrites_ = true;
}

void ProductionCheck::start() {
    ++run_;
    listing_.cancel();
    if (!connected_ || (!holdsWrites_ && console_.saved().strictestCare() == Care())) return;
    const auto onIdentity =
        guarded(this, [this, run = run_](const zk::Result<zk::ensemble::EnsembleIdentity>& identity) {
            if (identity && run == run_) listContainers(*identity);
        });
    session_.use(
        [onIdentity](zk::client::Client& client) { zk::ensemble::readIdentity(client, onIdentity); });
}

void ProductionCheck::listContainers(const zk::ensemble::EnsembleIdentity& identity) {
    Connection own = tabs().connectionOf(&session_);
    own.learned = {};
    for (const zk::client::Address& address : identity.addresses)
        own.learned.addresses += fromUtf8(zk::client::toString(address));
    for (const std::string& fingerprint : identity.fingerprints)
        own.learned.fingerprints += fromUtf8(fingerprint);
    if (!tabs().mayNeedProtection(&session_)) return finish(own);

    QSet<QString> routes{own.hosts};
    for (int row = 0; row < console_.saved().rowCount(); ++row)
        if (console_.saved().at(row).isProtected()) routes += console_.saved().at(row).hosts;

    using Published = std::map<QString, QStringList>;
    listing_.start(
        [routes, ownHosts = own.hosts, pinned = fromUtf8(toString(session_.options().connect.servers)),
         finder = console_.finder()](const zk::inspect::OnProgress& proceed) -> zk::Result<Published> {
            Published published;
            for (const QString& hosts : routes) {
                const auto addresses =
                    publishedAddressesOf(hosts == ownHosts ? pinned : hosts, finder.get(), proceed);
                if (!addresses && hosts == ownHosts) return addresses.error();
                published[hosts] = addresses ? *addresses : QStringList(); // A saved target may be stopped.
            }
            return published;
        },
        [this, own](const zk::Result<Published>& published) mutable {
            if (!published) {
                console_.window().notices().say(tr("Cannot check whether this is a production ensemble. "
                                                   "Reconnect to try again. Cause: %1")
                                                    .arg(fromCore(published.error().sentence())),
                                                &session_);
                return;
            }

            for (const auto& [hosts, addresses] : *published)
                console_.saved().setPublished(hosts, addresses);
            own.learned.addresses += published->at(own.hosts);
            console_.saved().lookUp(own, guarded(this, [this, own, run = run_] {
                                        if (run == run_) finish(own);
                                    }));
        });
}

void ProductionCheck::reportOtherEnsemble(const Connection& identified) {
    console_.window()
        .notices()
        .offer(
            tr("%1 seems to lead to a different ensemble than before. Check the address and any port "
               "forward. If the ensemble was replaced, accept the new one. Until then, both are protected.")
                .arg(identified.hosts),
            tr("Accept new ensemble"),
            [saved = &console_.saved(), identified] { saved->acceptEnsemble(identified); }, &session_)
        ->until(&session_, &Session::renewed);
}

void ProductionCheck::finish(const Connection& identified) {
    const bool isExpected = console_.saved().storeFingerprints(identified);
    tabs().recognise(&session_, identified.learned);
    if (!isExpected) reportOtherEnsemble(identified);

    if (const Connection* known = console_.saved().sharingServers(identified);
        known != nullptr && !known->keepHistory)
        console_.histories().store(session_, identified);
    if (std::exchange(holdsWrites_, false)) session_.setReadOnly(tabs().connectionOf(&session_).readOnly);
}

} // namespace viv
