// Reads the source of a copy, move, export or download. The progress, errors and questions appear in the tree
// in which the user started the operation, because the tab of the source may be hidden. GUI thread only.
#pragma once

#include "ui/bridge/subtree_reader.h"

#include <QPointer>

namespace viv {

class NodeTree;

// Describes what to read.
struct SourceRequest {
    enum class Acls {
        Required,  // A move must not lose the ACLs.
        Preferred, // If some ACLs are hidden, the user may choose to read only the values.
        Ignored,
    };
    QPointer<Session> session;
    std::vector<std::string> roots;
    Acls acls = Acls::Preferred;
};
using SourceReceiver = std::function<void(const std::shared_ptr<const SubtreeContents>& branch)>;

// Reads the subtrees, and passes them to `then`. If some znodes cannot be read, it first lists them and asks
// the user. `then` is not called after an error or a cancellation.
void readSource(NodeTree& front, const SourceRequest& request, const SourceReceiver& then);

} // namespace viv
