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
namespace zk::launch::process {
using namespace boost::process::v1;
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
namespace zk::launch::process {
using namespace boost::process;
}
#endif

#if !defined(_WIN32)
#include <string>
#include <utility>
#include <vector>

namespace zk::launch::process {

// Passes arguments to the program that `exe` names. It is the result of `args = {...}`.
class Arguments : public extend::handler {
  public:
    explicit Arguments(std::vector<std::string> arguments) : arguments_(std::move(arguments)) {}

    // Runs before the fork, because the child must not allocate memory.
    template <class Executor>
    void on_setup(Executor& /*executor*/) {
        argv_ = {nullptr};
        for (std::string& argument : arguments_)
            argv_.push_back(argument.data());
        argv_.push_back(nullptr);
    }
    // Runs in the child, after Boost has made a command line that contains only the program.
    template <class Executor>
    void on_exec_setup(Executor& executor) {
        argv_.front() = executor.cmd_line[0];
        executor.cmd_line = argv_.data();
    }

  private:
    std::vector<std::string> arguments_;
    std::vector<char*> argv_;
};

// This `args` hides Boost's, which calls front() on each argument. For an empty argument, that is undefined
// behaviour, and it aborts the process if the standard library's assertions are enabled.
struct ArgumentsKeyword {
    Arguments operator=(std::vector<std::string> arguments) const { return Arguments(std::move(arguments)); }
};
inline constexpr ArgumentsKeyword args;

} // namespace zk::launch::process
#endif
