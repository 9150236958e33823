// The text forms of values and ACLs that export files and the shell share. The functions keep no state and
// may be called on any thread.
#pragma once

#include "base/result.h"
#include "jute/client_records.h"

#include <boost/json/object.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace zk::formats {

// Returns true for valid UTF-8 without control characters other than tab, line feed and carriage return.
bool isPlainText(std::string_view bytes);
// Adds a value to `out`: as "data" if it is null or valid UTF-8, and otherwise as "dataBase64".
void addDataJson(boost::json::object& out, const Buffer& data);

// Returns the letters of the permissions, in the order "cdrwa".
std::string permsText(std::int32_t perms);
// Parses an ACL such as "world:anyone:cdrwa,digest:user:hash:r". Fails with Errc::Malformed and a message
// that names the invalid entry.
Result<std::vector<jute::Acl>> parseAcl(std::string_view text);

} // namespace zk::formats
