#include "ui/znode/views/version_restore.h"

#include "ui/changes/models/review_requests.h"
#include "ui/changes/views/review_dialog.h"

namespace viv {

void reviewVersionRestore(Session& session, const std::string& path, const KnownVersion& wanted,
                          const KnownVersion& current, QWidget& parent) {
    const plan::Wanted write{.path = path,
                             .value = *wanted.value,
                             .origin = current.znode,
                             .expected = plan::Versions{current.znode.czxid, current.number}};

    ReviewRequest request =
        writingRequest(Review::Kind::Restore, {path}, Review::tr("version %1").arg(wanted.number));
    request.isSimple = true;
    request.produce = producerOf({std::make_shared<const plan::WantedZnodes>(1, write)});
    (new ReviewDialog(std::make_unique<Review>(session, std::move(request)), &parent))->open();
}

} // namespace viv
