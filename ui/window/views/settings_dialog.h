// SettingsDialog: what can be chosen for the whole program, in groups. A change acts at once; beside each
// choice a button puts its usual value back.
#pragma once

#include <QDialog>

#include "ui/common/models/settings.h"

#include <map>

class QGridLayout;
class QPushButton;
class QToolButton;

namespace viv {

class ViewChoices;

class SettingsDialog : public QDialog {
    Q_OBJECT

  public:
    // If `choices` is not null, a button opens its codec rules.
    SettingsDialog(Settings& settings, ViewChoices* choices, QWidget* parent);

  Q_SIGNALS:
    void shortcutsRequested();

  private:
    void addGroup(const QString& title);
    // The words that a person reads for those of the settings, in their order.
    void addChoice(Choice choice, const QString& label, const QStringList& texts);
    void addSwitch(Choice choice, const QString& label, const QString& text);
    void addNumber(Choice choice, const QString& label, const QString& suffix, const QString& least = {});
    void addFolder(Choice choice, const QString& label, const QString& empty);
    void addRow(Choice choice, const QString& label, QWidget* control, std::function<void()> show);
    void refresh(Choice choice);

    struct Row {
        std::function<void()> show;
        QToolButton* reset = nullptr;
    };
    Settings& settings_;
    QGridLayout* grid_;
    QPushButton* resetAll_ = nullptr;
    std::map<Choice, Row> rows_;
};

} // namespace viv
