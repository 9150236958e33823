// Boost.Process version 1, as zk::launch::process. Boost 1.86 moved its headers to v1/, and 1.88 made version
// 2 the default, which the Boost of Debian 12 does not offer in a stable form. Include this header instead of
// Boost's.
#pragma once

#if __has_include(<boost/process/v1/child.hpp>)
#include <boost/process/v1/args.hpp>
#include <boost/process/v1/async.hpp>
#include <boost/process/v1/async_pipe.hpp>
#include <boost/process/v1/child.hpp>
#include <boost/process/v1/env.hpp>
#include <boost/process/v1/environment.hpp>
#include <boost/process/v1/exe.hpp>
#include <boost/process/v1/extend.hpp>
#include <boost/process/v1/handles.hpp>
#include <boost/process/v1/io.hpp>
#include <boost/process/v1/pipe.hpp>
#include <boost/process/v1/search_path.hpp>
#if defined(_WIN32)
#include <boost/process/v1/windows.hpp>
#endif
namespace zk::launch {
namespace process = boost::process::v1;
}
#else
#include <boost/process/args.hpp>
#include <boost/process/async.hpp>
#include <boost/process/async_pipe.hpp>
#include <boost/process/child.hpp>
#include <boost/process/env.hpp>
#include <boost/process/environment.hpp>
#include <boost/process/exe.hpp>
#include <boost/process/extend.hpp>
#include <boost/process/handles.hpp>
#include <boost/process/io.hpp>
#include <boost/process/pipe.hpp>
#include <boost/process/search_path.hpp>
#if defined(_WIN32)
#include <boost/process/windows.hpp>
#endif
namespace zk::launch {
namespace process = boost::process;
}
#endif
