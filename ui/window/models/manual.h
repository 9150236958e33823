// Manual: the pages of resources/help as the window shows them. Their order and groups are those of index.md,
// which is a page itself; a page that index.md does not link to is not part of the manual.
#pragma once

#include <QString>
#include <QStringList>

#include <vector>

namespace viv {

struct ManualPage {
    QString file;         // "tree.md": what links call it
    QString title, group; // as index.md has them
    QString text;         // Markdown
};

class Manual {
  public:
    // The folder that holds index.md. Pages that index.md names and that are not there are left out.
    // `translated`: a folder whose pages go before those of the same name; it need not have all of them.
    explicit Manual(const QString& folder, const QString& translated = {});

    // At the end, in a group of its own: a page that is made while the program runs.
    void add(ManualPage page) { pages_.push_back(std::move(page)); }
    const std::vector<ManualPage>& pages() const { return pages_; }
    // Null: there is no such page.
    const ManualPage* page(const QString& file) const;
    // The places in pages() of those that hold every word, in any case; all of them where there is no word.
    // Those with a word in their title come first.
    std::vector<std::size_t> search(const QString& words) const;

  private:
    std::vector<ManualPage> pages_;
};

// What a link behind # calls a heading: "In the console" is in-the-console, as on GitHub.
QString anchorOf(const QString& heading);

} // namespace viv
