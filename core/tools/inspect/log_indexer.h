// Builds a TxnIndex from transaction logs, which may be damaged, may overlap, or may be growing.
//
// After damage, reading continues at the next valid record. If logs overlap, a repeated transaction is
// indexed once. If a later log continues differently from a repeated transaction, or has another transaction
// with the same zxid, it replaces the rest of the earlier log, as a truncation would have done. A transaction
// never replaces one of a later epoch.
#pragma once

#include "inspect/txn_index.h"

namespace zk::inspect {

// Reads the logs of `index.files` from `index.disk`, and fills in the rest of the index. It fails only if it
// is cancelled, or if the logs have more than two billion transactions.
Result<void> indexLogs(TxnIndex& index, const OnProgress& progress);

} // namespace zk::inspect
