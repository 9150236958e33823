// Lists what the user would lose if a tab, a lab or the console closed now. Everything that closes a tab, or
// replaces the window, consults this list. GUI thread only.
#pragma once

#include "ui/changes/models/drafts.h"

#include <QCoreApplication>
#include <QString>

#include <cstdint>
#include <functional>
#include <vector>

namespace viv {

class NoticeBar;
class OpenLab;

struct Loss {
    Q_DECLARE_TR_FUNCTIONS(Loss)

  public:
    enum class Kind : std::uint8_t {
        Operation, // An operation that the user has confirmed is still running.
        SentWrite, // The server has not confirmed a write yet.
        Edits,     // Unsaved values, unsaved ACLs and pending changes.
        History,   // The only copy of an undo history.
        LabData,   // The znodes of a temporary or in-memory lab.
        Clients,   // The connections of other programs to a lab.
    };

    Kind kind;
    QString sentence;
    Session* session = nullptr; // The tab that is affected, if there is one.

    bool operator==(const Loss&) const = default;
};
using Losses = std::vector<Loss>;

// Returns what closing the session's tab would lose.
Losses lossesOf(Session& session, Drafts::Closing closing = Drafts::Closing::Connection);
// Returns what closing the lab and its tab would lose.
Losses lossesOf(const OpenLab& lab, Drafts::Closing closing = Drafts::Closing::Connection);
// Returns only the edits and operations in the lab's tab. Use it if the lab's data is deleted anyway.
Losses unfinishedWorkOf(const OpenLab& lab);

// Returns the first loss of this kind, or null.
const Loss* findLoss(const Losses& losses, Loss::Kind kind);
// Returns the sentences as one paragraph.
QString lossesText(const Losses& losses);

struct LossQuestion {
    QString question; // Such as "Close the lab “shop”?".
    QString button;
    std::function<Losses()> list; // It may be called for as long as the notice bar exists.
    std::function<void()> proceed;
    const Session* about = nullptr; // If set, the notice appears only while this session's tab is in front.
};

// Calls `proceed` at once if the list is empty, and otherwise when the user has confirmed a notice. The
// notice disappears if the list becomes empty. If the list has grown meanwhile, the user is asked again.
void confirmLosses(NoticeBar& notices, const LossQuestion& question);

} // namespace viv
