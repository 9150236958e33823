// CodecRulesDialog edits the list of codec rules. It checks the selected rule in the background as the user
// types, and saves only if every new or changed rule is valid. GUI thread only.
#pragma once

#include <QDialog>

#include "ui/value/models/codec_rules.h"

class QComboBox;
class QFormLayout;
class QLabel;
class QLineEdit;
class QPlainTextEdit;
class QPushButton;
class QStringListModel;

namespace viv {

class Table;

class CodecRulesDialog : public QDialog {
    Q_OBJECT

  public:
    // The dialog deletes itself when it closes.
    CodecRulesDialog(CodecRules& rules, QWidget* parent);

    // Selects the rule that matches the path. If there is none, it adds one with these codecs.
    void showRuleFor(const std::string& path, const zk::codecs::Chain& codecs);
    // Checks and saves the rules. The dialog closes when that has succeeded.
    void accept() override;

    // Returns the label of a layer, with its mnemonic.
    static QString labelOf(zk::codecs::Layer layer);
    // Returns the name of a codec in a list of choices. Null stands for no codec.
    static QString nameOf(const zk::codecs::Codec* codec);

  private:
    QLayout* makeList();
    QWidget* makeForm();
    QPlainTextEdit* addPathList(QFormLayout& form, const QString& label, bool ofDirectories);
    int row() const;
    void showRules(int selected);
    void fillForm();
    void readForm();
    void check();
    void showProblem(const QString& problem);

    CodecRules& saved_;
    std::vector<CodecRule> rules_;
    QStringListModel* patterns_;
    Table* list_ = nullptr;
    QPushButton *remove_ = nullptr, *up_ = nullptr, *down_ = nullptr;
    QWidget* form_ = nullptr;
    QLineEdit* pattern_ = nullptr;
    std::array<QComboBox*, zk::codecs::kLayers.size()> codecs_{};
    QPlainTextEdit *files_ = nullptr, *directories_ = nullptr;
    QComboBox* type_ = nullptr;
    std::vector<QWidget*> schemaFields_; // These fields are enabled only if the format needs a schema.
    QLabel* problem_;
    QTimer pause_; // Delays check() while the user types.
    bool isFilling_ = false;
    int generation_ = 0; // Counts changes, so that the results of earlier checks are ignored.
};

} // namespace viv
