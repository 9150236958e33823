#include "ui/value/views/codec_rules_dialog.h"

#include "codecs/path_pattern.h"
#include "ui/bridge/error_text.h"
#include "ui/bridge/text.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/file_choice.h"
#include "ui/common/views/style.h"
#include "ui/common/views/table.h"
#include "ui/value/models/view_choices.h"

#include <QComboBox>
#include <QDialogButtonBox>
#include <QDir>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScopedValueRollback>
#include <QStringListModel>
#include <QToolButton>

#include <algorithm>

namespace viv {

static QStringList pathLinesOf(const QPlainTextEdit& edit) {
    QStringList paths;
    for (const QString& line : edit.toPlainText().split(u'\n'))
        if (!line.trimmed().isEmpty()) paths += line.trimmed();
    return paths;
}

QString CodecRulesDialog::labelOf(zk::codecs::Layer layer) {
    return std::array{tr("&Compression"), tr("Fra&ming"), tr("Binary f&ormat")}[std::size_t(layer)];
}

QString CodecRulesDialog::nameOf(const zk::codecs::Codec* codec) {
    if (codec == nullptr) return tr("none");
    const QString name = fromCore(codec->name);
    return isSupported(*codec) ? name : tr("%1 (not supported by this build)").arg(name);
}

CodecRulesDialog::CodecRulesDialog(CodecRules& rules, QWidget* parent)
    : QDialog(parent), saved_(rules), rules_(rules.all()), patterns_(new QStringListModel(this)),
      problem_(new QLabel(this)) {
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Codec rules"));

    auto* explanation = new QLabel(tr("The first rule that matches a znode's path decides how its value is "
                                      "decoded. In a pattern, * matches any part of one name, and ** matches "
                                      "any number of levels."),
                                   this);
    explanation->setWordWrap(true);
    makeQuiet(*explanation);
    problem_->setObjectName(QStringLiteral("problem"));
    makeProblemText(*problem_);
    problem_->setMinimumWidth(200); // A long path must not widen the dialog.

    auto* sides = new QHBoxLayout;
    sides->setSpacing(16);
    sides->addLayout(makeList(), 2);
    sides->addWidget(makeForm(), 3);

    auto* buttons = new QDialogButtonBox(this);
    buttons->addButton(tr("Cancel"), QDialogButtonBox::RejectRole);
    addAcceptButton(*buttons, tr("&Save rules"), "saveRules");
    connect(buttons, &QDialogButtonBox::accepted, this, &CodecRulesDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(this, &QDialog::rejected, this, [this] { ++generation_; }); // Cancels a save in progress.

    QVBoxLayout* column = makeDialogColumn(*this);
    column->addWidget(explanation);
    column->addLayout(sides, 1);
    column->addWidget(problem_);
    column->addWidget(buttons);

    pause_.setSingleShot(true);
    pause_.setInterval(300);
    connect(&pause_, &QTimer::timeout, this, &CodecRulesDialog::check);
    resize(880, 480);
    showRules(0);
}

QLayout* CodecRulesDialog::makeList() {
    list_ = new Table(tr("Codec rules"), {0}, this);
    list_->setModel(patterns_);
    list_->setHeaderHidden(true);
    list_->setEditTriggers(QAbstractItemView::NoEditTriggers);
    list_->setEmptyText(tr("There are no rules, so the codecs of all values are detected automatically."));
    connect(list_->selectionModel(), &QItemSelectionModel::currentChanged, this, &CodecRulesDialog::fillForm);

    auto* grid = new QGridLayout;
    grid->setSpacing(8);
    grid->addWidget(list_, 0, 0, 1, 2);
    const auto addButton = [&](const QString& text, const char* name, auto action) {
        auto* button = new QPushButton(text, this);
        button->setObjectName(QLatin1String(name));
        button->setAutoDefault(false);
        connect(button, &QPushButton::clicked, this, action);
        const int index = grid->count() - 1;
        grid->addWidget(button, 1 + index / 2, index % 2);
        return button;
    };

    const auto moveBy = [this](int step) {
        const int target = row() + step;
        std::swap(rules_[std::size_t(row())], rules_[std::size_t(target)]);
        showRules(target);
    };

    addButton(tr("&Add rule"), "addRule", [this] {
        rules_.push_back({QStringLiteral("/")});
        showRules(int(rules_.size()) - 1);
        pattern_->setFocus();
    });
    remove_ = addButton(tr("&Remove rule"), "removeRule", [this] {
        rules_.erase(rules_.begin() + row());
        showRules(row());
    });
    up_ = addButton(tr("Move &up"), "moveUp", [moveBy] { moveBy(-1); });
    down_ = addButton(tr("Move &down"), "moveDown", [moveBy] { moveBy(1); });
    return grid;
}

QWidget* CodecRulesDialog::makeForm() {
    form_ = new QWidget(this);
    auto* form = new QFormLayout(form_);
    form->setContentsMargins(0, 0, 0, 0);
    const auto addField = [form](const QString& label, QWidget* field, const QString& name) {
        field->setObjectName(name);
        field->setAccessibleName(withoutItsKey(label));
        form->addRow(label, field);
    };

    pattern_ = new QLineEdit(form_);
    pattern_->setFont(fixedFont());
    addField(tr("&Path pattern"), pattern_, QStringLiteral("pattern"));
    connect(pattern_, &QLineEdit::textChanged, this, &CodecRulesDialog::readForm);

    for (const zk::codecs::Layer layer : zk::codecs::kLayers) {
        QComboBox* box = codecs_[std::size_t(layer)] = new QComboBox(form_);
        box->addItem(tr("detect automatically"), QString(kDetectCodec));
        box->addItem(nameOf(nullptr), QString(kNoCodec));
        for (const zk::codecs::Codec& codec : zk::codecs::allCodecs())
            if (codec.layer == layer) box->addItem(nameOf(&codec), fromUtf8(codec.id));
        addField(labelOf(layer), box, keyOfLayer(layer));
        connect(box, &QComboBox::currentIndexChanged, this, &CodecRulesDialog::readForm);
    }

    files_ = addPathList(*form, tr(".proto &files"), false);
    directories_ = addPathList(*form, tr("&Import directories"), true);
    type_ = new QComboBox(form_);
    type_->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    addField(tr("Message &type"), type_, QStringLiteral("messageType"));
    connect(type_, &QComboBox::currentIndexChanged, this, &CodecRulesDialog::readForm);
    schemaFields_.insert(schemaFields_.end(), {type_, form->labelForField(type_)});
    return form_;
}

QPlainTextEdit* CodecRulesDialog::addPathList(QFormLayout& form, const QString& label, bool ofDirectories) {
    const QString name = withoutItsKey(label);
    auto* field = new QWidget(form_);
    auto* edit = new QPlainTextEdit(field);
    edit->setObjectName(ofDirectories ? QStringLiteral("importDirectories") : QStringLiteral("protoFiles"));
    edit->setAccessibleName(name);
    edit->setPlaceholderText(tr("One path per line"));
    edit->setFont(fixedFont());
    edit->setTabChangesFocus(true);
    edit->setFixedHeight(edit->fontMetrics().lineSpacing() * 3 + 20);
    connect(edit, &QPlainTextEdit::textChanged, this, &CodecRulesDialog::readForm);

    auto* browse =
        makeIconButton(QStringLiteral("folder"),
                       ofDirectories ? tr("Add an import directory") : tr("Add .proto files"), field);
    connect(browse, &QToolButton::clicked, this, [this, edit, name, ofDirectories] {
        const FileRequest request = ofDirectories
                                        ? FileRequest{FileRequest::Kind::Directory, name}
                                        : FileRequest{FileRequest::Kind::Files, name,
                                                      tr("Protobuf schemas (*.proto);;All files (*)")};
        chooseFiles(*this, request,
                    [edit](const QString& path) { edit->appendPlainText(QDir::toNativeSeparators(path)); });
    });

    auto* line = makeInnerRow(field, 4);
    line->addWidget(edit, 1);
    line->addWidget(browse, 0, Qt::AlignTop);
    auto* title = new QLabel(label, form_);
    title->setBuddy(edit);
    form.addRow(title, field);
    schemaFields_.insert(schemaFields_.end(), {title, field});
    return edit;
}

int CodecRulesDialog::row() const {
    return list_->currentIndex().row();
}

void CodecRulesDialog::showRuleFor(const std::string& path, const zk::codecs::Chain& codecs) {
    for (std::size_t index = 0; index < rules_.size(); ++index)
        if (zk::codecs::matchesPattern(rules_[index].pattern.toStdString(), path))
            return showRules(int(index));
    CodecRule& rule = rules_.emplace_back();
    rule.pattern = fromUtf8(patternOf(path));
    if (codecs.format != nullptr) rule.codecs.back() = fromUtf8(codecs.format->id);
    // A rule for a protobuf message is nearly always added in order to give it a schema.
    if (rule.codecs.back() == QLatin1String("protobuf-raw")) rule.codecs.back() = QStringLiteral("protobuf");
    showRules(int(rules_.size()) - 1);
    pattern_->setFocus();
}

void CodecRulesDialog::showRules(int selected) {
    QStringList patterns;
    for (const CodecRule& rule : rules_)
        patterns += rule.pattern;
    patterns_->setStringList(patterns);
    list_->setCurrentIndex(patterns_->index(std::min(selected, int(rules_.size()) - 1)));
    if (rules_.empty()) fillForm();
}

void CodecRulesDialog::fillForm() {
    const QScopedValueRollback filling(isFilling_, true);
    const bool hasRule = row() >= 0 && row() < int(rules_.size());
    const CodecRule rule = hasRule ? rules_[std::size_t(row())] : CodecRule();

    pattern_->setText(rule.pattern);
    for (std::size_t layer = 0; layer < codecs_.size(); ++layer)
        codecs_[layer]->setCurrentIndex(codecs_[layer]->findData(rule.codecs[layer]));
    files_->setPlainText(rule.protoFiles.join(u'\n'));
    directories_->setPlainText(rule.importDirectories.join(u'\n'));
    type_->clear();
    if (!rule.messageType.isEmpty()) type_->addItem(rule.messageType);

    form_->setEnabled(hasRule);
    for (QWidget* field : schemaFields_)
        field->setEnabled(rule.needsSchema());
    remove_->setEnabled(hasRule);
    up_->setEnabled(row() > 0);
    down_->setEnabled(hasRule && row() + 1 < int(rules_.size()));

    ++generation_;
    showProblem({});
    pause_.start();
}

void CodecRulesDialog::readForm() {
    if (isFilling_ || row() < 0) return;

    CodecRule& rule = rules_[std::size_t(row())];
    rule.pattern = pattern_->text().trimmed();
    for (std::size_t layer = 0; layer < codecs_.size(); ++layer)
        if (codecs_[layer]->currentIndex() >= 0)
            rule.codecs[layer] = codecs_[layer]->currentData().toString();
    rule.protoFiles = pathLinesOf(*files_);
    rule.importDirectories = pathLinesOf(*directories_);
    rule.messageType = type_->currentText();

    patterns_->setData(list_->currentIndex(), rule.pattern);
    for (QWidget* field : schemaFields_)
        field->setEnabled(rule.needsSchema());
    ++generation_;
    pause_.start();
}

void CodecRulesDialog::check() {
    if (row() < 0) return;
    loadRules({rules_[std::size_t(row())]}, this, [this, mine = generation_](const auto& results) {
        if (mine != generation_) return;

        const LoadedRule& loaded = results.front();
        const QStringList& types = loaded.messageTypes;
        if (!types.isEmpty()) {
            const QScopedValueRollback filling(isFilling_, true);
            type_->clear();
            type_->addItems(types);
            type_->setCurrentIndex(int(types.indexOf(loaded.rule.messageType)));
        }

        if (types.size() == 1 && type_->currentIndex() < 0) return type_->setCurrentIndex(0);
        showProblem(loaded.problem);
    });
}

void CodecRulesDialog::showProblem(const QString& problem) {
    problem_->setText(problem);
    problem_->setVisible(!problem.isEmpty());
}

void CodecRulesDialog::accept() {
    loadRules(rules_, this, [this, mine = generation_](const std::vector<LoadedRule>& results) {
        if (mine != generation_) return;

        // An unchanged rule may be broken for now, for example because its files are on another drive.
        for (std::size_t index = 0; index < results.size(); ++index)
            if (!results[index].problem.isEmpty() && std::ranges::count(saved_.all(), rules_[index]) == 0) {
                list_->setCurrentIndex(patterns_->index(int(index)));
                return showProblem(results[index].problem);
            }

        pause_.stop();
        if (const auto stored = saved_.save(rules_); stored)
            QDialog::accept();
        else
            showProblem(errorText(stored));
    });
}

} // namespace viv
