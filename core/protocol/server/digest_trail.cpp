#include "server/digest_trail.h"

#include "storage/txn_log.h"

namespace zk::server {

void DigestTrail::record(Zxid zxid, bool matches) {
    if (matches) {
        previous_ = zxid;
        mismatch_.reset();
    } else if (!mismatch_) {
        mismatch_ = zxid;
    }
}

bool DigestTrail::showsLostLog(storage::Disk& disk, const std::string& logDirectory) const {
    if (!mismatch_ || mismatch_->epoch() <= previous_.epoch()) return false;

    storage::NamedFile log;
    log.zxid = Zxid(mismatch_->epoch(), 1);
    log.path = logDirectory + "/" + storage::nameOf("log", log.zxid);
    const auto namesPredecessor = storage::headerShowsGap(disk, log, Zxid());
    return namesPredecessor && !*namesPredecessor;
}

} // namespace zk::server
