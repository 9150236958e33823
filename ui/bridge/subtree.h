// Subtree: the znodes of a bulk act (acts/subtree.h), for the window: counted and worked through on the
// dialer's thread, told and stopped on the GUI thread.
#pragma once

#include <QObject>
#include <QPointer>

#include "ui/bridge/acts.h"
#include "ui/bridge/session.h"

#include <atomic>

namespace viv {

class Subtree : public QObject {
    Q_OBJECT

  public:
    using Stage = zk::acts::Subtree::Stage;
    using Obstacle = zk::acts::Subtree::Obstacle;
    using Risk = zk::acts::Subtree::Risk;
    using Found = zk::acts::Subtree::Found;
    using Survey = zk::acts::Subtree::Survey;
    using Report = zk::acts::Subtree::Report;
    using Act = zk::acts::Subtree::Act;
    using Known = zk::acts::Subtree::Known;
    using Seen = zk::acts::Subtree::Seen;
    static constexpr std::size_t kFirst = zk::acts::Subtree::kFirst;
    static constexpr std::size_t kMaxFound = zk::acts::Subtree::kMaxFound;
    static constexpr bool differs(Obstacle obstacle) { return zk::acts::Subtree::differs(obstacle); }

    // Both start to count at once. A path below another one of them is counted once.
    Subtree(Session& session, std::vector<std::string> roots, QObject* parent = nullptr,
            std::size_t atMost = kMaxFound, Seen seen = {});
    Subtree(Session& session, std::vector<std::string> roots, Known known, QObject* parent = nullptr);
    ~Subtree() override; // cancels

    const std::vector<std::string>& roots() const { return roots_; }
    // As last told.
    const Report& report() const { return report_; }
    Stage stage() const { return report_.stage; }
    bool resting() const { return stage() != Stage::Counting && stage() != Stage::Working; }
    const Survey& survey() const { return report_.survey; }
    std::size_t found() const { return report_.survey.znodes; }
    std::size_t done() const { return report_.done; }
    std::size_t failed() const { return report_.failed; }
    std::size_t kept() const { return report_.kept; }
    bool waiting() const { return report_.waiting; }
    const std::vector<Failure>& failures() const { return report_.failures; }
    QString problem() const; // a sentence, after Failed: the count was not possible

    // Does nothing before it is Counted.
    void perform(Act act);
    // It rests once nothing is under way any more.
    void cancel();
    // Verifies the writes that Report::unverified counts, as soon as there is a connection, and then emits
    // progressed(). Until then, the operation's results belong to the dialer's thread.
    void verifyLater() { watchProgress(); }

  Q_SIGNALS:
    void progressed(); // stage or a number changed

  private:
    using Work = std::function<void(zk::acts::Subtree& subtree, zk::client::Client& client)>;
    Subtree(Session* session, std::vector<std::string> roots, QObject* parent);
    void begin(Work count);
    void use(Work work);
    void watchProgress();
    bool take(const Report& report);

    const QPointer<Session> session_;
    const std::vector<std::string> roots_;
    const std::shared_ptr<std::atomic<bool>> cancelled_ = std::make_shared<std::atomic<bool>>(false);
    const std::shared_ptr<zk::acts::Subtree> subtree_; // the dialer's thread's
    Report report_;
};

} // namespace viv
