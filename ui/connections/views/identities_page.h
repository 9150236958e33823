// IdentitiesPage: the digest identities of a connection, as rows of a user and a password. The last one may
// be removed, too.
#pragma once

#include "ui/connections/models/secrets.h"

#include <QWidget>

#include <vector>

class QLineEdit;
class QToolButton;
class QVBoxLayout;

namespace viv {

class IdentitiesPage : public QWidget {
    Q_OBJECT

  public:
    static constexpr std::size_t kAtMost = 16;

    explicit IdentitiesPage(QWidget* parent = nullptr);

    void show(const QStringList& users, const Secrets& secrets);
    QStringList users() const;
    void into(Secrets& secrets) const;
    // What is wrong with them; empty: nothing.
    QString problem() const;
    // The first field that waits for something.
    QWidget* firstEmpty() const;
    // Whether passwords would cross a network readably.
    void setInClear(bool inClear);

  Q_SIGNALS:
    void changed();

  private:
    struct Row {
        QWidget* whole;
        QLineEdit *user, *password;
    };
    void add(const QString& user, const QString& password);
    void remove(const QWidget* whole);

    std::vector<Row> rows_;
    QVBoxLayout* column_;
    QToolButton* add_;
    QWidget *hint_, *clear_;
};

} // namespace viv
