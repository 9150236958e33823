// FileField: the path of a file, or of a folder, to type or to choose.
#pragma once

#include <QWidget>

class QLineEdit;

namespace viv {

class FileField : public QWidget {
    Q_OBJECT

  public:
    // `name` for those who do not see it; `placeholder` is what an empty field means. Without a filter a
    // folder is chosen.
    FileField(const QString& name, const QString& placeholder, const QString& filter,
              QWidget* parent = nullptr);

    QString path() const;
    // Returns the path to open: it has forward slashes, and the home directory in place of a leading "~".
    QString expandedPath() const;
    void setPath(const QString& path);

  Q_SIGNALS:
    void changed();

  private:
    QLineEdit* line_;
};

} // namespace viv
