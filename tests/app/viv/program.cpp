#include "program.h"

#include "launch/boost_process.h"
#include "local/held_ports.h"

#include <boost/asio/io_context.hpp>
#include <boost/json/parse.hpp>
#include <boost/json/value.hpp>
#include <gtest/gtest.h>

#include <fstream>
#include <future>
#include <sstream>

namespace zk::viv {

namespace process = zk::launch::process;

namespace {

void expectFieldsInPage(const boost::json::value& value, const std::string& page) {
    if (const auto* const array = value.if_array()) {
        for (const auto& element : *array)
            expectFieldsInPage(element, page);
    } else if (const auto* const object = value.if_object()) {
        for (const auto& field : *object) {
            const std::string name(field.key_c_str());
            EXPECT_NE(page.find("`" + name + "`"), std::string::npos) << "json.md does not describe " << name;
            expectFieldsInPage(field.value(), page);
        }
    }
}

} // namespace

void expectDocumentedFields(const std::string& output) {
    EXPECT_FALSE(output.empty());
    const std::ifstream file(std::string(VIV_TESTS_DIR) + "/../resources/help/json.md");
    std::ostringstream page;
    page << file.rdbuf();
    std::istringstream lines(output);
    for (std::string line; std::getline(lines, line);)
        expectFieldsInPage(boost::json::parse(line), page.str());
}

Ran runViv(const std::vector<std::string>& arguments, const std::string& input) {
    boost::asio::io_context context;
    std::future<std::string> out, err;
    const auto in = boost::asio::buffer(input);
    process::child child(process::exe = VIV_PROGRAM, process::args = arguments,
                         process::std_in<in, process::std_out> out, process::std_err > err, context);
    context.run();
    child.wait();
    return {child.exit_code(), out.get(), err.get()};
}

int freePort() {
    // Below what systems give to outgoing connections, and from another place in each test program.
    constexpr int kFirst = 14000, kCount = 6000;
    static int next = static_cast<int>(boost::this_process::get_id() * 37 % kCount);
    for (int tries = 0; tries < kCount; ++tries) {
        next = (next + 1) % kCount;
        if (local::HeldPorts().claim("127.0.0.1", static_cast<std::uint16_t>(kFirst + next)))
            return kFirst + next;
    }
    return 0;
}

} // namespace zk::viv
