#include "ui/slides/views/web_page.h"

#include "ui/bridge/english_plurals.h"
#include "ui/bridge/error_text.h"
#include "ui/common/models/theme.h"

#include <QCryptographicHash>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QHash>
#include <QJsonDocument>
#include <QLocale>
#include <QRegularExpression>
#include <QScopedValueRollback>

#include <utility>

namespace viv {

namespace {

// The catalogue that overrides the window's language on this thread, or null.
thread_local const QTranslator* pageCatalogue = nullptr;

// Browsers hash a script after they have normalised its line ends, so this removes carriage returns.
QByteArray playerResource(const char* name) {
    QFile file(QStringLiteral(":/player/") + QLatin1String(name));
    return file.open(QIODevice::ReadOnly) ? file.readAll().replace("\r", "") : QByteArray();
}

QByteArray themeVariables(const QByteArray& selector, const Theme& theme) {
    const std::pair<const char*, QColor> colours[] = {
        {"ground", theme.ground},      {"raised", theme.raised},   {"line", theme.line},
        {"text", theme.text},          {"quiet", theme.quiet},     {"accent", theme.accent},
        {"on-accent", theme.onAccent}, {"leading", theme.leading}, {"crashed", theme.crashed}};
    QByteArray rule = selector + "{";
    for (const auto& [name, colour] : colours)
        rule += "--" + QByteArray(name) + ":" + colour.name().toLatin1() + ";";
    return rule + "}\n";
}

QByteArray policySource(const QByteArray& content) {
    return "'sha256-" + QCryptographicHash::hash(content, QCryptographicHash::Sha256).toBase64() + "'";
}

// Replaces each {{name}} in one pass, so a value that contains such a placeholder stays as it is.
QByteArray fillPageTemplate(const QHash<QByteArray, QByteArray>& values) {
    const QByteArray source = playerResource("page.html");
    QByteArray page;
    qsizetype done = 0;
    for (qsizetype open = source.indexOf("{{"); open >= 0; open = source.indexOf("{{", done)) {
        const qsizetype close = source.indexOf("}}", open);
        page += source.mid(done, open - done) + values.value(source.mid(open + 2, close - open - 2));
        done = close + 2;
    }
    return page + source.mid(done);
}

} // namespace

// Installing a translator makes every widget update itself, so this one stays installed and only switches
// its catalogue.
class WebPage::Override : public QTranslator {
  public:
    bool isEmpty() const override { return false; }
    QString translate(const char* context, const char* text, const char* comment, int count) const override {
        if (pageCatalogue == nullptr) return {};
        const QString translated = pageCatalogue->translate(context, text, comment, count);
        return translated.isEmpty() ? QString::fromUtf8(text) : translated;
    }
};

WebPage::WebPage() : override_(std::make_unique<Override>()) {
    const auto load = [this](const QString& code, const QString& file) {
        auto catalogue = std::make_unique<QTranslator>();
        if (!catalogue->load(file) && !codes_.isEmpty()) return;
        codes_ += code;
        catalogues_.push_back(std::move(catalogue));
    };
    installEnglishPlurals(); // This registers their resource.
    load(QStringLiteral("en"), QStringLiteral(":/plurals/en.qm"));
    const QString prefix = QStringLiteral("vivarium_");
    for (const QFileInfo& file :
         QDir(QStringLiteral(":/translations")).entryInfoList({prefix + QLatin1String("*.qm")}))
        load(file.baseName().sliced(prefix.size()), file.filePath());
    QCoreApplication::installTranslator(override_.get());
}

WebPage::~WebPage() {
    QCoreApplication::removeTranslator(override_.get());
}

void WebPage::inEachLanguage(const std::function<void()>& use) const {
    for (const auto& catalogue : catalogues_) {
        const QScopedValueRollback<const QTranslator*> language(pageCatalogue, catalogue.get());
        use();
    }
}

QByteArray WebPage::assemble(Kind kind, const std::function<QJsonObject()>& texts, QJsonObject data,
                             const QByteArray& styleSheet) const {
    QJsonArray languages;
    QStringList noScript;
    inEachLanguage([&] {
        QJsonObject language = texts(), words = language.value(QStringLiteral("words")).toObject();
        words[QStringLiteral("index")] = tr("All lessons");
        words[QStringLiteral("language")] = tr("Language");
        words[QStringLiteral("theme")] = tr("Switch between the light and dark themes");
        language[QStringLiteral("words")] = words;

        const QString code = codes_[languages.size()];
        language[QStringLiteral("code")] = code;
        language[QStringLiteral("name")] =
            languages.isEmpty() ? QStringLiteral("English") : QLocale(code).nativeLanguageName();
        languages.append(language);
        noScript += tr("This page needs JavaScript. Open it in a web browser, not in a file preview.");
    });
    data[QStringLiteral("languages")] = languages;

    const QString title = languages.first().toObject().value(QStringLiteral("title")).toString();
    const bool isIndex = kind == Kind::Index;
    const QByteArray style = themeVariables(":root", lightTheme()) +
                             themeVariables("[data-theme=dark]", darkTheme()) + playerResource("page.css") +
                             styleSheet;
    const QByteArray script =
        playerResource("page.js") +
        (isIndex ? playerResource("index.js") : playerResource("diagram.js") + playerResource("player.js"));

    return fillPageTemplate({
        {"generator", "Vivarium page " + QByteArray::number(kVersion)},
        {"policy", "default-src 'none'; base-uri 'none'; form-action 'none'; img-src data:; style-src " +
                       policySource(style) + "; script-src " + policySource(script)},
        {"title", title.toHtmlEscaped().toUtf8()},
        {"noscript", noScript.join(QLatin1Char(' ')).toHtmlEscaped().toUtf8()},
        {"style", style},
        {"body", playerResource(isIndex ? "index.html" : "player.html")},
        // The escape prevents a text from closing the script element.
        {"data", QJsonDocument(data).toJson(QJsonDocument::Compact).replace('<', "\\u003c")},
        {"script", script},
    });
}

zk::Result<void> WebPage::checkReplaceable(const QString& file, bool protectsOthers) {
    static const QRegularExpression kGenerator(
        QStringLiteral("<meta name=\"generator\" content=\"Vivarium page (\\d{1,9})\">"));
    const QFileInfo info(file);
    if (!info.exists() && !info.isSymLink()) return {};

    QFile existing(file);
    const QByteArray head =
        info.isFile() && existing.open(QIODevice::ReadOnly) ? existing.read(512) : QByteArray();
    const int version = kGenerator.match(QString::fromLatin1(head)).captured(1).toInt();

    const QString name = QDir::toNativeSeparators(file);
    if (version > kVersion)
        return translatedError(
            tr("Cannot replace %1 because a newer version of Vivarium exported it. Choose another "
               "location.")
                .arg(name));
    if (version == 0 && protectsOthers)
        return translatedError(
            tr("Cannot replace %1 because it is not a page of an exported course. Move it, or choose "
               "another directory.")
                .arg(name));
    return {};
}

} // namespace viv
