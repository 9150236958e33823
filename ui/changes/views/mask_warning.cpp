#include "ui/changes/views/mask_warning.h"

#include "summary/secrets.h"
#include "ui/bridge/background_task.h"
#include "ui/bridge/session.h"
#include "ui/changes/views/write_confirmation.h"
#include "values/validity.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QMimeData>
#include <QPointer>
#include <QWidget>

namespace viv {
namespace {

struct MaskWarning {
    Q_DECLARE_TR_FUNCTIONS(MaskWarning)
};

// Returns the clipboard's text if the console has put it there. Reading another program's text can block.
std::string ownClipboardText() {
    const QClipboard& clipboard = *QGuiApplication::clipboard();
    const QMimeData* const data = clipboard.mimeData();
    if (data == nullptr) return {};

    // Some platforms do not report the owner. Qt wraps the data of other programs in a subclass.
    const bool isOwn = clipboard.ownsClipboard() || data->metaObject() == &QMimeData::staticMetaObject;
    return isOwn ? data->text().toStdString() : std::string();
}

} // namespace

void confirmIfMasked(QWidget& parent, Session& session, const std::string& path, std::string_view text,
                     const std::function<void()>& write, const std::string& before) {
    if (text.find(zk::summary::kMask) == std::string_view::npos) return write();

    const auto ask = [&parent, open = QPointer(&session), path, write](std::optional<std::size_t> line) {
        if (!open) return;
        if (!line) return write();

        const QString warning =
            MaskWarning::tr("Line %1 contains the mask *** in place of a secret. Applications would read "
                            "these three asterisks.\n\nIf you copied this text from a masked value, click "
                            "“Reveal secrets” there and copy it again.")
                .arg(*line);
        openWriteWarning(parent, *open, path, warning, MaskWarning::tr("Use *** as the secret"), write);
    };
    BackgroundTask::run(
        text.size(), &parent,
        [before, after = std::string(text)] { return zk::values::firstNewMask(before, after); }, ask);
}

void reportMaskedCopies(QObject& receiver, const std::function<void(const QString&)>& report) {
    QObject::connect(QGuiApplication::clipboard(), &QClipboard::dataChanged, &receiver, [&receiver, report] {
        const std::string text = ownClipboardText();
        const auto isMasked = [text] {
            const bool hasMaskedCell = (text + '\t').find("\t***\t") != std::string::npos;
            return hasMaskedCell || zk::summary::firstMaskedLine(text).has_value();
        };
        BackgroundTask::run(text.size(), &receiver, isMasked, [report](bool masked) {
            if (masked) report(MaskWarning::tr("The copied text has *** in place of its secrets."));
        });
    });
}

} // namespace viv
