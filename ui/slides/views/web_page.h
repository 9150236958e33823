// WebPage assembles a self-contained HTML page from the files in resources/player and the page's data. The
// page has its texts in every language of the console, and its Content-Security-Policy forbids all requests.
// Use this class on the GUI thread only.
#pragma once

#include "base/result.h"

#include <QByteArray>
#include <QCoreApplication>
#include <QJsonArray>
#include <QJsonObject>
#include <QStringList>
#include <QTranslator>

#include <functional>
#include <memory>
#include <vector>

namespace viv {

class WebPage {
    Q_DECLARE_TR_FUNCTIONS(WebPage)

  public:
    // The version of the format, which the page's `generator` meta element states.
    static constexpr int kVersion = 1;
    enum class Kind { Index, Player };

    WebPage();
    ~WebPage();
    WebPage(const WebPage&) = delete;
    WebPage& operator=(const WebPage&) = delete;

    // Calls `use` once for each language, English first. During each call, tr() returns that language on this
    // thread. The language of the window does not change.
    void inEachLanguage(const std::function<void()>& use) const;
    // Returns the file. `texts` is called in each language. It returns an object that has at least a `title`,
    // and `words` if the page needs more than the common labels.
    QByteArray assemble(Kind kind, const std::function<QJsonObject()>& texts, QJsonObject data = {},
                        const QByteArray& styleSheet = {}) const;

    // Fails if the file is a page of a newer version. If `protectsOthers` is true, any
    // existing file that is not an exported page is an error too.
    static zk::Result<void> checkReplaceable(const QString& file, bool protectsOthers);

  private:
    class Override;

    QStringList codes_;
    std::vector<std::unique_ptr<QTranslator>> catalogues_; // One for each code.
    const std::unique_ptr<Override> override_;
};

} // namespace viv
