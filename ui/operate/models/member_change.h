// MemberChange is one change to the members of an ensemble, from its preview to its result. For a connection,
// it reads /zookeeper/config and sends a reconfig request with the version that it has read. For a lab, it
// uses the lab's own operations. It must be destroyed before its EnsembleHealth. GUI thread only.
#pragma once

#include <QObject>

#include "ensemble/quorum_preview.h"
#include "ensemble/reconfiguration.h"
#include "ui/monitoring/models/ensemble_health.h"

namespace viv {

class MemberChange : public QObject {
    Q_OBJECT

  public:
    using Edit = zk::ensemble::MemberEdit;

    explicit MemberChange(EnsembleHealth& health, QObject* parent = nullptr);

    // Reads the current members. It emits loaded() if that succeeds, and changed() in any case.
    void load();
    bool isLab() const { return isLab_; }
    // Returns the current members. There are none before loaded(), or if the server is standalone.
    const zk::config::Members& members() const;
    // Returns the servers that can be removed: the members, and any other servers of a lab.
    const std::map<zk::Sid, zk::config::Server>& servers() const { return servers_; }
    // Returns the lowest ID of these servers that is known to be down, if there is one.
    std::optional<zk::Sid> firstServerDown() const;

    const Edit& edit() const { return edit_; }
    void setEdit(const Edit& edit);
    // Polls the new server at this client address from now on. An empty address stops that.
    void checkJoiner(const std::optional<zk::client::Address>& address);
    // Returns true if the checked server is serving, and has the ID of the edit.
    bool isJoinerReady() const;
    // Returns the zoo.cfg lines of the new server, or an empty string if the change is invalid.
    QString joinerSettings(std::uint16_t securePort) const;

    // Returns nothing while the members are being read, or if the change is invalid.
    const std::optional<zk::ensemble::QuorumPreview>& preview() const { return preview_; }
    // Returns why the change cannot be made or why it failed, or an empty string.
    QString problem() const;
    // Returns true if the change failed because the session lacks a permission.
    bool needsAuthentication() const { return needsAuthentication_; }
    bool isApplying() const { return applying_; }
    bool canApply() const;
    // Makes the previewed change. It emits applied() if that succeeds, and changed() otherwise.
    void apply();

  Q_SIGNALS:
    void loaded();
    void changed();
    void applied();

  private:
    void loadLab();
    void read(int attemptsLeft, std::function<void(zk::Result<zk::ensemble::Configuration>)> done);
    void receiveConfiguration(zk::Result<zk::ensemble::Configuration> configuration);
    zk::ensemble::MemberStates states() const;
    zk::ensemble::MemberStates labStates() const;
    void update();
    zk::Result<void> checkAvailable() const;
    void applyToLab();
    void refused(const zk::Error& error);
    void finish(const QString& failure);

    EnsembleHealth& health_;
    const bool isLab_;
    std::optional<zk::ensemble::Configuration> current_;
    std::map<zk::Sid, zk::config::Server> servers_;
    Edit edit_;
    zk::config::MemberChange request_;
    std::optional<zk::ensemble::QuorumPreview> preview_;
    QString invalid_, failure_; // invalid_ explains a missing preview, and failure_ a failed attempt.
    bool applying_ = false, needsAuthentication_ = false;
    std::unique_ptr<zk::health::Monitor> joinerMonitor_;
    int joinerGeneration_ = 0;  // Numbers the checks, so that reports about an earlier address are ignored.
    zk::health::Member joiner_; // The latest result of checkJoiner().
};

} // namespace viv
