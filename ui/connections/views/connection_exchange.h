// ConnectionExchange runs the import and the export of saved connections, from the choice of a file to the
// report. It also finds the files of other programs that the start page offers. GUI thread only.
#pragma once

#include "ui/connections/models/connection_file.h"

#include <QObject>

class QWidget;

namespace viv {

class Connector;

class ConnectionExchange : public QObject {
    Q_OBJECT

  public:
    // `window` owns the object and its dialogs. The other arguments must exist while it is used.
    ConnectionExchange(QWidget& window, Connections& saved, QSettings& settings, Connector& connector);

    void askToImport();
    // Reads the file in the background, and then lists its entries in a dialog.
    void importFile(const QString& path);
    // Opens the export dialog with these connections chosen, or with all if `ids` is empty.
    void askToExport(const QStringList& ids = {});

    // Searches the usual files of other programs in the background, and emits offerChanged(). A file is
    // offered if it has a new connection, until the user has imported or declined it.
    void findOffer();
    void acceptOffer();
    void declineOffer();

  Q_SIGNALS:
    // `text` describes the offered file, and is empty if there is none.
    void offerChanged(const QString& text);
    void succeeded(const QString& message);
    void failed(const QString& message);

  private:
    void review(const ConnectionFile& file, const QString& path);
    void write(const std::vector<Connection>& connections, const QString& path);
    void offerFirstOf(QStringList paths);
    void endOfferOf(const QString& path);

    QWidget& window_;
    Connections& saved_;
    QSettings& settings_;
    Connector& connector_;
    QString offered_; // The path of the offered file, or an empty string.
};

} // namespace viv
