// ErrorCategory is the category of one module's error codes. Create one static object for each module.
#pragma once

#include "base/sentence.h"

namespace zk {

class ErrorCategory final : public boost::system::error_category {
  public:
    // `describe` returns the message of a code. It may be called on any thread.
    constexpr ErrorCategory(const char* name, Sentence (*describe)(int code))
        : name_(name), describe_(describe) {}

    const char* name() const noexcept override { return name_; }
    std::string message(int code) const override { return describe_(code).english(); }

  private:
    const char* const name_;
    Sentence (*const describe_)(int code);
};

} // namespace zk
