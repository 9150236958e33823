// VersionsModel lists the versions of one znode, newest first. GUI thread only, except for the free
// functions.
#pragma once

#include "inspect/versions.h"
#include "ui/common/models/table_model.h"
#include "ui/value/models/value_display.h"

namespace viv {

class VersionsModel : public TableModel {
    Q_OBJECT

  public:
    enum Column { Time, What, Author, Number, ColumnCount };

    explicit VersionsModel(QObject* parent = nullptr) : TableModel(ColumnCount, parent) {}

    // The directory may be null only if there are no versions.
    void setVersions(std::shared_ptr<const zk::inspect::DataDirectory> directory,
                     zk::inspect::Versions versions);
    // Returns the version in a row, or null if there is no such row. The next row holds the previous version.
    const zk::inspect::Version* versionAt(int row) const;
    // Returns the row of the version that was current at this zxid, or the last row if all are later.
    int rowAt(zk::Zxid zxid) const;
    // Returns the number of older versions that are not listed.
    std::size_t omitted() const { return versions_.omitted; }

    QVariant data(const QModelIndex& index, int role) const override;

  private:
    int countRows() const override { return int(versions_.list.size()); }
    QStringList titles() const override;
    static QString changeText(const zk::inspect::Version& version);

    std::shared_ptr<const zk::inspect::DataDirectory> directory_;
    zk::inspect::Versions versions_;
};

bool isDeletion(const zk::inspect::Version& version);

// Holds the value before and after a version, or the ACL if the version changed the ACL.
struct VersionTexts {
    QString summary;
    std::optional<DisplayText>
        before; // Empty if there is nothing to compare; `after` is then shown as it is.
    DisplayText after;
    QStringList storageChanges = {}; // See TextChange.
};
// Decodes the values as the editor does, which can take long. `previous` is empty for the oldest version.
VersionTexts versionTextsOf(const std::optional<zk::inspect::Version>& previous,
                            const zk::inspect::Version& version, const std::string& path,
                            const ValueDecoder& decode = decoderFor(nullptr));

// Returns the zxid at which the tree has this version. For a deletion, it returns the last zxid at which the
// subtree was complete, which can be many transactions earlier. It may read the logs.
zk::Result<zk::Zxid> momentOfVersion(const zk::inspect::DataDirectory& directory, const std::string& path,
                                     const zk::inspect::Version& version,
                                     const zk::inspect::OnProgress& progress);

} // namespace viv
