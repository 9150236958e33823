// Manual: the pages of resources/help for the help window. index.md is the first page and defines the order
// and groups of the others. A page that index.md does not link to is not part of the manual.
#pragma once

#include <QString>
#include <QStringList>

#include <vector>

namespace viv {

struct ManualPage {
    QString file;         // The name that links use, such as "browse.md".
    QString title, group; // Taken from index.md.
    QString text;         // Markdown
    // The anchors of the English page's headings below its title. A translation has its headings in the same
    // order.
    QStringList englishAnchors;
};

class Manual {
  public:
    // `folder` contains index.md. Pages that are listed there but do not exist are skipped. A page in
    // `translated` overrides the page of the same name in `folder`.
    explicit Manual(const QString& folder, const QString& translated = {});

    // Replaces the table at the end of a page with one that is generated at run time.
    void replaceTable(const QString& file, const QString& table);
    const std::vector<ManualPage>& pages() const { return pages_; }
    // Returns null if there is no such page.
    const ManualPage* page(const QString& file) const;
    // Returns the indexes of the pages that contain every word, ignoring case. An empty query matches all
    // pages. Pages with one of the words in their title come first.
    std::vector<std::size_t> search(const QString& words) const;

  private:
    std::vector<ManualPage> pages_;
};

// Returns a heading's link anchor, as on GitHub: "In the console" becomes in-the-console.
QString anchorOf(const QString& heading);

} // namespace viv
