// Imports the client operations of core/znodes into the console's namespace. They run on the dialer's thread,
// the background thread on which a Session does its network I/O. search.h, subtree_reader.h and
// requests.h deliver their results to the GUI thread.
#pragma once

#include "acts/znode_kind.h"
#include "subtrees/quota.h"
#include "subtrees/subtree_contents.h"
#include "writes/overwrite.h"

namespace zk::queries {} // namespace zk::queries

namespace viv {

using namespace zk::acts;
using namespace zk::queries;
using namespace zk::scheduling;
using namespace zk::subtrees;
using namespace zk::writes;

} // namespace viv
