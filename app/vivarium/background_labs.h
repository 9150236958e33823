// BackgroundLabs: labs that go on when the window closes. Each is closed here and hosted by a process of its
// own, `viv ensemble up --detach`, on the same directory and ports; the next window finds it there.
#pragma once

#include <QObject>
#include <QStringList>

#include <functional>
#include <memory>
#include <vector>

class QSettings;
class QWidget;

namespace viv {

class OpenLab;

class BackgroundLabs : public QObject {
    Q_OBJECT

  public:
    // `viv`: that program; empty: it is not here, and nothing can go on.
    BackgroundLabs(QString viv, QSettings& file);

    // What is to become of these; `then` follows unless the window is to stay.
    void ask(const std::vector<OpenLab*>& running, QWidget* window, std::function<void(bool runOn)> then);
    // Moves those of `labs` into the background that the user selected in ask(), and ignores the others.
    // `done` is told what went wrong, or nothing. Those that could not go on are closed, and here.
    void host(const std::vector<OpenLab*>& labs, std::function<void(const QString& problem)> done);

    // Ends the process that hosts it, and opens it here.
    void takeBack(OpenLab& lab, std::function<void(const QString& problem)> done);

    // For the next start: those that run on when this window has closed.
    void remember(const std::vector<std::unique_ptr<OpenLab>>& open);
    // The places of those that were left; they are told once.
    QStringList takeLeft();

  private:
    // `viv ensemble VERB... --dir` of this lab.
    void run(const QStringList& verb, const OpenLab& lab, std::function<void(const QString& problem)> done);

    const QString viv_;
    QSettings& file_;
    QStringList selected_; // The places of the labs that the user wants to keep running.
    QStringList hosted_;   // since it was asked for, by their places
};

} // namespace viv
