#include "ui/tree/views/source_reading.h"

#include "subtrees/sequence_counter.h"
#include "ui/bridge/error_text.h"
#include "ui/bridge/text.h"
#include "ui/tree/views/node_tree.h"
#include "ui/tree/views/path_list_dialog.h"
#include "ui/tree/views/tree_bar.h"

namespace viv {
namespace {

bool offersValuesOnly(const SourceRequest& request, const SubtreeContents& branch) {
    return branch.hasHiddenAcls && request.acls == SourceRequest::Acls::Preferred;
}

void askAboutOmissions(NodeTree& front, const SourceRequest& request,
                       const std::shared_ptr<const SubtreeContents>& branch, const SourceReceiver& then) {
    QString text = NodeTree::tr("%Ln znodes of %1 cannot be read completely.", nullptr, int(branch->leftOut))
                       .arg(rootsText(request.roots));
    if (offersValuesOnly(request, *branch))
        text += u'\n' +
                NodeTree::tr("Some ACLs are visible only with the admin permission. You can use the values "
                             "without any ACLs, but the file then does not record how they were protected.");

    auto* dialog = new PathListDialog(NodeTree::tr("Skipped znodes"), text,
                                      PathListDialog::rowsOf(branch->omissions), &front);
    if (offersValuesOnly(request, *branch))
        dialog->addChoice(NodeTree::tr("Use &values only"), "valuesOnly", false, [&front, request, then] {
            readSource(front,
                       {request.session, request.roots, SourceRequest::Acls::Ignored, request.omitsCounters},
                       then);
        });
    if (!branch->znodes.empty())
        dialog->addChoice(NodeTree::tr("&Skip %Ln znodes", nullptr, int(branch->omissions.size())), "skip",
                          true, [branch, then] { then(branch); });
    dialog->open();
}

} // namespace

void readSource(NodeTree& front, const SourceRequest& request, const SourceReceiver& then) {
    if (!request.session) return Q_EMIT front.said(NodeTree::tr("The connection has been closed."));
    const std::string about = request.roots.front();
    auto* bar = front.findChild<TreeBar*>();
    const QPointer<QObject> reading = new QObject(bar);

    const auto stop = [bar, about, reading] {
        delete reading.data();
        bar->end(about);
    };
    const auto finished = [=, &front](SubtreeContents contents, const zk::Result<void>& result) {
        stop();
        if (request.omitsCounters) zk::subtrees::forgetCounters(contents.znodes);
        const auto branch = std::make_shared<const SubtreeContents>(std::move(contents));
        if (!result && !offersValuesOnly(request, *branch)) return Q_EMIT front.said(errorText(result));
        if (branch->leftOut > 0) return askAboutOmissions(front, request, branch, then);
        then(branch);
    };
    readSubtreesOf(request.session, request.roots,
                   {.valuesOnly = request.acls == SourceRequest::Acls::Ignored}, reading, finished,
                   [=](const QString& text) { bar->tell(about, text, stop); });
}

} // namespace viv
