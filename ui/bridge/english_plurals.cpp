#include "ui/bridge/english_plurals.h"

#include <QCoreApplication>
#include <QPointer>
#include <QTranslator>

// A static library must register its resources explicitly, from outside any namespace.
static void registerPluralsResource() {
    Q_INIT_RESOURCE(plurals);
}

namespace viv {

void installEnglishPlurals() {
    static QPointer<QTranslator> plurals;
    if (plurals) return;
    registerPluralsResource();
    plurals = new QTranslator(QCoreApplication::instance());
    if (plurals->load(QStringLiteral(":/plurals/en.qm"))) QCoreApplication::installTranslator(plurals);
}

} // namespace viv
