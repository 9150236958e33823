// Language sets the console's language and its date and number formats. The English texts are in the sources.
// Translations are in resources/translations, which the build embeds in the program. GUI thread only.
#pragma once

#include <QLocale>
#include <QString>
#include <QTranslator>

namespace viv {

class Language {
  public:
    Language() = default;
    ~Language();
    Language(const Language&) = delete;
    Language& operator=(const Language&) = delete;

    // Switches to `chosen`, which is "system" or a language name: "en", "zh_CN". Texts that are already on
    // the screen do not change.
    void switchTo(const QString& chosen);
    // Returns the name of the current language.
    const QString& name() const { return name_; }
    // Returns the first supported language in a list of system language tags, such as "zh-Hans-CN". Returns
    // English if none is supported.
    static QString firstSupported(const QStringList& read);

  private:
    const QLocale initialLocale_; // The default locale at construction. The destructor restores it.
    QString name_;
    QTranslator own_, qt_;
};

} // namespace viv
