#include "ui/changes/models/value_check.h"

#include "ui/changes/models/znode_edits.h"
#include "ui/value/models/value_display.h"
#include "values/validity.h"

namespace viv {

zk::plan::ValueCheck valueCheckFor(Session& session) {
    return [decode = contentDecoder(decoderFor(ZnodeEdits::of(session).choices()))](
               const std::string& path, const zk::Buffer* before, const zk::Buffer& after) {
        return zk::values::checkValue(path, before, after, decode);
    };
}

} // namespace viv
