#include "base/result.h"

#include "base/error_category.h"

#include <stdexcept>

namespace zk {

void throw_exception_from_error(const Error& error, const boost::source_location& where) {
    throw std::runtime_error(std::string(where.file_name()) + ":" + std::to_string(where.line()) + ": " +
                             error.message());
}

const boost::system::error_category& baseCategory() {
    static const ErrorCategory category("zk", [](int) { return Core::tr("the data is malformed"); });
    return category;
}

} // namespace zk
