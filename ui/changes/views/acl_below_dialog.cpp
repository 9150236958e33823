#include "ui/changes/views/acl_below_dialog.h"

#include "ui/bridge/shell_script.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/journal.h"
#include "ui/value/models/acl_model.h"

namespace viv {
namespace {

BulkAct actFor(Session& session, const std::string& path, const std::vector<zk::jute::Acl>& acl) {
    BulkAct act;
    act.heading = fromUtf8(path);
    act.title = AclBelowDialog::tr("Apply this ACL to %1 and all its descendants?").arg(act.heading);
    act.button = "applyBelow";
    act.buttonText = [](int count) {
        return AclBelowDialog::tr("&Set the ACL of %Ln znodes", nullptr, count);
    };
    act.note = [acl](const Subtree::Survey&) { return AclBelowDialog::tr("New ACL: %1.").arg(aclText(acl)); };
    act.script = [acl](const std::vector<std::string>& roots) { return aclScript(roots, acl); };
    act.memory = [](const Subtree::Survey& survey) {
        return survey.znodes * (sizeof(Image) + sizeof(zk::jute::Acl)) + std::size_t(survey.pathBytes);
    };
    act.budget = Journal::of(session).budget();
    act.operation = Operation{.kind = Operation::Kind::SetAcl, .roots = {path}};
    act.plan = std::make_shared<const Images>(Images{{path, {}, acl, {}}});
    act.act = [acl](const std::shared_ptr<Kept>& kept) { return givingAcl(acl, kept); };
    act.over = [journal = QPointer(&Journal::of(session))](const Subtree& subtree, const auto& kept) {
        const std::size_t count = kept ? kept->images.size() : subtree.done();
        if (journal && count > 0)
            journal->changedAcls(subtree.roots(), count, kept ? std::move(kept->images) : Images());
    };
    return act;
}

} // namespace

AclBelowDialog::AclBelowDialog(Session& session, const std::string& path, std::vector<zk::jute::Acl> acl,
                               QWidget* parent)
    : PreviewDialog(session, {path}, {}, actFor(session, path, acl), parent) {}

} // namespace viv
