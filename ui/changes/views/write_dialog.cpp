#include "ui/changes/views/write_dialog.h"

#include "acts/forecast.h"
#include "acts/protection.h"
#include "acts/source_changes.h"
#include "ui/bridge/background_task.h"
#include "ui/bridge/shell_script.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/journal.h"
#include "ui/changes/views/undo_confirmation.h"
#include "ui/value/models/acl_model.h"

#include <QCheckBox>

#include <algorithm>

namespace viv {

struct WriteDialog::Work {
    Images read;                          // The znodes at their source paths, without their values.
    std::shared_ptr<const Images> wanted; // The znodes at the destination, with their ancestors.
    PlanOptions options;
    std::shared_ptr<SubtreeWriting> writing = std::make_shared<SubtreeWriting>();
    QWidget* dialog = nullptr;

    decltype(Plan::reread) reread;
    std::function<bool()> isSourceUnchanged;
    bool moves;

    // Takes the values out of the plan's znodes.
    explicit Work(Plan& plan)
        : reread(plan.reread), isSourceUnchanged(plan.isSourceUnchanged), moves(plan.kind == Kind::Move) {
        for (const Image& znode : plan.branch.znodes)
            read.push_back({znode.path, {}, znode.acl, znode.stat, znode.deleted, znode.parentCounter});
        Images placed =
            placedAt({plan.branch.roots, std::exchange(plan.branch.znodes, read), 0, {}, 0}, plan.targets);
        options = {addAncestors(placed, plan.targets, plan.exists), plan.reviewed != nullptr, plan.reviewed};
        wanted = std::make_shared<const Images>(std::move(placed));
        writing->overwrites = plan.overwrites;
    }
    void compare(Session& session, const std::string& path) const;
};

namespace {

QString buttonFor(WriteDialog::Kind kind, int count) {
    switch (kind) {
    case WriteDialog::Kind::Copy: return WriteDialog::tr("C&opy %Ln znodes", nullptr, count);
    case WriteDialog::Kind::Move:
        if (count == 0) return WriteDialog::tr("Finish the m&ove"); // Only the deletion remains.
        return WriteDialog::tr("M&ove %Ln znodes", nullptr, count);
    case WriteDialog::Kind::Restore: return WriteDialog::tr("Rest&ore %Ln znodes", nullptr, count);
    default: return WriteDialog::tr("Imp&ort %Ln znodes", nullptr, count);
    }
}

QString titleFor(WriteDialog::Kind kind, const QString& target) {
    switch (kind) {
    case WriteDialog::Kind::Copy: return WriteDialog::tr("Copy to %1?").arg(target);
    case WriteDialog::Kind::Move: return WriteDialog::tr("Move to %1?").arg(target);
    case WriteDialog::Kind::Restore: return WriteDialog::tr("Restore to %1?").arg(target);
    default: return WriteDialog::tr("Import to %1?").arg(target);
    }
}

QString notesFor(const WriteDialog::Plan& plan) {
    QStringList notes;
    if (!plan.changed.empty())
        notes += WriteDialog::tr("The source has changed, so nothing was written and this preview was "
                                 "updated. Changed znodes: %1.")
                     .arg(pathsText(plan.changed));
    notes += plan.warning;
    notes += skippedZnodesText(plan.branch);
    const Protection protection = protectionOf(plan.branch.znodes);
    if (protection.restricted > 0 && !plan.reviewed)
        notes += WriteDialog::tr("The ACLs are copied from the source, and %Ln znodes have a restricted ACL.",
                                 nullptr, int(protection.restricted));
    if (protection.unreadable > 0)
        notes += WriteDialog::tr("Unless you authenticate as a user listed in these ACLs, you may be unable "
                                 "to read the znodes or undo this operation.");
    if (plan.kind == WriteDialog::Kind::Move)
        notes += plan.branch.ephemerals + plan.branch.leftOut == 0
                     ? WriteDialog::tr("The source is deleted after it has been copied.")
                     : WriteDialog::tr("Skipped znodes and their ancestors remain at the source. The rest of "
                                       "the source is deleted after it has been copied.");
    notes.removeAll(QString());
    return notes.join(u'\n');
}

Operation operationFor(const WriteDialog::Plan& plan) {
    if (plan.kind == WriteDialog::Kind::Move)
        return {Operation::Kind::Move, plan.targets, plan.branch.roots, plan.sameConnection};
    return {plan.kind == WriteDialog::Kind::Copy ? Operation::Kind::Copy : Operation::Kind::Import,
            plan.targets};
}

// Shows the difference between the values, or between the ACLs if the values are equal.
void showDifference(Session& session, QWidget* parent, const Image& wanted, const Image& there) {
    const auto view =
        differenceViewer(WriteDialog::tr("%1: existing and new version").arg(fromUtf8(wanted.path)), parent);
    if (wanted.bytes == there.bytes && !wanted.acl.empty())
        return view(aclLines(there.acl), aclLines(wanted.acl));
    decodeChange(session, wanted.path, there.bytes, wanted.bytes, parent, view);
}

// The script only creates znodes, so those without an ACL get the open one.
QString scriptThatCreates(Images znodes) {
    for (Image& znode : znodes)
        if (znode.acl.empty()) znode.acl = zk::jute::openAcl();
    return puttingBackScript(znodes);
}

} // namespace

void WriteDialog::Work::compare(Session& session, const std::string& path) const {
    const auto at =
        std::find_if(wanted->begin(), wanted->end(), [&](const Image& each) { return each.path == path; });
    if (at == wanted->end()) return;
    const auto back = guarded(dialog, [open = QPointer<Session>(&session), parent = dialog,
                                       image = *at](const zk::Result<Image>& there) {
        if (open && there) showDifference(*open, parent, image, *there);
    });
    session.use([path, back](zk::client::Client& client) { readImage(client, path, back); });
}

BulkAct WriteDialog::actFor(Session& session, const Plan& plan, const std::shared_ptr<Work>& work) {
    BulkAct act;
    const QString target = rootsText(plan.targets);
    act.title = titleFor(plan.kind, target);
    act.heading = target;
    act.source = plan.source;
    act.showsAcls = true;
    act.operation = operationFor(plan);
    act.plan = work->wanted;
    act.button = "write";
    act.careful = plan.requiresTypedName;
    act.dangerous = plan.kind == Kind::Move;
    act.buttonText = [kind = plan.kind](int count) { return buttonFor(kind, count); };
    act.note = [text = notesFor(plan), work, isProtected = protectionOf(plan.branch.znodes).unreadable > 0](
                   const Subtree::Survey& survey) {
        if (!isProtected || !work->options.keepsAcls || survey.differing == 0) return text;
        return oneAfterTheOther(
            {text, tr("Some values are protected at the source. In an existing znode, only the "
                      "destination's ACL protects them.")});
    };
    act.script = [work](const std::vector<std::string>&) { return scriptThatCreates(*work->wanted); };
    act.writing = work->writing;
    act.compare = [work = std::weak_ptr(work), &session](const std::string& path) {
        if (const auto held = work.lock()) held->compare(session, path);
    };
    act.act = [work](const std::shared_ptr<Kept>& kept) {
        return writing(work->wanted, work->writing, kept);
    };
    act.over = [journal = QPointer(&Journal::of(session)), targets = plan.targets](const Subtree&,
                                                                                   const auto& kept) {
        if (journal && !kept->images.empty()) journal->wroteBranch(targets, std::move(kept->images));
    };
    return act;
}

WriteDialog::WriteDialog(Session& session, Plan plan, QWidget* parent)
    : WriteDialog(session, plan, std::make_shared<Work>(plan), parent) {}

WriteDialog::WriteDialog(Session& session, const Plan& plan, std::shared_ptr<Work> work, QWidget* parent)
    : PreviewDialog(session, plan.targets, asPlanned(work->wanted, work->options),
                    actFor(session, plan, work), parent),
      work_(std::move(work)) {
    work_->dialog = this;
    if (plan.reviewed && plan.overwrites) offerToReplaceAcls();
    if (plan.movesFrom) forecastSourceDeletion(plan);
    if (plan.changed.empty()) return;
    // Without this option, a source that another client keeps modifying could never be copied.
    skipCheck_ = new QCheckBox(tr("Continue even if the &source changes again"), this);
    skipCheck_->setObjectName(QStringLiteral("skipCheck"));
    addOption(skipCheck_);
}

void WriteDialog::offerToReplaceAcls() {
    auto* option = new QCheckBox(tr("Also replace the &ACLs of existing znodes"), this);
    option->setObjectName(QStringLiteral("replaceAcls"));
    addOption(option);
    connect(option, &QCheckBox::toggled, this, [this](bool replaces) {
        work_->options.keepsAcls = !replaces;
        replan(asPlanned(work_->wanted, work_->options));
    });
}

void WriteDialog::forecastSourceDeletion(const Plan& plan) {
    auto znodes = std::make_shared<const Images>(work_->read);
    auto* source = new Subtree(*plan.movesFrom, plan.branch.roots, asRead(std::move(znodes)), this);
    showStatus(tr("Checking whether the source can be deleted\u2026"), true);
    connect(plan.movesFrom, &QObject::destroyed, source, [this] { showStatus({}, false); });
    connect(source, &Subtree::progressed, this, [this, source] {
        if (!source->resting()) return;
        const Subtree::Survey& survey = source->survey();
        if (survey.atRisk == 0) return showStatus(source->problem(), false);
        const Subtree::Found& last = survey.firstAtRisk.back();
        showStatus(tr("%Ln copied znodes are expected to remain at the source. For example, %1 cannot be "
                      "deleted: %2.",
                      nullptr, int(survey.atRisk))
                       .arg(fromUtf8(last.path), fromCore(expectedError(last.risk).sentence())),
                   false);
    });
}

void WriteDialog::confirm() {
    if (!work_->reread || (skipCheck_ != nullptr && skipCheck_->isChecked())) return perform();
    showStatus(tr("Checking the source for changes\u2026"), true);
    if (!work_->isSourceUnchanged) return rereadSource();
    BackgroundTask::run(this, work_->isSourceUnchanged, [this](bool isUnchanged) {
        if (!isVisible()) return; // The dialog was cancelled in the meantime.
        if (!isUnchanged) return rereadSource();
        showStatus({}, false);
        perform();
    });
}

void WriteDialog::rereadSource() {
    work_->reread(this, [this](const SubtreeContents& now, const QString& problem) {
        if (!isVisible()) return; // The dialog was cancelled in the meantime.
        if (!problem.isEmpty())
            return showStatus(
                tr("Nothing was written, because the source could not be read again. %1").arg(problem),
                false);
        const std::vector<std::string> paths = changedPaths(
            work_->read, std::span(*work_->wanted).subspan(work_->options.ancestors), now.znodes);
        showStatus({}, false);
        if (paths.empty()) return perform();
        reject();
        Q_EMIT sourceChanged(now, paths);
    });
}

Images WriteDialog::copiedZnodes() const {
    Images images;
    std::vector<std::size_t> places = work_->writing->whole;
    std::sort(places.begin(), places.end());
    for (const std::size_t at : places)
        if (const std::size_t ancestors = work_->options.ancestors; at >= ancestors) {
            images.push_back(work_->read[at - ancestors]);
            if (work_->moves) images.back().bytes = (*work_->wanted)[at].bytes;
        }
    return images;
}

} // namespace viv
