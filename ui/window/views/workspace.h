// Workspace is the interface between the window and a page that fills it. GUI thread only.
#pragma once

#include <QWidget>

namespace viv {

class Workspace {
  public:
    // The meaning of these commands depends on the workspace.
    enum class Request { Find, Search, Refresh, Close, ShowConnection };

    virtual ~Workspace() = default;

    // Returns the widget that fills the window.
    virtual QWidget& content() = 0;
    // Returns the widget that the toolbar shows while this workspace is current, or null.
    virtual QWidget* toolBar() { return nullptr; }
    // Returns false if the workspace is unrelated to the current connection. The window's title and status
    // line then omit that connection.
    virtual bool usesCurrentConnection() const { return true; }
    // Creates the parts that are otherwise created on first use, if their commands must always be listed.
    virtual void createPages() {}
    // Performs a request. If the function returns false, the window passes the request to its first
    // workspace.
    virtual bool perform(Request /*request*/) { return false; }
    // Returns the widget that F1 explains. `focus` may be null.
    virtual const QWidget* helpSubject(const QWidget* focus) { return focus; }
};

} // namespace viv
