// HelpWindow: the manual to read beside the work: its pages in a list, a search through all of them, and the
// page itself with links, back and forward.
#pragma once

#include "ui/window/models/manual.h"

#include <QDialog>
#include <QTextBrowser>

class QLineEdit;
class QListWidget;

namespace viv {

// One page, laid out in the theme's colours. Links to other sites open in the system's browser.
class ManualView : public QTextBrowser {
    Q_OBJECT

  public:
    explicit ManualView(const Manual& manual, QWidget* parent = nullptr);

    // Null: no page is open yet.
    const ManualPage* page() const { return manual_.page(shown_.fileName()); }
    void turnTo(const QString& file);
    // Marked wherever they stand in the page, from now on.
    void mark(const QString& words);
    // Goes to the next place that is marked; behind the last one comes the first.
    void goToNextMark();

  Q_SIGNALS:
    void turned(); // to another page

  protected:
    QVariant loadResource(int type, const QUrl& name) override;
    void changeEvent(QEvent* event) override;

  private:
    void arrive(const QUrl& address);
    void dress();
    void goToHeading(const QString& anchor);

    const Manual& manual_;
    QUrl shown_;
    QStringList words_;
};

class HelpWindow : public QDialog {
    Q_OBJECT

  public:
    HelpWindow(Manual manual, QWidget* parent);

    // In front, with that page.
    void showPage(const QString& file);

    ManualView& view() { return *view_; }
    QListWidget& list() { return *list_; }
    QLineEdit& line() { return *line_; }

    // The page about what the widget is there for.
    static QString pageAbout(const QWidget* widget);

  private:
    QWidget* makeAside();
    QWidget* makeMain();
    void showList();
    void followPage();
    void goOn();

    const Manual manual_;
    QLineEdit* line_;
    QListWidget* list_;
    ManualView* view_;
};

} // namespace viv
