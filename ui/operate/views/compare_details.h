// CompareDetails shows the values and the ACLs of one difference side by side, with the changed lines marked.
// It reads both znodes when they are selected, so it shows their current state. GUI thread only.
#pragma once

#include <QWidget>

#include "ui/bridge/compare.h"
#include "ui/value/models/compare_text.h"

class QGridLayout;
class QLabel;
class QToolButton;

namespace viv {

class CodeEditor;

// Makes each of the two editors follow the other's vertical scrolling.
void scrollEditorsTogether(const CodeEditor& left, const CodeEditor& right);
// Shows one side of a comparison, with its secrets masked and its differences from `other` marked.
void showAlignedText(CodeEditor& editor, const AlignedText& aligned, const AlignedText& other,
                     WhichSide side);

class CompareDetails : public QWidget {
    Q_OBJECT

  public:
    // `choices` selects the codecs, and may be null.
    explicit CompareDetails(const ViewChoices* choices, QWidget* parent = nullptr);

    // Reads and shows both znodes of a difference that this comparison found.
    void showDifference(ComparisonJob& comparison, const Difference& difference);
    void clear();

  Q_SIGNALS:
    void znodeRequested(viv::Session* session, const std::string& path);

  private:
    struct Pane {
        QLabel *title = nullptr, *summary = nullptr;
        QToolButton* open = nullptr;
        CodeEditor *value = nullptr, *acl = nullptr;
    };

    void makePane(WhichSide side, QGridLayout& grid);
    void read();
    void display(const PerSide<ComparedZnode>& znodes);
    void showProblem(const QString& problem);

    const ViewChoices* choices_;
    PerSide<Pane> panes_;
    QLabel* problem_;
    QPointer<ComparisonJob> comparison_; // Null if nothing is selected.
    PerSide<std::string> paths_;
    QTimer readTimer_;   // Delays the reading while the user moves quickly through the list.
    int generation_ = 0; // Identifies the current selection, so that late replies are ignored.
};

} // namespace viv
