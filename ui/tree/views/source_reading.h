// Reads the source of an export or a download. The progress, errors and questions appear in the tree.
// GUI thread only.
#pragma once

#include "ui/bridge/subtree_reader.h"

#include <QPointer>

namespace viv {

class NodeTree;

// Describes what to read.
struct SourceRequest {
    enum class Acls {

        Preferred, // If some ACLs are hidden, the user may choose to read only the values.
        Ignored,
    };
    QPointer<Session> session;
    std::vector<std::string> roots;
    Acls acls = Acls::Preferred;
    bool omitsCounters = false; // If true, the result records no sequence counters.
};
using SourceReceiver = std::function<void(const std::shared_ptr<const SubtreeContents>& branch)>;

// Reads the subtrees, and passes them to `then`. If some znodes cannot be read, it first lists them and asks
// the user. `then` is not called after an error or a cancellation.
void readSource(NodeTree& front, const SourceRequest& request, const SourceReceiver& then);

} // namespace viv
