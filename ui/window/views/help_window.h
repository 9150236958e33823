// HelpWindow: a non-modal window for the manual, with a list of pages, a full-text search, and a page view
// with Back and Forward buttons.
#pragma once

#include "ui/window/models/manual.h"

#include <QDialog>
#include <QTextBrowser>

#include <span>

class QLineEdit;
class QListWidget;

namespace viv {

// Shows one page in the theme's colours. Links to other sites open in the system's browser.
class ManualView : public QTextBrowser {
    Q_OBJECT

  public:
    explicit ManualView(const Manual& manual, QWidget* parent = nullptr);

    // Returns the current page, or null if none is open yet.
    const ManualPage* page() const { return manual_.page(shown_.fileName()); }
    void openPage(const QString& file);
    // Highlights the words in this page and in the pages that are opened later.
    void mark(const QString& words);
    // Goes to the next highlighted word, wrapping around at the end of the page.
    void goToNextMark();

  Q_SIGNALS:
    void pageChanged(); // Another page was opened.

  protected:
    QVariant loadResource(int type, const QUrl& name) override;
    void changeEvent(QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

  private:
    void finishLoading(const QUrl& address);
    void applyTheme();
    void fitImages();
    void goToHeading(const QString& anchor);

    const Manual& manual_;
    QUrl shown_;
    QStringList words_;
};

// Assigns a section of the manual, such as "shell.md#scripts", to a class of widgets.
struct HelpTopic {
    const char *className, *link;
};

class HelpWindow : public QDialog {
    Q_OBJECT

  public:
    HelpWindow(Manual manual, QWidget* parent);

    // Opens the page and raises the window. `file` may end with an English anchor, which works in every
    // language.
    void showPage(const QString& file);

    ManualView& view() { return *view_; }
    QListWidget& list() { return *list_; }
    QLineEdit& line() { return *line_; }

    // Returns all sections that F1 can open.
    static std::span<const HelpTopic> topics();
    // Returns the link for the widget or its nearest ancestor that has a topic, or else an empty string.
    static QString pageAbout(const QWidget* widget);

  private:
    QWidget* makeSidebar();
    QWidget* makeMain();
    void showList();
    void followPage();
    void findNext();

    const Manual manual_;
    QLineEdit* line_;
    QListWidget* list_;
    ManualView* view_;
};

} // namespace viv
