#include "ui/operate/views/activity_details.h"

#include "ui/bridge/background_task.h"
#include "ui/bridge/text.h"
#include "ui/common/models/name_display.h"
#include "ui/common/views/elided_label.h"
#include "ui/common/views/style.h"
#include "ui/value/views/code_editor.h"

#include <QAbstractScrollArea>
#include <QEvent>
#include <QGridLayout>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QScrollBar>
#include <QTextCursor>

namespace viv {

// Makes each of the two editors follow the other's vertical scrolling.
static void scrollEditorsTogether(const CodeEditor& left, const CodeEditor& right) {
    QScrollBar* const first = left.findChild<QAbstractScrollArea*>()->verticalScrollBar();
    QScrollBar* const second = right.findChild<QAbstractScrollArea*>()->verticalScrollBar();
    // If long lines wrap on one side only, the ranges differ. The shorter side must not hold back the other.
    const auto link = [](QScrollBar* leader, QScrollBar* follower) {
        QObject::connect(leader, &QScrollBar::valueChanged, follower, [leader, follower](int value) {
            if (value < leader->maximum() || follower->value() < value) follower->setValue(value);
        });
    };
    link(first, second);
    link(second, first);
}

// Shows one side of a comparison, with its secrets masked and its differences from `other` marked.
static void showAlignedText(CodeEditor& editor, const AlignedText& aligned, const AlignedText& other,
                            WhichSide side) {
    std::vector<std::pair<int, CodeEditor::Mark>> marks;
    for (const int row : aligned.changedRows)
        marks.emplace_back(row,
                           side == WhichSide::Left ? CodeEditor::Mark::Removed : CodeEditor::Mark::Added);
    editor.setLineNumbers(aligned.numbers);
    editor.showMasked({aligned.text, aligned.masked}, marks, {other.text, other.masked});
}

ActivityDetails::ActivityDetails(const ViewChoices* choices, QWidget* parent)
    : QWidget(parent), choices_(choices), title_(new ElidedLabel(this)), oldCaption_(new ElidedLabel(this)),
      newCaption_(new ElidedLabel(this)), explanation_(new QLabel(this)),
      session_(new QPushButton(tr("Show session"), this)), open_(new QPushButton(tr("Open in Browse"), this)),
      old_(new CodeEditor(tr("Old value"), this)), new_(new CodeEditor(tr("New value"), this)) {
    title_->setFont(fixedFont());
    makeCaption(*oldCaption_);
    makeCaption(*newCaption_);
    explanation_->setObjectName(QStringLiteral("activityExplanation"));
    explanation_->setWordWrap(true);
    makeQuiet(*explanation_);
    session_->setObjectName(QStringLiteral("activitySession"));
    open_->setObjectName(QStringLiteral("activityOpen"));

    old_->setObjectName(QStringLiteral("activityOld"));
    new_->setObjectName(QStringLiteral("activityNew"));
    scrollEditorsTogether(*old_, *new_);
    for (CodeEditor* view : {old_, new_}) {
        view->setReadOnly(true);
        view->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
        view->setMinimumHeight(48);
    }

    connect(session_, &QPushButton::clicked, this, [this] {
        if (entry_) Q_EMIT sessionRequested(entry_->owner());
    });
    connect(open_, &QPushButton::clicked, this, [this] {
        if (entry_) Q_EMIT znodeRequested(std::string(entry_->path));
    });

    auto* top = new QHBoxLayout;
    top->setSpacing(8);
    top->addWidget(title_, 1);
    top->addWidget(session_);
    top->addWidget(open_);

    auto* grid = new QGridLayout(this);
    grid->setContentsMargins(0, 8, 12, 0);
    grid->setHorizontalSpacing(8);
    grid->setVerticalSpacing(4);
    grid->addLayout(top, 0, 0, 1, 2);
    grid->addWidget(oldCaption_, 1, 0);
    grid->addWidget(newCaption_, 1, 1);
    grid->addWidget(old_, 2, 0);
    grid->addWidget(new_, 2, 1);
    grid->addWidget(explanation_, 3, 0, 1, 2);
    grid->setColumnStretch(0, 1);
    grid->setColumnStretch(1, 1);
    grid->setRowStretch(2, 1);

    setEntry(nullptr);
}

void ActivityDetails::setEntry(const zk::queries::ActivityEntry* entry) {
    entry_ = entry != nullptr ? std::optional(*entry) : std::nullopt;
    title_->setText(entry_ ? displayedName(entry_->path) : QString());
    oldCaption_->setText(oldCaption());
    newCaption_->setText(newCaption());
    explanation_->setText(explanation());
    explanation_->setVisible(!explanation_->text().isEmpty());

    session_->setEnabled(entry_ && entry_->owner() != 0);
    session_->setVisible(session_->isEnabled());
    open_->setEnabled(entry_ && entry_->isChange() &&
                      entry_->kind != zk::queries::ActivityEntry::Kind::Deleted);

    display({});
    const int current = ++shown_;
    if (!entry_) return;
    BackgroundTask::run(
        decodingCostOf(*entry_), this,
        [change = *entry_, decode = decoderFor(choices_)] { return activityDifference(change, decode); },
        [this, current](const PerSide<AlignedText>& texts) {
            if (current == shown_) display(texts);
        });
}

QString ActivityDetails::oldCaption() const {
    if (!entry_ || !entry_->before) return tr("Old value");
    const zk::jute::Stat& stat = entry_->before->stat;
    return (entry_->beforeIsExact ? tr("Old value: version %1, %2") : tr("Earlier value: version %1, %2"))
        .arg(stat.version)
        .arg(sizeText(stat.dataLength));
}

QString ActivityDetails::newCaption() const {
    if (!entry_ || !entry_->after) return tr("New value");
    const zk::jute::Stat& stat = entry_->after->stat;
    return tr("New value: version %1, %2").arg(stat.version).arg(sizeText(stat.dataLength));
}

QString ActivityDetails::explanation() const {
    using Kind = zk::queries::ActivityEntry::Kind;
    if (!entry_) return tr("Select a change to compare its old and new value.");
    if (entry_->kind == Kind::Skipped)
        return tr("The changes came too fast to list them all. They are counted in the busiest paths. To see "
                  "more of them, follow a smaller subtree.");
    if (!entry_->isChange())
        return tr("Changes that were made while the connection was lost are missing from the feed.");

    QStringList sentences;
    if (entry_->kind != Kind::Created && !entry_->before)
        sentences += tr("The old value is unknown, because it was not read before this change.");
    if (entry_->before && !entry_->beforeIsExact)
        sentences += tr("The znode may have had other values after the earlier one. They were not read.");
    if (entry_->kind != Kind::Deleted && !entry_->after) sentences += whyUnread();

    const auto isCut = [](const zk::queries::SharedValue& value) {
        return value && std::size_t(value->stat.dataLength) > value->bytes.size();
    };
    if (isCut(entry_->before) || isCut(entry_->after))
        sentences += tr("Only the first %1 of each value were compared.")
                         .arg(sizeText(zk::queries::ObservedValue::kBytesKept));
    else if (entry_->before && entry_->after && entry_->before->bytes == entry_->after->bytes &&
             entry_->before->isNull == entry_->after->isNull)
        sentences += tr("The values are the same.");
    return oneAfterTheOther(sentences);
}

QString ActivityDetails::whyUnread() const {
    using Unread = zk::queries::ActivityEntry::Unread;
    switch (entry_.value().unread) {
    case Unread::Overwritten: return tr("The new value was overwritten before it could be read.");
    case Unread::Deleted: return tr("The znode was deleted before its value could be read.");
    case Unread::Denied: return tr("The ACL does not allow reading the new value.");
    case Unread::TooBusy: return tr("The new value was not read, to limit the load on the server.");
    case Unread::Failed: break;
    }
    return tr("The new value could not be read.");
}

void ActivityDetails::display(const PerSide<AlignedText>& texts) {
    showAlignedText(*old_, texts.left, texts.right, WhichSide::Left);
    showAlignedText(*new_, texts.right, texts.left, WhichSide::Right);
}

} // namespace viv
