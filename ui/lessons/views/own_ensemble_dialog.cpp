#include "ui/lessons/views/own_ensemble_dialog.h"

#include "lesson/attempt_file.h"
#include "ui/bridge/error_text.h"
#include "ui/bridge/text.h"
#include "ui/bridge/write_file.h"
#include "ui/common/views/file_field.h"
#include "ui/common/views/label_announcer.h"
#include "ui/common/views/style.h"

#include <QDialogButtonBox>
#include <QFileDialog>
#include <QFormLayout>
#include <QLabel>
#include <QListWidget>
#include <QPushButton>
#include <QVBoxLayout>

#include <utility>

namespace viv {

using zk::lesson::OwnEnsemble;

namespace {

constexpr std::size_t kFirstClientPort = 2181;

QLabel* makeParagraph(const QString& text, QWidget* parent) {
    auto* label = new QLabel(text, parent);
    label->setTextFormat(Qt::PlainText);
    label->setAlignment(Qt::AlignTop);
    label->setWordWrap(true);
    return label;
}

} // namespace

OwnEnsembleDialog::OwnEnsembleDialog(zk::health::PollLocalServer poll, QWidget* parent)
    : QDialog(parent), poll_(std::move(poll)), goals_(new QListWidget(this)),
      advice_(makeParagraph({}, this)), saved_(makeParagraph({}, this)) {
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Run your own ensemble"));

    QVBoxLayout* const column = makeDialogColumn(*this);
    column->addWidget(makeParagraph(tr("Start three ZooKeeper servers on this machine, each with its own "
                                       "zoo.cfg. The exercise only reads their status."),
                                    this));
    column->addLayout(makeServerFields());

    goals_->setAccessibleName(tr("Goals"));
    goals_->setSpacing(3);
    for (std::size_t goal = 0; goal < OwnEnsemble::kGoalCount; ++goal)
        (new QListWidgetItem(fromCore(OwnEnsemble::goalText(goal)), goals_))->setFlags(Qt::ItemIsEnabled);
    goals_->ensurePolished(); // The style sheet changes the height of a row.
    goals_->setMinimumHeight((goals_->count() + 1) * (goals_->sizeHintForRow(0) + 2 * goals_->spacing()));
    setTabOrder(servers_.back(), goals_);
    column->addWidget(goals_);

    advice_->setObjectName(QStringLiteral("ownAdvice"));
    advice_->setFont(inBold(font()));
    advice_->setMinimumSize(zoomed(560), 4 * fontMetrics().lineSpacing());
    setAnnounced(*advice_, true);
    column->addWidget(advice_, 1);
    column->addWidget(saved_);

    auto* buttons = new QDialogButtonBox(this);
    QPushButton* const save = buttons->addButton(tr("&Save the attempt…"), QDialogButtonBox::ActionRole);
    save->setDefault(true); // Enter in a field must not close the dialog.
    buttons->addButton(tr("Close"), QDialogButtonBox::RejectRole);
    connect(save, &QPushButton::clicked, this, &OwnEnsembleDialog::askForFile);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    column->addWidget(buttons);

    pause_.setSingleShot(true);
    pause_.setInterval(OwnEnsemble::kPollInterval);
    connect(&pause_, &QTimer::timeout, this, &OwnEnsembleDialog::poll);
    showProgress();
    pause_.start();
}

QLayout* OwnEnsembleDialog::makeServerFields() {
    auto* form = new QFormLayout;
    for (std::size_t index = 0; index < servers_.size(); ++index) {
        const QString name = tr("Server %1").arg(index + 1);
        servers_[index] = new FileField(
            name, tr("Client port %1, another port, or a zoo.cfg").arg(kFirstClientPort + index),
            tr("ZooKeeper configuration (*.cfg);;All files (*)"), this);
        form->addRow(name, servers_[index]);
    }
    return form;
}

void OwnEnsembleDialog::poll() {
    OwnEnsemble::Names names;
    for (std::size_t index = 0; index < names.size(); ++index) {
        const QString typed = servers_[index]->expandedPath();
        names[index] = typed.isEmpty() ? std::to_string(kFirstClientPort + index) : typed.toStdString();
    }

    const auto work = [names, pollOne = poll_](const zk::inspect::OnProgress&) {
        return OwnEnsemble::poll(names, pollOne);
    };
    task_.start(work, [this](const zk::Result<OwnEnsemble::Servers>& servers) {
        exercise_.observe(servers);
        showProgress();
        if (!exercise_.isSolved()) pause_.start();
    });
}

void OwnEnsembleDialog::showProgress() {
    for (int goal = 0; goal < goals_->count(); ++goal)
        goals_->item(goal)->setCheckState(std::cmp_less(goal, exercise_.goalsMet()) ? Qt::Checked
                                                                                    : Qt::Unchecked);
    advice_->setText(fromCore(exercise_.steadyAdvice()));
}

void OwnEnsembleDialog::askForFile() {
    auto* dialog = new QFileDialog(this, tr("Save the attempt"), {}, tr("Attempts (*.json)"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->setDefaultSuffix(QStringLiteral("json"));
    dialog->selectFile(QStringLiteral("attempt.json"));
    connect(dialog, &QFileDialog::fileSelected, this, &OwnEnsembleDialog::save);
    dialog->open();
}

void OwnEnsembleDialog::save(const QString& file) {
    const auto written = writeFile(file, zk::lesson::reportText(exercise_.goalsMet()));
    markAsProblem(*saved_, !written);
    saved_->setText(written ? tr("Saved %1. Goals met: %2 of %3.")
                                  .arg(file, QString::number(exercise_.goalsMet()),
                                       QString::number(OwnEnsemble::kGoalCount))
                            : errorText(written));
}

} // namespace viv
