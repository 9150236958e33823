// AclModel holds the entries of an ACL: a scheme, an id, and a checkable column for each permission. Editing
// the model writes nothing to the server.
#pragma once

#include "jute/client_records.h"
#include "ui/common/models/table_model.h"

#include <optional>
#include <vector>

namespace zk::client {
struct Options;
}

namespace viv {

class AclModel : public TableModel {
    Q_OBJECT

  public:
    enum Column { Scheme, Id, Create, Delete, Read, Write, Admin, ColumnCount };

    explicit AclModel(QObject* parent = nullptr) : TableModel(ColumnCount, parent) {}

    void setAcl(std::vector<zk::jute::Acl> acl);
    const std::vector<zk::jute::Acl>& acl() const { return acl_; }
    void add(const zk::jute::Acl& entry);
    void remove(int row);
    // Sets whether a view may start editing a cell. It is off by default.
    void setEditable(bool editable) { editable_ = editable; }

    QVariant data(const QModelIndex& index, int role) const override;
    Qt::ItemFlags flags(const QModelIndex& index) const override;
    bool setData(const QModelIndex& index, const QVariant& value, int role) override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

  private:
    int countRows() const override { return int(acl_.size()); }

    std::vector<zk::jute::Acl> acl_;
    bool editable_ = false;
};

// "cdrwa", as ZooKeeper's shell prints them.
QString permissionLetters(std::int32_t permissions);
// "world:anyone r, ip:10.0.0.1 cdrwa"
QString aclText(const std::vector<zk::jute::Acl>& acl);
// The same with an entry a line, to be compared and merged; and back.
std::string aclLines(const std::vector<zk::jute::Acl>& acl);
std::vector<zk::jute::Acl> aclOfLines(const std::string& lines);
// "create, delete"; "nothing".
QString permissionWords(std::int32_t permissions);

// Usual ACLs, each with what it means.
struct AclPreset {
    QString name;
    std::vector<zk::jute::Acl> acl;
};
// Returns the presets for a connection with these identities; see ownIdentities(). A preset grants exactly
// the identities in its name, and never an earlier password of a user.
std::vector<AclPreset> aclPresets(const std::vector<zk::jute::Id>& identities);
// A scheme that the ACL editor offers.
struct AclScheme {
    QString name, description;
    QString idHint; // Describes the form of an id, in a few words.
};
std::vector<AclScheme> aclSchemes();
// Returns the ACL with each plain password in a digest id replaced by its hash.
std::vector<zk::jute::Acl> withHashedPasswords(std::vector<zk::jute::Acl> acl);
// Why an entry cannot be right; empty where it can. The server has the last word.
QString aclFault(const zk::jute::Acl& entry);
// Returns why `acl` cannot be written as it is shown, or an empty string. The ids in `stored`, which is the
// ACL on the server, are valid unless the server has hidden their password hashes.
QString aclFault(const std::vector<zk::jute::Acl>& acl, const std::vector<zk::jute::Acl>& stored);

// Who a connection is to the server: what it says itself, and the digests that were given to it.
std::vector<zk::jute::Id> identitiesOf(const std::vector<zk::jute::ClientInfo>& told,
                                       const zk::client::Options& options);
// What somebody with these identities may do by this ACL: kPerm... bits. A digest whose hash the server hides
// counts by its user's name.
std::int32_t permissionsOf(const std::vector<zk::jute::Acl>& acl,
                           const std::vector<zk::jute::Id>& identities);
// An identity that names the user in an ACL entry. The label distinguishes the passwords of one user.
struct OwnIdentity {
    zk::jute::Id id;
    QString label;
};
// Returns the SASL, digest and certificate identities, latest first. `identities` must list the digests in
// the order in which they were entered. The result is empty if the connection has not authenticated.
std::vector<OwnIdentity> ownIdentities(const std::vector<zk::jute::Id>& identities);
// Returns an error message if the server would expand an "auth" entry of `acl` to several passwords of one
// user, and an empty string otherwise.
QString authEntryFault(const std::vector<zk::jute::Acl>& acl, const std::vector<zk::jute::Id>& identities);

} // namespace viv
