#include "ui/window/views/settings_dialog.h"

#include "ui/bridge/text.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/file_field.h"
#include "ui/common/views/overflow_area.h"
#include "ui/common/views/style.h"
#include "ui/value/models/view_choices.h"
#include "ui/value/views/codec_rules_dialog.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDir>
#include <QGridLayout>
#include <QLabel>
#include <QPushButton>
#include <QScreen>
#include <QSpinBox>
#include <QToolButton>
#include <QVBoxLayout>

namespace viv {

SettingsDialog::SettingsDialog(Settings& settings, ViewChoices* choices, QWidget* parent)
    : QDialog(parent), settings_(settings), grid_(new QGridLayout) {
    setObjectName(QStringLiteral("settings"));
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Settings"));
    setMinimumWidth(620);
    grid_->setHorizontalSpacing(12);
    grid_->setVerticalSpacing(8);
    grid_->setColumnStretch(1, 1);
    addGroup(tr("APPEARANCE"));
    // Languages are called what they call themselves.
    addChoice(Choice::Language, tr("Lan&guage"),
              {tr("System default"), QStringLiteral("English"), QStringLiteral("简体中文")});
    addChoice(Choice::Theme, tr("&Theme"), {tr("Light"), tr("Dark"), tr("High contrast")});
    addSwitch(Choice::Motion, tr("Animation"), tr("&Animate progress indicators"));
    addNumber(Choice::Zoom, tr("&Zoom"), QStringLiteral("%"));
    addNumber(Choice::ValueLetters, tr("Font size for &values"), tr(" pt"), tr("System default"));
    addGroup(tr("ZNODES"));
    addChoice(Choice::Live, tr("&Watch for changes in"),
              {tr("no znodes"), tr("visible znodes"), tr("pinned znodes")});
    addNumber(Choice::LargeBranch, tr("Ask before &loading more than"), tr(" children"));
    addNumber(Choice::LargeValue, tr("Preview only the &beginning of values over"), tr(" kB"));
    addSwitch(Choice::Review, tr("Saving"), tr("Review &changes before saving a value"));
    addChoice(Choice::TypedName, tr("Confirm a review by typing a &number"),
              {tr("on production connections"), tr("always")});
    addGroup(tr("CONNECTIONS AND LABS"));
    addNumber(Choice::SessionTimeout, tr("&Session timeout for new connections"), tr(" s"));
    addFolder(Choice::LabsFolder, tr("Lab direct&ory"), tr("default directory"));

    auto* where =
        new QLabel(tr("These settings are saved in %1").arg(QDir::toNativeSeparators(settings.path())), this);
    where->setObjectName(QStringLiteral("where"));
    where->setWordWrap(true);
    where->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    makeQuiet(*where);
    auto* buttons = new QHBoxLayout;
    resetAll_ = appendButton(*buttons, tr("&Reset all"), "resetAll");
    connect(resetAll_, &QPushButton::clicked, this, [this] {
        for (const ChoiceRule& rule : Settings::rules())
            settings_.reset(rule.choice);
    });
    if (choices != nullptr)
        connect(appendButton(*buttons, tr("Co&dec rules…"), "codecRules"), &QPushButton::clicked, this,
                [this, choices] { (new CodecRulesDialog(choices->rules(), this))->open(); });
    connect(appendButton(*buttons, tr("&Keyboard shortcuts…"), "editShortcuts"), &QPushButton::clicked, this,
            &SettingsDialog::shortcutsRequested);
    buttons->addStretch(1);
    QPushButton* const close = appendButton(*buttons, tr("Close"), "close");
    connect(close, &QPushButton::clicked, this, &QDialog::accept);

    // On a small screen the settings scroll, so that the buttons stay visible.
    constexpr double kScreenShare = 0.7;
    auto* form = new QWidget(this);
    QVBoxLayout* const formColumn = makeInnerColumn(form, 0);
    formColumn->addLayout(grid_);
    formColumn->addStretch(1);
    const QSize limit(QWIDGETSIZE_MAX, int(screen()->availableSize().height() * kScreenShare));

    auto* column = makeDialogColumn(*this);
    column->addWidget(new OverflowArea(form, limit, this), 1);
    column->addWidget(where);
    column->addLayout(buttons);
    close->setDefault(true);
    connect(&settings, &Settings::changed, this, &SettingsDialog::refresh);
    for (const auto& [choice, row] : rows_)
        refresh(choice);
}

void SettingsDialog::addGroup(const QString& title) {
    auto* label = new QLabel(title, this);
    makeCaption(*label);
    const int row = grid_->rowCount();
    if (row > 1) grid_->setRowMinimumHeight(row, 32);
    grid_->addWidget(label, row, 0, 1, 3, Qt::AlignBottom);
}

void SettingsDialog::addChoice(Choice choice, const QString& label, const QStringList& texts) {
    auto* box = new QComboBox(this);
    box->addItems(texts);
    connect(box, &QComboBox::activated, this,
            [this, choice](int place) { settings_.set(choice, Settings::ruleOf(choice).words[place]); });
    addRow(choice, label, box, [this, choice, box] { box->setCurrentIndex(settings_.place(choice)); });
}

void SettingsDialog::addSwitch(Choice choice, const QString& label, const QString& text) {
    auto* box = new QCheckBox(text, this);
    connect(box, &QCheckBox::clicked, this, [this, choice](bool on) { settings_.set(choice, on); });
    addRow(choice, label, box, [this, choice, box] { box->setChecked(settings_.value(choice).toBool()); });
}

void SettingsDialog::addNumber(Choice choice, const QString& label, const QString& suffix,
                               const QString& least) {
    const ChoiceRule& rule = Settings::ruleOf(choice);
    auto* box = new QSpinBox(this);
    box->setRange(rule.least, rule.most);
    box->setSuffix(suffix);
    box->setSpecialValueText(least);
    box->setGroupSeparatorShown(true);
    box->setButtonSymbols(QAbstractSpinBox::NoButtons);
    box->setKeyboardTracking(false); // half a number is none
    connect(box, &QSpinBox::valueChanged, this,
            [this, choice](int number) { settings_.set(choice, number); });
    addRow(choice, label, box, [this, choice, box] { box->setValue(settings_.value(choice).toInt()); });
}

void SettingsDialog::addFolder(Choice choice, const QString& label, const QString& empty) {
    auto* field = new FileField(withoutItsKey(label), empty, {}, this);
    connect(field, &FileField::changed, this,
            [this, choice, field] { settings_.set(choice, field->path()); });
    addRow(choice, label, field, [this, choice, field] {
        if (const QString path = settings_.value(choice).toString(); path != field->path())
            field->setPath(path);
    });
}

void SettingsDialog::addRow(Choice choice, const QString& label, QWidget* control,
                            std::function<void()> show) {
    const int row = grid_->rowCount();
    const QString name = withoutItsKey(label);
    auto* words = new QLabel(label, this);
    words->setBuddy(control);
    control->setObjectName(Settings::ruleOf(choice).key.section(QLatin1Char('/'), -1));
    control->setAccessibleName(name);
    auto* reset = makeIconButton(QStringLiteral("undo"), tr("Reset “%1” to its default").arg(name), this);
    reset->setObjectName(control->objectName() + QStringLiteral("Reset"));
    QSizePolicy keeps = reset->sizePolicy();
    keeps.setRetainSizeWhenHidden(true);
    reset->setSizePolicy(keeps);
    connect(reset, &QToolButton::clicked, this, [this, choice] { settings_.reset(choice); });
    grid_->addWidget(words, row, 0);
    grid_->addWidget(control, row, 1);
    grid_->addWidget(reset, row, 2);
    rows_[choice] = {std::move(show), reset};
}

void SettingsDialog::refresh(Choice choice) {
    const auto row = rows_.find(choice);
    if (row == rows_.end()) return;
    row->second.show();
    row->second.reset->setVisible(!settings_.isUsual(choice));
    bool any = false;
    for (const ChoiceRule& rule : Settings::rules())
        any = any || !settings_.isUsual(rule.choice);
    resetAll_->setEnabled(any);
}

} // namespace viv
