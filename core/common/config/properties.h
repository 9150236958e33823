// The lines of a Java properties file, which is what a zoo.cfg is: `key=value`, `key: value` or `key value`,
// comments behind "#" or "!" at the start of a line, a line that ends in a backslash goes on in the next one,
// \t \n \r \f \uXXXX and \anything stand for a character. Blanks around keys and values do not count, as in
// Apache's reader of the file, and neither does a byte-order mark.
//
// Unlike Java, a value that is a path as Windows shows it, with a drive and single backslashes, is that path.
#pragma once

#include "base/result.h"

#include <string>
#include <string_view>
#include <vector>

namespace zk::config {

struct Property {
    std::string key, value;
    int line = 0; // The line on which it starts, counted from 1. It is 0 for a -D option.
    // The file, or the environment variable of a -D option. Empty for the zoo.cfg and the command line.
    std::string file;
    std::string inJava = {}; // what Java makes of a path of Windows; empty: the value, or nothing at all
    std::string notUtf8 = {}; // The original bytes, if the parser had to read the value as ISO 8859-1.
    std::string typed = {};   // The whole line or option, for messages. It may contain a password.
};

// Returns the properties in the order of the text, which is decoded by decodeText(). Fails with Unreadable,
// naming the file and the line.
Result<std::vector<Property>> readProperties(std::string_view text, const std::string& file);

// Returns the property that a -D option defines. `text` is "name=value", without the -D.
Property definition(std::string_view text, std::string origin = {});

// Returns the key without a leading "zookeeper.".
std::string_view withoutPrefix(std::string_view key);

// A value as it must stand in such a file.
std::string escapeValue(std::string_view value);

} // namespace zk::config
